/**
 * The images of one node: resolving a tag, fetching what is missing and unpacking it layer by layer into snapshots.
 * Source: containerd 2.1, core/transfer/local/pull.go; requests, order and times as in golden/story/nginx.json.
 */

import type { AuthConfig, Image } from '../api/cri-v1.ts';
import { memoized } from '../sim/memoized.ts';
import type { Simulation } from '../sim/simulation.ts';
import { micros, millis } from '../sim/time.ts';
import type { Trace } from '../trace/trace.ts';
import type { Puller } from './registries.ts';
import {
  type Descriptor,
  digestOf,
  formatReference,
  type ImageReference,
  parseReference,
  type Registry,
  type RegistryImage,
} from './registry.ts';

/** containerd's `max_concurrent_downloads`. */
const CONCURRENT_DOWNLOADS = 3;
/** p50 of PullImage for nginx: 35 ms when the image is there (golden/story/timings.json), 306 ms when it is not. */
const RESOLVE_MICROS = millis(14);
const FOUND_MICROS_MIN = millis(11);
const FOUND_SPREAD_MICROS = millis(20);
const REQUEST_MICROS = millis(9);
const DOWNLOAD_BYTES_PER_MICRO = 100;
const UNPACK_BYTES_PER_MICRO = 35;
const UNPACK_LAYER_MICROS = millis(4);

export class ImageStore {
  readonly puller: Puller;
  /** By id, the digest of the config. */
  readonly images: Map<string, RegistryImage> = new Map();
  /** The number of each snapshot's folder: by digest for a layer, by id for what a container writes. */
  readonly snapshots: Map<string, number> = new Map();
  #lastSnapshot = 0;

  constructor(sim: Simulation, trace: Trace, nodeName: string, registry: Registry) {
    const name = `containerd/${nodeName}`;
    this.puller = {
      sim,
      name,
      registry,
      emit: trace.emitter(name),
      emitAsRegistry: trace.emitter('registry'),
    };
  }

  /** An image of this node by its id or any of its names. */
  find(name: string): RegistryImage | undefined {
    const wanted = name.split('@')[1] ?? formatReference(parseReference(name));
    return (
      this.images.get(name) ??
      [...this.images.values()].find(({ reference, index }) =>
        [formatReference(reference), index.digest].includes(wanted),
      )
    );
  }

  /** An image that is on the node before time begins. */
  preload(name: string): void {
    const image = this.puller.registry.image(parseReference(name));
    this.images.set(image.config.digest, image);
    for (const { digest } of image.layers) this.addSnapshot(digest);
  }

  addSnapshot(key: string): void {
    this.snapshots.set(key, ++this.#lastSnapshot);
  }

  // region: pull
  /** Always resolves the tag, then fetches and unpacks what the node doesn't have. Returns the image. */
  async pull(name: string, auth?: AuthConfig): Promise<RegistryImage> {
    const { sim, emit } = this.puller;
    const image = await this.#resolve(name, auth);
    const id = image.config.digest;
    if (this.images.has(id)) {
      // The time is in an Event's message, and equal messages would be counted as one Event.
      await sim.spend(micros(FOUND_MICROS_MIN + sim.random('pulls').below(FOUND_SPREAD_MICROS)));
      return image;
    }
    const index: Index = parsed(await this.#fetch(image, 'manifests', image.index));
    const manifest: Manifest = parsed(await this.#fetch(image, 'manifests', index.manifests[0]));
    await this.#fetch(image, 'blobs', manifest.config);
    const missing = manifest.layers.filter(({ digest }) => !this.snapshots.has(digest));
    await this.#fetchLayers(image, [...missing]);
    for (const layer of missing) await this.#unpack(layer);
    this.images.set(id, image);
    emit('image.created', { image: formatReference(image.reference), id }, { aside: true });
    return image;
  }

  /** Downloads a document or a layer, and checks its digest. */
  async #fetch(image: RegistryImage, kind: string, wanted: Descriptor): Promise<string> {
    const { sim, emit, emitAsRegistry, registry } = this.puller;
    const { digest, size, mediaType } = wanted;
    const uri = uriOf(image.reference, kind, digest);
    emit('registry.requested', { method: 'GET', uri });
    await sim.spend(micros(REQUEST_MICROS + size / DOWNLOAD_BYTES_PER_MICRO));
    const content = registry.blobs.get(digest) ?? '';
    emitAsRegistry('registry.answered', { uri, status: 200, bytes: size, mediaType });
    if (digestOf(content) !== digest) throw (await this.#registries()).damaged(image, wanted, content);
    return content;
  }
  // endregion

  async #resolve(name: string, auth: AuthConfig | undefined): Promise<RegistryImage> {
    const { sim, emit, emitAsRegistry, registry } = this.puller;
    const reference = parseReference(name);
    const uri = uriOf(reference, 'manifests', name.split('@')[1] ?? reference.tag);
    emit('registry.requested', { method: 'HEAD', uri });
    const isPlain =
      /^(nginx:latest|registry.k8s.io.pause:3.10)$/.test(name) &&
      !sim.outages.has(`registry ${reference.registry}`) &&
      !sim.outages.has(this.puller.name);
    await sim.spend(RESOLVE_MICROS);
    const image = isPlain
      ? registry.image(reference)
      : await (await this.#registries()).answerHead(this.puller, name, uri, auth);
    const { size, mediaType } = image.index;
    emitAsRegistry('registry.answered', { uri, status: 200, bytes: size, mediaType });
    return image;
  }

  #registries(): Promise<typeof import('./registries.ts')> {
    return this.puller.sim.load(() => import('./registries.ts'));
  }

  async #fetchLayers(image: RegistryImage, waiting: Descriptor[]): Promise<void> {
    const { sim, name } = this.puller;
    const errors: unknown[] = [];
    const downloads = waiting.slice(0, CONCURRENT_DOWNLOADS).map((_, lane) =>
      sim.spawn(`${name} download ${lane + 1}`, async () => {
        for (let layer = waiting.shift(); layer; layer = waiting.shift())
          await this.#fetch(image, 'blobs', layer).catch((error) => errors.push(error));
      }),
    );
    for (const download of downloads) await sim.join(download);
    if (errors.length > 0) throw errors[0];
  }

  async #unpack({ digest, size }: Descriptor): Promise<void> {
    const span = micros(UNPACK_LAYER_MICROS + size / UNPACK_BYTES_PER_MICRO);
    await this.puller.sim.spend(span);
    this.addSnapshot(digest);
    this.puller.emit('layer.unpacked', { digest, bytes: size, micros: span });
  }
}

/** Every node reads the same documents. */
const parsed = memoized(JSON.parse);

type Index = { readonly manifests: readonly [Descriptor] };
type Manifest = Pick<RegistryImage, 'config' | 'layers'>;

const uriOf = ({ registry, repository }: ImageReference, kind: string, what: string): string =>
  `/v2/${repository}/${kind}/${what}?ns=${registry}`;

/** The image as CRI shows it. */
export function criImage({ reference, index, manifest, config, layers, settings }: RegistryImage): Image {
  const user = settings.user?.split(':')[0];
  const size = [index, manifest, config, ...layers].reduce((sum, blob) => sum + blob.size, 0);
  return {
    id: config.digest,
    repoTags: [formatReference(reference)],
    repoDigests: [digestForm({ reference, index })],
    size: String(size),
    ...(user && { uid: { value: user } }),
  };
}

/** `docker.io/library/nginx@sha256:…`: the image by the digest of its index. */
export const digestForm = ({ reference, index }: Pick<RegistryImage, 'reference' | 'index'>): string =>
  `${reference.registry}/${reference.repository}@${index.digest}`;
