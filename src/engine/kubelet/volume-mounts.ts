/** Where a container's volumes are on the node, and how they're mounted. Source: kubelet_pods.go (`makeMounts`), 1.36.4. */
import type { Container, Pod } from '../api/core-v1.ts';
import type { Mount } from '../api/cri-v1.ts';
import type { DeepReadonly } from '../api/object.ts';
import { errnoOf } from '../linux/errno.ts';
import { absolutePath, find, makeDirectories, nodeAt, place } from '../linux/files.ts';
import { diskOf } from '../linux/machine.ts';
import { podDirectory, volumePath } from './container-config.ts';
import { expanded } from './expansion.ts';
import { StartError } from './start-error.ts';
import type { WorkerContext } from './worker-context.ts';

/** Throws a StartError if a `subPath` can't be made. */
export function volumeMountsOf(
  { sim, nodeName }: WorkerContext,
  pod: DeepReadonly<Pod>,
  { name: container, volumeMounts = [] }: DeepReadonly<Container>,
  variables: ReadonlyMap<string, string>,
): Mount[] {
  const disk = diskOf(sim, nodeName);
  /** The kubelet mounts the part at a path of its own. So the container keeps a file that the volume replaces. */
  const mountPart = (volume: string, part: string, index: number): string => {
    const whole = volumePath(pod, volume);
    const path = `${podDirectory(pod)}/volume-subpaths/${volume}/${container}/${index}`;
    const error = errnoOf(() => {
      const { mode, gid } = makeDirectories(disk, whole);
      if (!nodeAt(disk, `${whole}/${part}`)) makeDirectories(disk, `${whole}/${part}`, mode).gid = gid;
      place(disk, path, find(disk, `${whole}/${part}`).node);
    });
    if (!error) return path;
    throw new StartError(
      'CreateContainerConfigError',
      `failed to create subPath directory for volumeMount "${volume}" of container "${container}"`,
    );
  };
  return volumeMounts.map(({ name, mountPath, readOnly, mountPropagation, ...mount }, index): Mount => {
    const part = mount.subPath ?? expanded(mount.subPathExpr ?? '', variables);
    return {
      containerPath: absolutePath(mountPath),
      hostPath: part ? mountPart(name, part, index) : volumePath(pod, name),
      ...((readOnly || isAlwaysReadOnly(pod, name)) && { readonly: true }),
      ...(isRecursive(mount) && { recursiveReadOnly: true }),
      ...(mountPropagation === 'HostToContainer' && { propagation: 'PROPAGATION_HOST_TO_CONTAINER' }),
      ...(mountPropagation === 'Bidirectional' && { propagation: 'PROPAGATION_BIDIRECTIONAL' }),
    };
  });
}

const isRecursive = ({ recursiveReadOnly = 'Disabled' }: { readonly recursiveReadOnly?: string }): boolean =>
  recursiveReadOnly !== 'Disabled';

function isAlwaysReadOnly({ spec }: DeepReadonly<Pod>, name: string): boolean {
  const { configMap, secret, downwardAPI, projected, image, persistentVolumeClaim } =
    spec.volumes?.find((volume) => volume.name === name) ?? {};
  return Boolean(configMap ?? secret ?? downwardAPI ?? projected ?? image ?? persistentVolumeClaim?.readOnly);
}
