/**
 * The image registry that a cluster's nodes pull from. `image-names.ts` decides which images exist.
 * Like the Docker Hub mirror that we recorded (recordings/story/nginx.json), this registry needs no token.
 * Docker Hub itself requires one.
 *
 * An image's index, manifest and config are short versions of the real OCI documents. Each digest is the
 * SHA-256 of the content. A layer is only one line of text, but it reports the size of the real archive.
 */

import { hexadecimal, sha256 } from '../../api/encoding/sha256.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import {
  formatReference,
  fullImageName,
  type ImageReference,
  parseReference,
} from '../../api/image-reference.ts';
import { ownValue } from '../../api/own-value.ts';
import { memoized } from '../../sim/memoized.ts';
import { nginxVersion } from '../../userland/servers/nginx-version.ts';

/** A reference from one OCI document to another document or to a layer. */
export interface Descriptor {
  readonly mediaType: string;
  readonly digest: string;
  readonly size: number;
}

/** An image's parts. The index lists one manifest per platform. A manifest lists the config and the layers. */
export interface RegistryImage {
  readonly reference: ImageReference;
  readonly index: Descriptor;
  readonly manifest: Descriptor;
  /** The JSON file that holds the image's settings. The digest of this file is the image id. */
  readonly config: Descriptor;
  readonly layers: readonly Descriptor[];
  readonly settings: ImageSettings;
}

/** The settings in an image's config, such as the command that its containers run. */
export interface ImageSettings {
  readonly entrypoint?: readonly string[];
  readonly cmd?: readonly string[];
  readonly env?: readonly string[];
  /** The signal that asks the container to stop. The default is `SIGTERM`. */
  readonly stopSignal?: string;
  /** The numeric user and group, such as `65535:65535`. */
  readonly user?: string;
  /** The user's name, if the image's `USER` is a name instead of a number. */
  readonly username?: string;
  /** Maps a user id to its primary group id, as the image's /etc/passwd does. */
  readonly groups?: Readonly<Record<number, number>>;
  readonly workingDir?: string;
}

interface CatalogEntry extends ImageSettings {
  /** The compressed size of each layer in bytes, starting with the base. */
  readonly layers: readonly number[];
  /**
   * True if the image runs a server, such as nginx, that's idle until it gets a request.
   * The simulator puts off running such a server until it's needed (deferred-program.ts).
   */
  readonly onlyWaits?: true;
}

const PATH = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
const entrypoint = ['docker-entrypoint.sh'];
const nginx: CatalogEntry = {
  layers: [1_971_986, 4_467_236, 209, 183, 178, 179, 175],
  entrypoint: ['/docker-entrypoint.sh'],
  cmd: ['nginx', '-g', 'daemon off;'],
  stopSignal: 'SIGQUIT',
  groups: { 101: 101 },
};

/** The images whose contents we know. We recorded the layer sizes of nginx and pause, and estimated the others. */
const catalog: Readonly<Record<string, CatalogEntry>> = {
  'registry.k8s.io/pause': { layers: [321_239], entrypoint: ['/pause'], user: '65535:65535' },
  'docker.io/library/nginx': { ...nginx, onlyWaits: true },
  'docker.io/nginxinc/nginx-unprivileged': { ...nginx, user: '101' },
  'docker.io/library/busybox': { layers: [2_156_518], cmd: ['sh'] },
  'docker.io/library/alpine': { layers: [3_802_452], cmd: ['/bin/sh'] },
  'docker.io/library/debian': { layers: [49_279_531], cmd: ['bash'] },
  'docker.io/library/ubuntu': { layers: [29_727_061], cmd: ['/bin/bash'] },
  'docker.io/library/httpd': {
    layers: [29_777_766, 145, 4_022_710, 26_048_012, 293],
    cmd: ['httpd-foreground'],
    stopSignal: 'SIGWINCH',
  },
  'docker.io/library/redis': {
    layers: [29_777_766, 1_093, 916_032, 14_540_219, 98, 572],
    entrypoint,
    cmd: ['redis-server'],
    groups: { 999: 999 },
  },
  'docker.io/library/postgres': {
    layers: [29_777_766, 1_161, 4_534_016, 8_066_304, 1_196_380, 116_303_214, 9_956],
    entrypoint,
    cmd: ['postgres'],
    groups: { 70: 70, 999: 999 },
    stopSignal: 'SIGINT',
  },
  'docker.io/library/mysql': {
    layers: [47_305_817, 4_412_711, 129_702_334, 2_609],
    entrypoint,
    cmd: ['mysqld'],
    groups: { 999: 999 },
  },
  'docker.io/library/mongo': {
    layers: [29_727_061, 1_503_204, 248_920_331],
    entrypoint,
    cmd: ['mongod'],
    groups: { 999: 999 },
  },
  'docker.io/library/memcached': {
    layers: [29_777_766, 1_255_044, 1_194],
    entrypoint,
    cmd: ['memcached'],
    user: '11211',
    username: 'memcache',
    groups: { 11211: 11_211 },
  },
  'docker.io/library/traefik': {
    layers: [3_802_452, 48_119_033],
    entrypoint: ['/entrypoint.sh'],
    cmd: ['traefik'],
  },
  'docker.io/library/caddy': { layers: [3_802_452, 15_906_112], cmd: ['caddy', 'run'] },
  'docker.io/library/node': {
    layers: [49_279_531, 24_022_480, 64_397_142, 57_519_211],
    entrypoint,
    cmd: ['node'],
    groups: { 1000: 1000 },
  },
  'docker.io/library/python': { layers: [49_279_531, 24_022_480, 64_397_142, 27_216_509], cmd: ['python3'] },
  'docker.io/library/golang': { layers: [49_279_531, 24_022_480, 92_357_041, 74_066_340], cmd: ['bash'] },
  'docker.io/library/hello-world': { layers: [2_479], cmd: ['/hello'] },
};

/** The fallback for images that aren't in `catalog`. They run `/stand-in`, a placeholder program. */
function unknownImage({ tag }: ImageReference): CatalogEntry {
  const entry = { layers: [9_437_184], entrypoint: ['/stand-in'] };
  return tag.includes('nonroot') ? { ...entry, user: '65532', groups: { 65532: 65_532 } } : entry;
}

/**
 * Captures the base name of a mirrored or renamed image. For example, both
 * `mirror.gcr.io/library/nginx` and `registry.k8s.io/nginx-slim` give `nginx`.
 */
const MIRRORED_IMAGE =
  /^(?:.*\/library|(?:registry\.k8s\.io|k8s\.gcr\.io|gcr\.io\/google.containers)(?:\/e2e-test-images)?)\/([\w-]+?)(?:-slim)?$/;

/** Maps a mirrored image to its original in the catalog. Other images are returned unchanged. */
export function originalOf(reference: ImageReference): ImageReference {
  // Several registries have this image, under both `nginx/` and `nginxinc/`.
  if (reference.repository.endsWith('/nginx-unprivileged'))
    return { ...reference, registry: 'docker.io', repository: 'nginxinc/nginx-unprivileged' };
  const [, name] = MIRRORED_IMAGE.exec(repositoryOf(reference)) ?? [];
  const original =
    name === 'pause'
      ? { ...reference, registry: 'registry.k8s.io', repository: name }
      : { ...reference, registry: 'docker.io', repository: `library/${name}` };
  return repositoryOf(original) in catalog ? original : reference;
}

/** The name of the official image that this one is built like, such as `nginx`. Empty if there's none. */
export function officialNameOf(reference: ImageReference): string {
  const name = repositoryOf(originalOf(reference)).replace('nginxinc/nginx-unprivileged', 'library/nginx');
  return /^docker\.io\/library\/(.*)/.exec(name)?.[1] ?? '';
}

/** Whether `catalog` has this image. Mirrors count too, such as `mirror.gcr.io/library/nginx`. */
export const isInCatalog = (reference: ImageReference): boolean =>
  repositoryOf(originalOf(reference)) in catalog;

/** Whether the catalog says that this exact image does nothing until it gets a request. */
export function onlyWaitsForRequests(reference: ImageReference): boolean {
  const original = originalOf(reference);
  return original.repository === reference.repository && catalog[repositoryOf(original)]?.onlyWaits === true;
}

export class Registry {
  /** The images that have been requested so far, by name. */
  readonly images: Map<string, RegistryImage> = new Map();
  /** The content of each requested image (index, manifest, config and layers), by digest. */
  readonly blobs: Map<string, string> = new Map();
  readonly #nonRoot: readonly string[];
  readonly #listed: Readonly<Record<string, readonly string[]>>;

  /**
   * @param nonRoot the names of images that should run as a non-root user (65532)
   * @param listed all the images of some registries, by host
   */
  constructor(nonRoot: readonly string[] = [], listed: Readonly<Record<string, readonly string[]>> = {}) {
    this.#nonRoot = nonRoot.map((name) => repositoryOf(parseReference(name)));
    this.#listed = listed;
  }

  /** Whether an image is on its registry's list. Undefined if that registry has no list. */
  lists(reference: ImageReference): boolean | undefined {
    return ownValue(this.#listed, reference.registry)?.some(
      (name) => fullImageName(`${reference.registry}/${name}`) === formatReference(reference),
    );
  }

  /** Generates and stores an image for any name. The same name always gets the same digests. */
  image(reference: ImageReference): RegistryImage {
    const name = formatReference(reference);
    const { image: plain, blobs } = imageCache.get(name) ?? build(name, reference);
    const isNonRoot = this.#nonRoot.includes(repositoryOf(reference));
    const image = isNonRoot ? { ...plain, settings: { ...plain.settings, user: '65532' } } : plain;
    if (!this.images.has(name)) for (const [digest, text] of blobs) this.blobs.set(digest, text);
    this.images.set(name, image);
    return image;
  }
}

interface BuiltImage {
  readonly image: RegistryImage;
  readonly blobs: ReadonlyMap<string, string>;
}

/** Caches the images by name. All clusters share the cache, because an image never changes. */
const imageCache = new Map<string, BuiltImage>();

function build(name: string, reference: ImageReference): BuiltImage {
  const blobs = new Map<string, string>();
  const store = (type: string, size: number, content: object): Descriptor => {
    const text = JSON.stringify(content);
    const digest = digestOf(text);
    blobs.set(digest, text);
    return { mediaType: `application/vnd.oci.image.${type}`, digest, size };
  };
  const original = originalOf(reference);
  const known = catalog[repositoryOf(original)];
  // A mirror's copy has the original's content, and so its digests. A renamed image is another build.
  const source = reference.repository.endsWith(original.repository) ? formatReference(original) : name;
  const { layers: sizes, onlyWaits, ...rest } = known ?? unknownImage(reference);
  const version = rest.cmd?.[0] === 'nginx' ? [`NGINX_VERSION=${nginxVersion(reference.tag)}`] : [];
  const settings = { ...rest, env: [PATH, ...version] };
  // Two `known` images share their first layer if they have the same tag and the same first-layer size.
  // nginx's `stable` is built on the same base as `latest`.
  const base = version[0] && reference.tag === 'stable' ? 'latest' : reference.tag;
  const layers = sizes.map((size, at) =>
    store('layer.v1.tar+gzip', size, [known && !at ? base : source, size]),
  );
  const configBytes = CONFIG_BYTES + CONFIG_LAYER_BYTES * layers.length;
  const config = store('config.v1+json', configBytes, { config: settings, rootfs: layers });
  const manifestBytes = MANIFEST_BYTES + LAYER_ENTRY_BYTES * layers.length;
  const manifest = store('manifest.v1+json', manifestBytes, { config, layers });
  const index = store('index.v1+json', INDEX_BYTES, { digest: reference.digest, manifests: [manifest] });
  const entry = { image: { reference, index, manifest, config, layers, settings }, blobs };
  imageCache.set(name, entry);
  return entry;
}

/**
 * Returns the SHA-256 digest of `content`. If the content starts with `{"digest":"X"`, returns X instead.
 * That lets a simulated image have a digest that was copied from a real registry.
 */
export const digestOf: (content: string) => string = memoized(
  (content) => /^\{"digest":"([^"]+)"/.exec(content)?.[1] ?? `sha256:${hexadecimal(sha256(utf8(content)))}`,
);

const repositoryOf = ({ registry, repository }: ImageReference): string => `${registry}/${repository}`;

/** The sizes of the parts of an image's JSON files, chosen to match real nginx. */
const INDEX_BYTES = 508;
const MANIFEST_BYTES = 257;
const LAYER_ENTRY_BYTES = 210;
const CONFIG_BYTES = 369;
const CONFIG_LAYER_BYTES = 160;
