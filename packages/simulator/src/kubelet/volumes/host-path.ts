/** Volumes that are a path on the node. Source: pkg/volume/hostpath, 1.36.4. */

import type { HostPathVolumeSource } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { errnoOf } from '../../linux/errno.ts';
import {
  absolutePath,
  directory,
  type FileNode,
  file,
  find,
  nodeAt,
  parentOf,
  place,
} from '../../linux/files.ts';
import { initialHosts } from '../../linux/machine.ts';
import { systemDisk } from '../../linux/node-system.ts';
import type { WorkerContext } from '../worker-context.ts';
import { MountError } from './mount-error.ts';

/** The kind of file that each hostPath `type` requires, as the error message names it. */
const requiredKinds: Readonly<Record<string, string>> = {
  Directory: 'directory',
  File: 'file',
  Socket: 'socket file',
  CharDevice: 'character device',
  BlockDevice: 'block device',
};

function kindOf(node: FileNode): string {
  if (node.kind === 'device') return `${node.block ? 'block' : 'character'} device`;
  return node.kind === 'file' && node.isSocket ? 'socket file' : node.kind;
}

/**
 * Checks that the path matches the volume's `type`, if it has one, or throws a MountError. For the `OrCreate`
 * types, creates a missing path. `FileOrCreate` doesn't create the file's folder.
 */
export function setUpHostPath(
  { sim, nodeName, hostIP }: WorkerContext,
  { path, type = '' }: DeepReadonly<HostPathVolumeSource>,
): void {
  const disk = systemDisk(sim, nodeName);
  // Create /etc/hosts now: containerd/node/node-files.ts only adds it when the node's first program runs.
  if (path === '/etc/hosts' && !nodeAt(disk, path)) place(disk, path, file(initialHosts(nodeName, hostIP)));
  const existing = nodeAt(disk, path);
  const kind = requiredKinds[type.replace('OrCreate', '')];
  if (!existing && type.endsWith('OrCreate')) {
    const error = errnoOf(() => {
      if (kind === 'file') find(disk, parentOf(absolutePath(path)));
      place(disk, path, kind === 'file' ? file('') : directory());
    });
    if (!error) return;
    // Go's MkdirAll names the file that's in the way.
    let obstacle = absolutePath(path);
    while (!nodeAt(disk, obstacle)) obstacle = parentOf(obstacle);
    const call = kind === 'file' ? `open ${path}` : `mkdir ${obstacle}`;
    throw new MountError(`${call}: ${error.message.toLowerCase()}`);
  }
  if (kind && (!existing || kindOf(existing) !== kind))
    throw new MountError(`hostPath type check failed: ${path} is not a ${kind}`);
}
