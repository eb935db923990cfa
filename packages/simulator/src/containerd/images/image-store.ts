/** The images on one node, and their unpacked layers. `pull-image.ts` adds new images. */

import { formatReference, parseReference } from '../../api/image-reference.ts';
import type { Image } from '../../api/types/cri-v1.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Trace } from '../../trace/trace.ts';
import type { Registry, RegistryImage } from './registry.ts';
import type { Puller } from './registry-errors.ts';

export class ImageStore {
  readonly puller: Puller;
  /** The images by id. An image's id is the digest of its config. */
  readonly images: Map<string, RegistryImage> = new Map();
  /**
   * Each unpacked layer (a snapshot) has a numbered folder. The map's values are those numbers.
   * The key is an image layer's digest or, for a writable layer, the container's id.
   */
  readonly snapshots: Map<string, number> = new Map();
  #lastSnapshot = 0;

  constructor(sim: Simulation, trace: Trace, nodeName: string, registry: Registry) {
    const name = `containerd/${nodeName}`;
    const emit = trace.emitter(name);
    this.puller = { sim, name, registry, emit, emitAsRegistry: trace.emitter('registry') };
  }

  /** Finds an image on this node by its id or any of its names. */
  find(name: string): RegistryImage | undefined {
    const wanted = name.split('@')[1] ?? formatReference(parseReference(name));
    return (
      this.images.get(name) ??
      [...this.images.values()].find(({ reference, index }) =>
        [formatReference(reference), index.digest].includes(wanted),
      )
    );
  }

  /** Puts an image on the node without pulling it. Call this before the simulation starts. */
  preload(name: string): void {
    const image = this.puller.registry.image(parseReference(name));
    this.images.set(image.config.digest, image);
    for (const { digest } of image.layers) this.addSnapshot(digest);
  }

  addSnapshot(key: string): void {
    this.snapshots.set(key, ++this.#lastSnapshot);
  }
}

/** Converts an image to the form that CRI's ImageStatus returns. */
export function criImage({ reference, index, manifest, config, layers, settings }: RegistryImage): Image {
  const user = settings.user?.split(':')[0];
  const size = [index, manifest, config, ...layers].reduce((sum, blob) => sum + blob.size, 0);
  return {
    id: config.digest,
    repoTags: reference.digest ? [] : [formatReference(reference)],
    repoDigests: [digestForm({ reference, index })],
    size: String(size),
    ...(settings.username ? { username: settings.username } : user && { uid: { value: user } }),
  };
}

/** The image's name with a digest in place of the tag, such as `docker.io/library/nginx@sha256:…`. */
export const digestForm = ({ reference, index }: Pick<RegistryImage, 'reference' | 'index'>): string =>
  `${reference.registry}/${reference.repository}@${index.digest}`;
