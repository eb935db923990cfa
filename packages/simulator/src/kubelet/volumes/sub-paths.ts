/** Mounts with a `subPath` or a `subPathExpr`. Source: kubelet_pods.go (`makeMounts`), container/helpers.go, 1.36.4. */

import type { VolumeMount } from '../../api/generated/core-v1.ts';
import { errnoOf } from '../../linux/errno.ts';
import { find, makeDirectories, nodeAt, place } from '../../linux/files.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { expandVariables, VARIABLE_REFERENCE } from '../containers/expansion.ts';
import { StartError } from '../containers/start-error.ts';
import { podDirectory, volumePath } from '../pods/pod-paths.ts';
import type { WorkerContext } from '../worker-context.ts';

const configError = (message: string): StartError => new StartError('CreateContainerConfigError', message);

/**
 * Resolves a mount's `subPath` or `subPathExpr`. Throws a StartError if a variable is empty, or if the path
 * leads out of the volume.
 */
export function subPathOf(
  { subPath, subPathExpr = '' }: Pick<VolumeMount, 'subPath' | 'subPathExpr'>,
  variables: ReadonlyMap<string, string>,
): string {
  const names = new Set([...subPathExpr.matchAll(VARIABLE_REFERENCE)].flatMap(([, name]) => name ?? []));
  const missing = [...names].filter((name) => !variables.get(name)).sort();
  if (missing.length > 0) throw configError(`missing value for ${missing.join(', ')}`);
  const part = subPath || expandVariables(subPathExpr, variables);
  if (part.startsWith('/')) throw configError(`error SubPath \`${part}\` must not be an absolute path`);
  if (part.split('/').includes('..'))
    throw configError(`unable to provision SubPath \`${part}\`: must not contain '..'`);
  return part;
}

/**
 * Mounts the one file or folder that a `subPath` names, and returns the mount's path on the node. If the
 * file is later replaced in the volume, as in a ConfigMap update, the container still sees the old file.
 */
export function mountSubPath(
  { disk }: WorkerContext,
  pod: ReadonlyPod,
  { volume, container, part, index }: { volume: string; container: string; part: string; index: number },
): string {
  const volumeRoot = volumePath(pod, volume);
  const path = `${podDirectory(pod)}/volume-subpaths/${volume}/${container}/${index}`;
  const error = errnoOf(() => {
    const { mode, gid } = makeDirectories(disk, volumeRoot);
    if (!nodeAt(disk, `${volumeRoot}/${part}`))
      makeDirectories(disk, `${volumeRoot}/${part}`, mode).gid = gid;
    place(disk, path, find(disk, `${volumeRoot}/${part}`).node);
  });
  if (!error) return path;
  throw configError(
    `failed to create subPath directory for volumeMount "${volume}" of container "${container}"`,
  );
}
