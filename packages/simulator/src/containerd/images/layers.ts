/** The layers of a container's root filesystem, for readers to look at. */
import type { Displayable, View } from '../../display/display.ts';
import { type Directory, parentOf } from '../../linux/files.ts';
import { leavesOf } from '../../linux/overlay.ts';
import { SNAPSHOTS } from '../node/node-files.ts';
import type { Node, Task } from '../tasks/task.ts';
import { buildImageLayers, writableLayerOf } from './image-layers.ts';

/** One layer of a container's files. */
export interface Layer {
  /** The folder on the node that holds the layer's files. */
  readonly snapshot: string;
  /** The layer's digest. Like `bytes`, the download size, it's undefined for the writable layer. */
  readonly digest?: string;
  readonly bytes?: number;
  /** The files and empty folders that the layer adds or replaces. */
  readonly files: readonly string[];
  /** The paths in lower layers that this layer hides. */
  readonly deleted: readonly string[];
}

/** The layers of a container's files. `display` shows them. */
export class Layers implements Displayable {
  /** The image's layers, from the bottom up. All containers with this image share them. */
  readonly image: readonly Layer[];
  /** The top layer, which has everything that the container has changed. */
  readonly container: Layer;

  constructor(image: readonly Layer[], container: Layer) {
    this.image = image;
    this.container = container;
  }

  view(): View {
    const { files, deleted } = this.container;
    const changes = [...deleted.map((path) => `${path} (deleted)`), ...collapseLargeFolders(files)];
    const lines = [
      "The container's own layer:",
      ...(changes.length > 0 ? changes : ['(empty)']).map((change) => `   ${change}`),
      "The image's layers:",
      ...this.image.map((layer, index) => `${index + 1}  ${summarize(layer.files)}`).reverse(),
    ];
    return { kind: 'text', text: lines.join('\n') };
  }
}

const summarize = ([first = '(not modeled)', ...others]: readonly string[]): string =>
  others.length > 0 ? `${first} and ${others.length} more` : first;

/** Returns one line per path. More than four paths in a folder become one line: `/tmp/a and 4 more`. */
const collapseLargeFolders = (paths: readonly string[]): string[] =>
  [...new Set(paths.map(parentOf))].flatMap((folder) => {
    const inside = paths.filter((path) => parentOf(path) === folder);
    return inside.length > 4 ? summarize(inside) : inside;
  });

export function containerLayers({ images }: Node, task: Task): Layers {
  const layer = (key: string, tree: Directory): Layer => {
    const paths = (whiteouts: boolean): string[] =>
      leavesOf(tree)
        .filter(([, { kind, mode }]) => (kind === 'device' && mode === 0) === whiteouts)
        .map(([path]) => path);
    return {
      snapshot: `${SNAPSHOTS}/${images.snapshots.get(key)}/fs`,
      files: paths(false),
      deleted: paths(true),
    };
  };
  const trees = buildImageLayers(task.image);
  return new Layers(
    task.image.layers.map(({ digest, size }, index) => ({
      digest,
      bytes: size,
      ...layer(digest, trees[index] as Directory),
    })),
    layer(task.id, writableLayerOf(task)),
  );
}
