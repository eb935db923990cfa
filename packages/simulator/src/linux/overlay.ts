/** Layers of files that appear as one tree. Source: the kernel's filesystems/overlayfs. */
import { device } from './devices.ts';
import type { Directory, FileNode } from './files.ts';

/** Merges a layer into `tree`, in place. The layer's nodes are shared, not copied. */
export function overlay(tree: Directory, layer: Directory): Directory {
  for (const [name, node] of layer.entries) {
    const below = tree.entries.get(name);
    if (below?.kind === 'directory' && node.kind === 'directory') overlay(below, node);
    else tree.entries.set(name, node);
  }
  return tree;
}

/**
 * The layer that turns `lower` into `merged`. A deleted file is in it as a device, called a whiteout.
 * @param mounted paths whose files aren't part of the overlay
 */
export function upperLayer(
  lower: Directory | undefined,
  merged: Directory,
  mounted: readonly string[],
  path = '',
): Directory {
  const entries = new Map<string, FileNode>();
  for (const [name, node] of merged.entries) {
    const here = `${path}/${name}`;
    const below = lower?.entries.get(name);
    if (mounted.includes(here)) continue;
    if (node.kind === 'directory') {
      const changes = upperLayer(below?.kind === 'directory' ? below : undefined, node, mounted, here);
      const leadsToMount = mounted.some((mount) => mount.startsWith(`${here}/`));
      if (changes.entries.size > 0 || (!isSame(below, node) && !leadsToMount)) entries.set(name, changes);
    } else if (!isSame(below, node)) entries.set(name, node);
  }
  for (const name of lower?.entries.keys() ?? [])
    if (!merged.entries.has(name)) entries.set(name, { ...device(), mode: 0 });
  return { ...merged, entries };
}

const isSame = (a: FileNode | undefined, b: FileNode): boolean =>
  a?.kind === b.kind &&
  a.mode === b.mode &&
  a.uid === b.uid &&
  a.gid === b.gid &&
  (a.kind === 'directory' || a.modified === b.modified);

/** Lists the files and empty folders in a tree, with their paths. */
export const leavesOf = ({ entries }: Directory, path = ''): (readonly [string, FileNode])[] =>
  [...entries].flatMap(([name, node]) =>
    node.kind === 'directory' && node.entries.size > 0
      ? leavesOf(node, `${path}/${name}`)
      : [[`${path}/${name}`, node] as const],
  );
