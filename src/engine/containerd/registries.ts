/**
 * Which images a registry has, and how a pull can fail. Source: containerd 2.1, core/remotes/docker/resolver.go.
 *
 * In docker.io/library, the official images exist. Anywhere else, every name does, because we can't know them all. A tag
 * exists if it's `latest`, a version (`1.27`, `3.20.1-alpine`) or one of the usual words.
 */
import { type AuthConfig, CriError } from '../api/cri-v1.ts';
import type { Simulation } from '../sim/simulation.ts';
import { millis, seconds } from '../sim/time.ts';
import type { Emit } from '../trace/trace.ts';
import {
  type Descriptor,
  digestOf,
  formatReference,
  type ImageReference,
  isInCatalog,
  parseReference,
  type Registry,
  type RegistryImage,
} from './registry.ts';

/** A node's connection to the registry. */
export interface Puller {
  readonly sim: Simulation;
  /** `containerd/node-1` */
  readonly name: string;
  readonly registry: Registry;
  readonly emit: Emit;
  readonly emitAsRegistry: Emit;
}

/** The one registry that asks for credentials. It accepts any user name with this password. */
const PRIVATE = { registry: 'private.example.com', password: 'open-sesame' };

/** containerd's dialer gives up then. Source: core/remotes/docker/config/hosts.go, `DialContext`. */
const DIAL_TIMEOUT_MICROS = seconds(30);
const RETRY_MICROS = millis(9);

const usualTag =
  /^(latest|stable|mainline|edge|lts|alpine|slim|musl|glibc|uclibc|bookworm|bullseye|trixie|noble|jammy)(-[a-z0-9.]+)*$/;
const versionTag = /^v?\d+(\.\d+)*(-[a-z0-9.]+)*$/;

/** Images of tutorials, in which a tag that doesn't exist is part of the lesson. Any other image has every version. */
const tags: Readonly<Record<string, readonly string[]>> = {
  'google-samples/kubernetes-bootcamp': ['v1', 'v2'],
  'jocatalin/kubernetes-bootcamp': ['latest', 'v1', 'v2'],
  'google-samples/hello-app': ['1.0', '2.0'],
  'google-samples/node-hello': ['1.0'],
};

/** The newest is nginx:1.31. Exercises try versions such as 1.91 and 1.161 to see a rollout fail. */
const NEWEST_NGINX_MINOR = 31;

/** Docker's official images, but for those in registry.ts. */
const official =
  'adminer almalinux amazoncorretto amazonlinux archlinux bash buildpack-deps cassandra chronograf clojure composer consul couchbase couchdb docker drupal eclipse-mosquitto eclipse-temurin elasticsearch elixir emqx erlang fedora flink fluentd friendica gcc ghost gradle groovy haproxy haskell ibm-semeru-runtimes influxdb jetty joomla jruby julia kapacitor kibana kong logstash mariadb matomo maven mediawiki mongo-express monica nats neo4j nextcloud odoo open-liberty openjdk oraclelinux percona perl photon php phpmyadmin postfixadmin pypy r-base rabbitmq redmine registry rethinkdb rocket.chat rockylinux ruby rust sapmachine solr sonarqube spark storm swift telegraf tomcat tomee unit varnish vault websphere-liberty wordpress xwiki yourls znc zookeeper'.split(
    ' ',
  );

function exists(reference: ImageReference): boolean {
  const { repository, tag } = reference;
  const name = repository.replace(/^library\//, '');
  if (repository === 'library/nginx' && Number(/^1\.(\d+)/.exec(tag)?.[1]) > NEWEST_NGINX_MINOR) return false;
  if (
    name !== repository &&
    !official.includes(name) &&
    !isInCatalog({ ...reference, registry: 'docker.io' })
  )
    return false;
  return tags[repository]?.includes(tag) ?? (usualTag.test(tag) || versionTag.test(tag));
}

/** The image that a name stands for. If the name has a digest, its tag doesn't count. */
export function resolve(registry: Registry, name: string): RegistryImage | undefined {
  const reference = parseReference(name);
  const tagged = exists(reference) ? registry.image(reference) : undefined;
  const [, digest] = name.split('@');
  if (!digest) return tagged;
  return [...registry.images.values()].find(
    (image) =>
      image.index.digest === digest &&
      image.reference.registry === reference.registry &&
      image.reference.repository === reference.repository,
  );
}

/** What comes of a pull's first request. Rejects with a CriError. */
export async function answerHead(
  puller: Puller,
  name: string,
  uri: string,
  auth: AuthConfig | undefined,
): Promise<RegistryImage> {
  const { sim, emit, emitAsRegistry } = puller;
  const reference = parseReference(name);
  const { registry, repository } = reference;
  const [, digest] = name.split('@');
  const wanted = digest ? `${registry}/${repository}@${digest}` : formatReference(reference);
  const url = `https://${registry === 'docker.io' ? 'registry-1.docker.io' : registry}${uri.split('?')[0]}`;
  const refuse = (status: number): unknown => emitAsRegistry('registry.answered', { uri, status, bytes: 0 });
  const failure = (code: CriError['code'], why: string): CriError =>
    new CriError(code, `failed to pull and unpack image "${wanted}": failed to resolve image: ${why}`);
  if (sim.outages.has(`registry ${registry}`) || sim.outages.has(puller.name)) {
    await sim.sleep(DIAL_TIMEOUT_MICROS);
    // The address is reserved for examples.
    throw failure(
      'DeadlineExceeded',
      `failed to do request: Head "${url}": dial tcp 192.0.2.1:443: i/o timeout`,
    );
  }
  if (registry === PRIVATE.registry) {
    // containerd doesn't send credentials until the registry asks for them.
    refuse(401);
    if (!auth?.username)
      throw failure(
        'Unknown',
        'pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials',
      );
    emit('registry.requested', { method: 'HEAD', uri });
    await sim.sleep(RETRY_MICROS);
    if (auth.password !== PRIVATE.password) {
      refuse(401);
      throw failure('Unknown', `unexpected status from HEAD request to ${url}: 401 Unauthorized`);
    }
  }
  const image = resolve(puller.registry, name);
  if (image) return image;
  refuse(404);
  throw failure('NotFound', `${wanted}: not found`);
}

/** The content doesn't have the digest by which it was requested. Source: plugins/content/local/writer.go. */
export function damaged(
  { reference }: RegistryImage,
  { digest, mediaType }: Descriptor,
  content: string,
): CriError {
  const kind = /image\.(\w+)/.exec(mediaType)?.[1];
  return new CriError(
    'FailedPrecondition',
    `failed to pull and unpack image "${formatReference(reference)}": failed commit on ref "${kind}-${digest}": unexpected commit digest ${digestOf(content)}, expected ${digest}: failed precondition`,
  );
}

/** Adds a byte to the registry's copy of an image's last layer, or takes it away again. */
export function setDamaged(registry: Registry, name: string, isDamaged: boolean): void {
  const { digest } = registry.image(parseReference(name)).layers.at(-1) as Descriptor;
  registry.blobs.set(digest, (registry.blobs.get(digest) ?? '').replace(/\0?$/, isDamaged ? '\0' : ''));
}
