/** Mounts with a `subPath` or a `subPathExpr`. Source: kubelet_pods.go (`makeMounts`), container/helpers.go, 1.36.4. */

import type { VolumeMount } from '../../api/generated/core-v1.ts';
import { errnoOf } from '../../linux/errno.ts';
import { find, makeDirectories, nodeAt, place } from '../../linux/files.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { expanded, REFERENCE } from '../containers/expansion.ts';
import { StartError } from '../containers/start-error.ts';
import { podDirectory, volumePath } from '../pods/pod-paths.ts';
import type { WorkerContext } from '../worker-context.ts';

const refusal = (message: string): StartError => new StartError('CreateContainerConfigError', message);

/** The path within the volume. Throws a StartError if a variable is empty, or leads out of the volume. */
export function subPathOf(
  { subPath, subPathExpr = '' }: Pick<VolumeMount, 'subPath' | 'subPathExpr'>,
  variables: ReadonlyMap<string, string>,
): string {
  const names = new Set([...subPathExpr.matchAll(REFERENCE)].flatMap(([, name]) => name ?? []));
  const missing = [...names].filter((name) => !variables.get(name)).sort();
  if (missing.length > 0) throw refusal(`missing value for ${missing.join(', ')}`);
  const part = subPath || expanded(subPathExpr, variables);
  if (part.startsWith('/')) throw refusal(`error SubPath \`${part}\` must not be an absolute path`);
  if (part.split('/').includes('..'))
    throw refusal(`unable to provision SubPath \`${part}\`: must not contain '..'`);
  return part;
}

/**
 * Mounts the one file or folder that a `subPath` names, and returns the mount's path on the node. If the
 * file is later replaced in the volume, as in a ConfigMap update, the container still sees the old file.
 */
export function mountPart(
  { disk }: WorkerContext,
  pod: ReadonlyPod,
  { volume, container, part, index }: { volume: string; container: string; part: string; index: number },
): string {
  const whole = volumePath(pod, volume);
  const path = `${podDirectory(pod)}/volume-subpaths/${volume}/${container}/${index}`;
  const error = errnoOf(() => {
    const { mode, gid } = makeDirectories(disk, whole);
    if (!nodeAt(disk, `${whole}/${part}`)) makeDirectories(disk, `${whole}/${part}`, mode).gid = gid;
    place(disk, path, find(disk, `${whole}/${part}`).node);
  });
  if (!error) return path;
  throw refusal(`failed to create subPath directory for volumeMount "${volume}" of container "${container}"`);
}
