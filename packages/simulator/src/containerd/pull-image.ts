/**
 * Step 19, PullImage: resolves an image's tag to a digest, then downloads and unpacks the missing layers.
 * Source: containerd 2.1, core/transfer/local/pull.go, and a real pull recorded in recordings/story/nginx.json.
 */

import { formatReference, type ImageReference, parseReference } from '../api/image-reference.ts';
import type { AuthConfig } from '../api/types/cri-v1.ts';
import { memoized } from '../sim/memoized.ts';
import { micros, millis } from '../sim/time.ts';
import type { ImageStore } from './images/image-store.ts';
import { type Descriptor, digestOf, type RegistryImage } from './images/registry.ts';
import { answerHead, digestMismatchError, type Puller } from './images/registry-errors.ts';

/** How many layers are downloaded in parallel. This is containerd's `max_concurrent_downloads` setting. */
const CONCURRENT_DOWNLOADS = 3;
/** These delays and speeds make a pull take about as long as a real one (recordings/story/timings.json). */
const RESOLVE_MICROS = millis(14);
const CACHED_MICROS_MIN = millis(11);
const CACHED_SPREAD_MICROS = millis(20);
const REQUEST_MICROS = millis(9);
const DOWNLOAD_BYTES_PER_MICRO = 100;
const UNPACK_BYTES_PER_MICRO = 35;
const UNPACK_LAYER_MICROS = millis(4);

/** Pulls an image. Rejects with a CriError if the registry refuses, or if a download has the wrong digest. */
export async function pullImage(store: ImageStore, name: string, auth?: AuthConfig): Promise<RegistryImage> {
  const { puller, images, snapshots } = store;
  const { sim, emit } = puller;

  // 1. Ask the registry what the tag points to. If the node has that image, the pull is done.
  const image = await resolve(puller, name, auth);
  const id = image.config.digest;
  if (images.has(id)) {
    // Vary the duration, as real pulls do. Otherwise the "Pulled" Events would be identical and get merged.
    await sim.spend(micros(CACHED_MICROS_MIN + sim.random('pulls').below(CACHED_SPREAD_MICROS)));
    return image;
  }

  // 2. Download three JSON files: the index points to a manifest, which points to the config.
  const index: Index = parseJson(await download(puller, image, 'manifests', image.index));
  const manifest: Manifest = parseJson(await download(puller, image, 'manifests', index.manifests[0]));
  await download(puller, image, 'blobs', manifest.config);

  // 3. Download the missing layers, and unpack them from the bottom up.
  const missing = manifest.layers.filter(({ digest }) => !snapshots.has(digest));
  await downloadLayers(puller, image, [...missing]);
  for (const layer of missing) await unpack(store, layer);
  images.set(id, image);
  emit('image.created', { image: formatReference(image.reference), id }, { aside: true });
  return image;
}

/** Downloads one part of an image (index, manifest, config or layer), and checks its digest. */
async function download(
  puller: Puller,
  image: RegistryImage,
  kind: string,
  wanted: Descriptor,
): Promise<string> {
  const { sim, emit, emitAsRegistry, registry } = puller;
  const { digest, size, mediaType } = wanted;
  const uri = uriOf(image.reference, kind, digest);
  emit('registry.requested', { method: 'GET', uri });
  await sim.spend(micros(REQUEST_MICROS + size / DOWNLOAD_BYTES_PER_MICRO));
  const content = registry.blobs.get(digest) ?? '';
  emitAsRegistry('registry.answered', { uri, status: 200, bytes: size, mediaType });
  if (digestOf(content) !== digest) throw digestMismatchError(image, wanted, content);
  return content;
}

/** Asks the registry which image a name points to, with a HEAD request. */
async function resolve(puller: Puller, name: string, auth: AuthConfig | undefined): Promise<RegistryImage> {
  const { sim, emit, emitAsRegistry } = puller;
  const reference = parseReference(name);
  const uri = uriOf(reference, 'manifests', name.split('@')[1] ?? reference.tag);
  emit('registry.requested', { method: 'HEAD', uri });
  await sim.spend(RESOLVE_MICROS);
  const image = await answerHead(puller, name, uri, auth);
  const { size, mediaType } = image.index;
  emitAsRegistry('registry.answered', { uri, status: 200, bytes: size, mediaType });
  return image;
}

/** Downloads up to three layers at a time. */
async function downloadLayers(puller: Puller, image: RegistryImage, waiting: Descriptor[]): Promise<void> {
  const { sim, name } = puller;
  const errors: unknown[] = [];
  const downloads = waiting.slice(0, CONCURRENT_DOWNLOADS).map((_, lane) =>
    sim.spawn(`${name} download ${lane + 1}`, async () => {
      for (let layer = waiting.shift(); layer; layer = waiting.shift())
        await download(puller, image, 'blobs', layer).catch((error) => errors.push(error));
    }),
  );
  for (const each of downloads) await sim.join(each);
  if (errors.length > 0) throw errors[0];
}

async function unpack(store: ImageStore, { digest, size }: Descriptor): Promise<void> {
  const { sim, emit } = store.puller;
  const span = micros(UNPACK_LAYER_MICROS + size / UNPACK_BYTES_PER_MICRO);
  await sim.spend(span);
  store.addSnapshot(digest);
  emit('layer.unpacked', { digest, bytes: size, micros: span });
}

/** Parses JSON, and caches the result because every node downloads the same documents. */
const parseJson = memoized(JSON.parse);

type Index = { readonly manifests: readonly [Descriptor] };
type Manifest = Pick<RegistryImage, 'config' | 'layers'>;

const uriOf = ({ registry, repository }: ImageReference, kind: string, what: string): string =>
  `/v2/${repository}/${kind}/${what}?ns=${registry}`;
