/**
 * Decides which images exist in the simulated registry. We can't list every real image, so most names are
 * accepted. The main exceptions are names and tags that look like typos, and versions that are too high.
 */

import type { ImageReference } from '../../api/image-reference.ts';
import { ownValue } from '../../api/own-value.ts';
import { isInCatalog } from './registry.ts';
import { typosOf } from './typos.ts';

/** Docker's official images, except those in registry.ts. */
const official =
  'adminer almalinux amazoncorretto amazonlinux archlinux bash buildpack-deps cassandra chronograf clojure composer consul couchbase couchdb docker drupal eclipse-mosquitto eclipse-temurin elasticsearch elixir emqx erlang fedora flink fluentd friendica gcc ghost gradle groovy haproxy haskell ibm-semeru-runtimes influxdb jetty joomla jruby julia kapacitor kibana kong logstash mariadb matomo maven mediawiki mongo-express monica nats neo4j nextcloud odoo open-liberty openjdk oraclelinux percona perl photon php phpmyadmin postfixadmin pypy r-base rabbitmq redmine registry rethinkdb rocket.chat rockylinux ruby rust sapmachine solr sonarqube spark storm swift telegraf tomcat tomee unit varnish vault websphere-liberty wordpress xwiki yourls znc zookeeper'.split(
    ' ',
  );

/**
 * These images have only the listed tags, because Kubernetes tutorials use a nonexistent tag to show a
 * failed pull. For other images, the simulated registry accepts most tags.
 */
const tags: Readonly<Record<string, readonly string[]>> = {
  'google-samples/kubernetes-bootcamp': ['v1', 'v2'],
  'jocatalin/kubernetes-bootcamp': ['latest', 'v1', 'v2'],
  'google-samples/hello-app': ['1.0', '2.0'],
  'google-samples/node-hello': ['1.0'],
};

/**
 * The highest minor version per major version. For example, `busybox: { 1: 39 }` allows tags up to 1.39.
 * A mistyped tag such as `nginx:1.91` then fails, as it would in a real cluster.
 */
const versions: Readonly<Record<string, Readonly<Record<number, number>>>> = {
  alpine: { 2: 7, 3: 26 },
  busybox: { 1: 39 },
  caddy: { 2: 13 },
  golang: { 1: 28 },
  httpd: { 2: 4 },
  memcached: { 1: 6 },
  mysql: { 5: 7, 8: 4, 9: 7 },
  nginx: { 1: 31 },
  pause: { 0: 8, 1: 0, 2: 0, 3: 11 },
  python: { 2: 7, 3: 15 },
  redis: { 2: 8, 3: 2, 4: 0, 5: 0, 6: 2, 7: 4, 8: 10 },
};
/** The highest major version of each image. For example, `node: 27` allows any version up to 27.x. */
const majors: Readonly<Record<string, number>> = { debian: 14, mongo: 9, node: 27, postgres: 19, ubuntu: 27 };

const channels = 'latest stable mainline edge lts current testing unstable sid rolling'.split(' ');
const systems =
  'alpine slim musl glibc uclibc jessie stretch buster bullseye bookworm trixie xenial bionic focal jammy noble wheezy forky trusty lunar mantic oracular plucky questing resolute'.split(
    ' ',
  );
/** Tag suffixes that name a variant of an image, such as `perl` in `nginx:1.27-perl`. */
const extras =
  'perl otel oracle oraclelinux debian builder backports rc oldstable innovation devel erbium fermium gallium hydrogen iron jod krypton'.split(
    ' ',
  );

const hosts =
  'docker.io gcr.io ghcr.io quay.io registry.k8s.io k8s.gcr.io public.ecr.aws mcr.microsoft.com'.split(' ');
const popular = [...Object.keys({ ...versions, ...majors }), 'agnhost', 'bitnami', 'coredns', 'grafana'];

/** Whether a word looks like a typo of a known name. Short words, such as `http`, never count as typos. */
const isTypo = (word: string, known: readonly string[]): boolean =>
  word.length > 4 && !known.includes(word) && known.some((each) => typosOf(each).includes(word));

/** Matches obviously fake tags, such as `does-not-exist`. People use them to try out a failed pull. */
const MADE_UP =
  /nope|no-?such|exist|not-?(found|here|real|there)|missing|invalid|wrong|broken|bogus|fake|typo|^bad(-?tag)?$/;

/** Guesses whether a digest came from a real registry. Placeholders such as `sha256:0000…` don't pass. */
export const isPlausibleDigest = (digest: string): boolean =>
  /^sha256:[\da-f]{64}$/.test(digest) && new Set(digest.slice(7)).size > 10 && !/1234567|abcdef/.test(digest);

export const isMistypedHost = (registry: string): boolean => isTypo(registry, hosts);

/** Guesses whether an image would exist in a real registry. */
export function imageExists(reference: ImageReference): boolean {
  const { repository, tag } = reference;
  const name = repository.replace(/^library\//, '');
  const isOfficial = official.includes(name) || isInCatalog({ ...reference, registry: 'docker.io' });
  if (name !== repository && !isOfficial) return false;
  if (repository.split('/').some((part) => isTypo(part, popular))) return false;
  if (/^kube-[a-z-]+$/.test(name) && reference.registry === 'registry.k8s.io')
    return /(apiserver|controller-manager|proxy|scheduler):v1\.([12]?\d|3[0-6])\./.test(`${name}:${tag}`);
  const officialName = repository.includes('library/') || name === 'pause' ? name : '';
  return ownValue(tags, repository)?.includes(tag) ?? hasTag(officialName, tag);
}

/**
 * Guesses whether a tag exists. A popular image needs a known tag, such as `1.27-alpine` or `latest`.
 * Other images accept any tag except placeholders (`does-not-exist`) and typos (`latets`).
 */
function hasTag(name: string, tag: string): boolean {
  const [first = '', ...rest] = tag.split('-');
  const words = rest.map((word) => word.replace(/[\d.]+$/, '')).filter(Boolean);
  const isPopular = Object.hasOwn(versions, name) || Object.hasOwn(majors, name);
  if (!isPopular)
    return !MADE_UP.test(tag) && !tag.split('-').some((word) => isTypo(word, ['latest', 'stable', 'alpine']));
  const isKnownSuffix = (word: string): boolean => systems.includes(word) || extras.includes(word);
  if (!words.every(isKnownSuffix)) return false;
  if (!/^v?\d+(\.\d+)*$/.test(first))
    return channels.includes(first) || isKnownSuffix(first.replace(/[\d.]+$/, ''));
  // These images have no tags like `v1.2`. For such a tag, `major` is NaN, so both comparisons fail.
  const [major = Number.NaN, minor = 0] = first.split('.').map(Number);
  return major <= (majors[name] ?? -1) || minor <= (versions[name]?.[major] ?? -1);
}
