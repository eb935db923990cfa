/** The programs in an image, as far as the engine knows them. Source: the Dockerfiles of the official images. */
import { type ImageReference, imageReference, parseReference } from '../../api/image-reference.ts';
import { type Distribution, systemPrograms } from '../../linux/distributions.ts';
import { baseName } from '../../linux/files.ts';
import { isApp } from '../../userland/servers/apps.ts';
import { standInPrograms } from '../../userland/servers/unknown-server.ts';
import { isInCatalog, officialNameOf, originalOf, type RegistryImage } from './registry.ts';
import { typosOf } from './typos.ts';

/** The programs that each image adds to its base distribution. These lists are complete. */
const completeProgramLists: Readonly<Record<string, string>> = {
  busybox: '',
  alpine: 'apk',
  debian: '',
  ubuntu: '',
  nginx: 'nginx nginx-debug njs curl openssl envsubst gettext ngettext update-ca-certificates',
  httpd: 'httpd httpd-foreground apachectl ab htpasswd htdigest htdbm logresolve rotatelogs openssl',
  redis: 'redis-server redis-cli redis-benchmark redis-sentinel redis-check-aof redis-check-rdb setpriv',
  memcached: 'memcached',
  caddy: 'caddy',
  traefik: 'traefik',
};
/** The most commonly used programs of images that have too many to list. */
const partialProgramLists: Readonly<Record<string, string>> = {
  golang: 'go gofmt',
  mariadb: 'mariadbd mariadb mariadb-dump mariadb-admin',
  mongo: 'mongosh mongodump',
  mysql: 'mysql mysqldump mysqladmin',
  node: 'npm npx yarn',
  postgres: 'psql pg_dump pg_isready',
  python: 'python pip pip3',
};
/** The images that contain nothing but one executable, with its name. */
const singleProgramImages: Readonly<Record<string, string>> = {
  pause: 'pause',
  'library/hello-world': 'hello',
};
/** Kubernetes' own images, with their programs. */
const kubernetesImages: Readonly<Record<string, string>> = {
  'kube-apiserver': 'kube-apiserver',
  'kube-controller-manager': 'kube-controller-manager',
  'kube-scheduler': 'kube-scheduler',
  'kube-proxy': 'kube-proxy iptables iptables-save',
  etcd: 'etcd etcdctl etcdutl',
};
/** Matches other images without a shell, which are built from scratch or on a distroless base. */
const SHELL_LESS =
  /^gcr\.io\/distroless\/|^cgr\.dev\/chainguard\/(?:static|glibc-dynamic):|^registry\.k8s\.io\/coredns:|\/(?:coredns\/coredns|metrics-server\/metrics-server|kube-state-metrics\/kube-state-metrics|traefik\/whoami|hashicorp\/http-echo):|:[^/]*(?:distroless|chiseled)[^/]*$/;
const commonPrograms = ['bash', 'curl', 'echo', 'nginx', 'printenv', 'python', 'sleep', 'tail', 'wget'];
const busyboxBased = ['busybox', 'alpine', 'caddy', 'traefik'];
/** Matches a file in a standard `$PATH` directory such as /usr/bin, and captures its name. */
const inPath = /^\/(?:usr\/(?:local\/)?)?s?bin\/([^/]+)$/;

export interface ImagePrograms {
  readonly system: Distribution;
  readonly programs: readonly string[];
  /** The programs that the image adds to its base system. */
  readonly own: readonly string[];
  /** Whether the real image may have more programs than we list. */
  readonly open: boolean;
}

export function programsOf({ reference, settings }: RegistryImage): ImagePrograms {
  const name = officialNameOf(reference);
  const completeList = completeProgramLists[name];
  const system = busyboxBased.includes(name) || reference.tag.includes('alpine') ? 'busybox' : 'debian';
  const main = [settings.entrypoint?.[0], settings.cmd?.[0]].flatMap(
    (program) => program?.split('/').pop() ?? [],
  );
  return {
    system,
    programs: systemPrograms(system),
    own: [
      ...new Set([...main, ...(completeList ?? partialProgramLists[name] ?? '').split(' ').filter(Boolean)]),
    ],
    open: completeList === undefined,
  };
}

/** Whether the image's C library is musl, as in Alpine. By default, the busybox image uses glibc. */
export function usesMusl({ reference }: RegistryImage): boolean {
  const { repository, tag } = originalOf(reference);
  return /alpine|musl|^(library\/(caddy|traefik)|curlimages\/curl|nicolaka\/netshoot):/.test(
    `${repository}:${tag}`,
  );
}

/** Returns where the official images install one of their own programs, or undefined if we don't know. */
export function installPathOf(program: string): string | undefined {
  if (/^(?:nginx|mysqld$)/.test(program)) return `/usr/sbin/${program}`;
  if (/^(?:mongod|caddy)$/.test(program)) return `/usr/bin/${program}`;
  const isLocal = /^(?:docker-entrypoint\.sh|httpd-foreground|memcached|node|redis-.*|traefik)$/.test(
    program,
  );
  return isLocal ? `/usr/local/bin/${program}` : undefined;
}

/** Whether the image is a web server from the Kubernetes tutorials that the engine simulates. */
export const isKnownApp = ({ repository }: ImageReference): boolean => isApp(repository);

/** Whether the engine only imitates the image, or runs another one in its place. */
export function isStandIn(image: string): boolean {
  if (!imageReference.test(image)) return false;
  const reference = parseReference(image);
  return !(isInCatalog(reference)
    ? originalOf(reference).repository === reference.repository
    : isKnownApp(reference));
}

/** Whether the image is in registry.ts's catalog, but a placeholder runs instead of its main program. */
export const hasStandInProgram = (reference: ImageReference): boolean =>
  Object.hasOwn(standInPrograms, originalOf(reference).repository);

/** The name of the only file in an image that has nothing else. */
export const onlyProgram = ({ reference }: RegistryImage): string | undefined =>
  isInCatalog(reference) ? singleProgramImages[originalOf(reference).repository] : undefined;

const kubernetesPrograms = ({ registry, repository }: ImageReference): string[] | undefined =>
  registry === 'registry.k8s.io' && Object.hasOwn(kubernetesImages, repository)
    ? kubernetesImages[repository]?.split(' ')
    : undefined;

/** Whether the image has no shell or standard tools. Tags such as `debug` and `latest-dev` do have them. */
export function lacksShell({ reference }: RegistryImage): boolean {
  const { registry, repository, tag } = reference;
  if (kubernetesPrograms(reference)) return true;
  return SHELL_LESS.test(`${registry}/${repository}:${tag}`) && !/debug|-dev$/.test(tag);
}

/** Guesses whether the real image has `program` (a name or a path), even though our layers don't. */
export function mayHaveProgram(image: RegistryImage, program: string): boolean {
  if (onlyProgram(image)) return false;
  const listed = kubernetesPrograms(image.reference);
  if (listed) return listed.includes(inPath.exec(program)?.[1] ?? program);
  if (lacksShell(image) && isSystemTool(baseName(program))) return false;
  const { programs, own, open } = programsOf(image);
  const known = [...programs, ...own];
  if (!open) return known.includes(inPath.exec(program)?.[1] ?? '');
  // A whole command line or a flag isn't the name of a file in any image.
  if (/\s|^-/.test(program)) return false;
  if (program.includes('/') && !inPath.test(program)) return true;
  const name = baseName(program);
  const typoTargets = [...own, ...commonPrograms];
  return (
    [...known, ...commonPrograms].includes(name) || !typoTargets.some((each) => typosOf(each).includes(name))
  );
}

const isSystemTool = (name: string): boolean =>
  [
    'curl',
    'dig',
    'host',
    'ss',
    'zsh',
    'apk',
    ...systemPrograms('debian'),
    ...systemPrograms('busybox'),
  ].includes(name);
