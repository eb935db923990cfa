/** Where a container's volumes are on the node, and how they're mounted. Source: kubelet_pods.go (`makeMounts`), 1.36.4. */

import type { ContainerConfig, Mount } from '../../api/types/cri-v1.ts';
import { absolutePath } from '../../linux/files.ts';
import type { ReadonlyContainer, ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { volumePath } from '../pods/pod-paths.ts';
import { generateSandboxConfig } from '../pods/sandbox-config.ts';
import type { WorkerContext } from '../worker-context.ts';

/**
 * Lists a container's mounts. Rejects with a StartError if a `subPath` can't be created, or an image can't be pulled.
 */
export async function makeMounts(
  context: WorkerContext,
  pod: ReadonlyPod,
  { name: container, volumeMounts = [] }: ReadonlyContainer,
  variables: ReadonlyMap<string, string>,
): Promise<Mount[]> {
  const images = await pullImageVolumes(context, pod);
  const subPaths = volumeMounts.some(({ subPath, subPathExpr }) => subPath || subPathExpr)
    ? await context.sim.load(() => import('./sub-paths.ts'))
    : undefined;
  return volumeMounts.map(({ name, mountPath, readOnly, mountPropagation, ...mount }, index): Mount => {
    const part = subPaths?.subPathOf(mount, variables);
    const image = images.get(name);
    return {
      containerPath: absolutePath(mountPath),
      ...(image
        ? { hostPath: '', image: { image }, ...(part && { imageSubPath: part }) }
        : {
            hostPath:
              subPaths && part
                ? subPaths.mountSubPath(context, pod, { volume: name, container, part, index })
                : volumePath(pod, name),
          }),
      ...((readOnly || isAlwaysReadOnly(pod, name)) && { readonly: true }),
      ...(isRecursive(mount) && { recursiveReadOnly: true }),
      ...(mountPropagation === 'HostToContainer' && { propagation: 'PROPAGATION_HOST_TO_CONTAINER' }),
      ...(mountPropagation === 'Bidirectional' && { propagation: 'PROPAGATION_BIDIRECTIONAL' }),
    };
  });
}

/** The path of a block volume's device on the node. */
export const devicePath = (pod: ReadonlyPod, name: string): string =>
  volumePath(pod, name).replace('/volumes/', '/volumeDevices/');

export const volumeDevicesOf = (
  pod: ReadonlyPod,
  { volumeDevices = [] }: ReadonlyContainer,
): NonNullable<ContainerConfig['devices']> =>
  volumeDevices.map(({ name, devicePath: containerPath }) => ({
    containerPath,
    hostPath: devicePath(pod, name),
    permissions: isAlwaysReadOnly(pod, name) ? 'r' : 'mrw',
  }));

/** Pulls the images of a Pod's image volumes. Returns each image's id by the volume's name. */
async function pullImageVolumes(context: WorkerContext, pod: ReadonlyPod): Promise<Map<string, string>> {
  const { images, workers } = context;
  const ids = new Map<string, string>();
  const worker = workers.get(pod.metadata.uid ?? '');
  for (const { name, image } of pod.spec.volumes ?? []) {
    if (!image || !worker) continue;
    const { reference = '', pullPolicy = 'IfNotPresent' } = image;
    const wanted = { name: '', image: reference, imagePullPolicy: pullPolicy };
    ids.set(name, await images.ensure(worker, wanted, generateSandboxConfig(context, pod, '', 0)));
  }
  return ids;
}

const isRecursive = ({ recursiveReadOnly = 'Disabled' }: { readonly recursiveReadOnly?: string }): boolean =>
  recursiveReadOnly !== 'Disabled';

function isAlwaysReadOnly({ spec }: ReadonlyPod, name: string): boolean {
  const { configMap, secret, downwardAPI, projected, image, persistentVolumeClaim } =
    spec.volumes?.find((volume) => volume.name === name) ?? {};
  return Boolean(configMap ?? secret ?? downwardAPI ?? projected ?? image ?? persistentVolumeClaim?.readOnly);
}
