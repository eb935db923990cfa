/** Writes a volume's files so that an update appears all at once. Source: pkg/volume/util/atomic_writer.go, 1.36.4. */
import { type Directory, directory, type FileNode, link, place } from '../../linux/files.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { rfc3339Micro } from '../../sim/time.ts';

/**
 * Replaces a volume's files. The new files go into a new folder, and then the symlink `..data` switches to
 * that folder in one step. A container never sees half an update.
 */
export function writeAtomically(
  sim: Simulation,
  target: Directory,
  files: ReadonlyMap<string, FileNode>,
): void {
  const stamp = `..${rfc3339Micro(sim.now).replace(/[-:]/g, '_').replace('T', '_').replace('Z', '')}`;
  const data = directory();
  for (const [path, node] of files) {
    node.modified = sim.now;
    place(data, path, node);
  }
  target.modified = sim.now;
  for (const name of target.entries.keys()) if (name.startsWith('..')) target.entries.delete(name);
  target.entries.set(stamp, data);
  target.entries.set('..data', link(stamp));
  // Remove only the old symlinks. A nested mount point stays, and hides a file of the same name.
  for (const [name, { kind }] of target.entries)
    if (kind === 'link' && name !== '..data') target.entries.delete(name);
  for (const name of data.entries.keys())
    if (!target.entries.has(name)) target.entries.set(name, link(`..data/${name}`));
}
