/**
 * Prefers nodes that already have the Pod's images. Larger images count for more.
 * An image that few nodes have counts for less, so that those nodes don't attract every Pod that uses it.
 * Source: plugins/imagelocality, 1.36.4.
 */
import type { AnyPlugin, NodeInfo, PluginFactory } from '#engine';

const MIN_THRESHOLD_BYTES = 23 * 1_024 * 1_024;
const MAX_CONTAINER_THRESHOLD_BYTES = 1_000 * 1_024 * 1_024;

export const ImageLocality = {
  name: 'ImageLocality',
  defaultArgs: {},
  create: (_args, handle) => ({
    name: 'ImageLocality',
    signPod: ({ spec }) => {
      const images = [...spec.containers, ...(spec.initContainers ?? [])].map(({ image = '' }) =>
        withTag(image),
      );
      return [{ key: 'v1.Pod.Spec.CanonicalImageNames()', value: [...new Set(images)].sort() }];
    },
    score({ spec }, node) {
      if (node.images.size === 0) return 0;
      const volumes = (spec.volumes ?? []).flatMap(({ image }) => (image ? [image.reference] : []));
      const images = [...(spec.initContainers ?? []), ...spec.containers].map(({ image }) => image);
      const nodeCount = handle.nodes().length;
      let bytes = 0;
      for (const image of [...images, ...volumes]) bytes += scaledBytes(node, image ?? '', nodeCount);
      return priority(bytes, images.length + volumes.length);
    },
  }),
} satisfies PluginFactory<object, AnyPlugin>;

function scaledBytes(node: NodeInfo, image: string, nodeCount: number): number {
  const state = node.images.get(withTag(image));
  return state ? Math.trunc(state.bytes * (state.nodes.size / nodeCount)) : 0;
}

/** Turns the images' size into a score: 0 for up to 23 MiB, rising to 100 at 1000 MiB per container. */
function priority(bytes: number, count: number): number {
  const highest = MAX_CONTAINER_THRESHOLD_BYTES * count;
  const clamped = Math.min(Math.max(bytes, MIN_THRESHOLD_BYTES), highest);
  return Math.trunc((100 * (clamped - MIN_THRESHOLD_BYTES)) / (highest - MIN_THRESHOLD_BYTES));
}

/** Adds `:latest` to an image name that has no tag. */
const withTag = (image: string): string =>
  image.lastIndexOf(':') <= image.lastIndexOf('/') ? `${image}:latest` : image;
