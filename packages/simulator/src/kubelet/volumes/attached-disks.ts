/**
 * The kubelet's part in attaching a disk. It lists the disk in its Node's `volumesInUse`, so that the
 * attach/detach controller won't detach it, and waits until the disk appears in `volumesAttached`.
 * Source: pkg/kubelet/volumemanager, and `VerifyControllerAttachedVolume` in
 * pkg/volume/util/operationexecutor, 1.36.4.
 */

import { attachableName } from '../../api/attachable-volumes.ts';
import { Informer } from '../../api/client/informer.ts';
import type { Node, PersistentVolume } from '../../api/generated/core-v1.ts';
import { deepEqual } from '../../api/object.ts';
import { isNotFound, succeeds } from '../../api/status.ts';
import type { CSIDriver } from '../../api/types/storage-v1.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { StartError } from '../containers/start-error.ts';
import type { WorkerContext } from '../worker-context.ts';

/**
 * The disks that each Pod uses. The key is the Pod's Set of volume names in `volumes.mounted`, so the disks
 * count as in use until the kubelet unmounts the Pod's volumes.
 */
const disksOf = new WeakMap<object, readonly string[]>();

/** Returns when the node can use the volume. Rejects with a StartError if the Pod is deleted first. */
export async function waitForAttach(
  context: WorkerContext,
  pod: ReadonlyPod,
  volume: PersistentVolume,
): Promise<void> {
  const { sim, client, nodeName, workers, volumes } = context;
  const { uid = '' } = pod.metadata;
  const mounted = volumes.mounted.get(uid);
  const driver = volume.spec?.csi?.driver;
  const disk = driver && attachableName(volume, await fetchCsiDriver(context, driver));
  if (!disk || !mounted) return;
  disksOf.set(mounted, [...(disksOf.get(mounted) ?? []), disk]);
  await reportDisksInUse(context);
  const nodeInformer = new Informer<Node>(sim, client, '/api/v1/nodes', {
    fieldSelector: `metadata.name=${nodeName}`,
  });
  const isAttached = (): boolean | undefined =>
    nodeInformer.store.get(nodeName)?.status.volumesAttached?.some(({ name }) => name === disk);
  await nodeInformer.start();
  while (!isAttached() && !context.isStopped && workers.get(uid)?.terminating === false)
    await sim.sleep('300ms');
  nodeInformer.stop();
  if (!isAttached()) throw new StartError('FailedMount', 'context canceled');
}

/** Updates the Node's `volumesInUse`, if it has changed. If that fails, the next call tries again. */
export async function reportDisksInUse(context: WorkerContext): Promise<void> {
  const { client, nodeName, volumes, node } = context;
  const disks = [...new Set([...volumes.mounted.values()].flatMap((each) => disksOf.get(each) ?? []))].sort();
  if (deepEqual(disks, node.status.volumesInUse ?? [])) return;
  const patch = { status: { volumesInUse: disks.length > 0 ? disks : null } };
  await succeeds(
    client
      .patch<Node>(`/api/v1/nodes/${nodeName}/status`, 'application/strategic-merge-patch+json', patch)
      .then((patched) => (context.node = patched)),
  );
}

const fetchCsiDriver = ({ client }: WorkerContext, name: string): Promise<CSIDriver | undefined> =>
  client.get<CSIDriver>(`/apis/storage.k8s.io/v1/csidrivers/${name}`).catch((error: unknown) => {
    if (!isNotFound(error)) throw error;
    return undefined;
  });
