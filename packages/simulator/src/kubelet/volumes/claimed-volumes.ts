/**
 * Sets up volumes that come from a PersistentVolumeClaim, as folders or block devices.
 * Source: pkg/kubelet/volumemanager/populator (`createVolumeSpec`), pkg/volume/local, 1.36.4.
 */

import { isDiskDriver } from '../../api/attachable-volumes.ts';
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeSpec,
  Volume,
} from '../../api/generated/core-v1.ts';
import { type DeepReadonly, type KubeObject, objectKey } from '../../api/object.ts';
import { quantityValue } from '../../api/quantities.ts';
import { StatusError } from '../../api/status.ts';
import { isTokenVolume } from '../../api/token-volume.ts';
import { rawDisk } from '../../linux/devices.ts';
import { makeDirectories, nodeAt, place } from '../../linux/files.ts';
import { diskOf } from '../../linux/machine.ts';
import { systemDisk } from '../../linux/node-system.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { containersOf } from '../containers/restart-rules.ts';
import { StartError } from '../containers/start-error.ts';
import { volumePath } from '../pods/pod-paths.ts';
import type { WorkerContext } from '../worker-context.ts';
import { waitForAttach } from './attached-disks.ts';
import { setUpHostPath } from './host-path.ts';
import { requireDriver } from './missing-drivers.ts';
import { MountError } from './mount-error.ts';
import { devicePath } from './volume-mounts.ts';

/** The gap between disks' minor device numbers. The numbers in between are for partitions. */
const MINORS_PER_DISK = 16;

/**
 * Sets up a claim's volume. hostPath and local volumes are on the node's disk, and all others are on shared storage.
 * Rejects with a StartError or a MountError.
 */
export async function setUpClaim(
  context: WorkerContext,
  pod: ReadonlyPod,
  volume: DeepReadonly<Volume>,
): Promise<void> {
  const { sim, nodeName } = context;
  const bound = await fetchBoundVolume(context, pod, volume);
  const { metadata, spec = {} } = bound;
  const mode = spec.volumeMode ?? 'Filesystem';
  const wrongList = mode === 'Block' ? 'volumeMounts' : 'volumeDevices';
  const wrongMode = `volume ${volume.name} has volumeMode ${mode}, but is specified in ${wrongList}`;
  if (containersOf(pod).some((container) => container[wrongList]?.some(({ name }) => name === volume.name)))
    throw recordMountFailure(context, pod, volume, wrongMode);
  // Dynamically provisioned volumes need no CSI driver here, because the simulated provisioner replaces it.
  if (!metadata.annotations?.['pv.kubernetes.io/provisioned-by']) requireDriver(sim, spec);
  await waitForAttach(context, pod, bound);
  if (spec.hostPath && mode !== 'Block') setUpHostPath(context, spec.hostPath);
  if (spec.local && mode !== 'Block' && !nodeAt(systemDisk(sim, nodeName), spec.local.path))
    throw new MountError(`path "${spec.local.path}" does not exist`);
  const localPath = spec.hostPath?.path ?? spec.local?.path;
  const path = localPath ?? `/${metadata.name}`;
  const nodeDisk = diskOf(sim, nodeName);
  const bytes = quantityValue(spec.capacity?.['storage'] ?? 0);
  if (mode !== 'Block') {
    const folder = makeDirectories(localPath ? nodeDisk : diskOf(sim, 'storage'), path);
    place(nodeDisk, volumePath(pod, volume.name), folder);
    // mkfs.ext4 leaves this folder on a new disk.
    if (folder.diskBytes === undefined && isExtDisk(spec)) makeDirectories(folder, 'lost+found', 0o700);
    if (!localPath) folder.diskBytes = bytes;
    return;
  }
  const disk = localPath ? systemDisk(sim, nodeName) : diskOf(sim, 'storage');
  // Create the block device on first use, because there's no other way to add one to a simulated node.
  const allDevices = makeDirectories(diskOf(sim, 'storage'), '/dev').entries;
  const device =
    nodeAt(disk, path) ?? place(disk, path, rawDisk((allDevices.size + 1) * MINORS_PER_DISK, bytes));
  if (device.kind !== 'device' || !device.block) throw new MountError(`${path} is not a block device`);
  allDevices.set(String(device.block.minor), device);
  place(nodeDisk, devicePath(pod, volume.name), device);
}

/** Whether a CSI volume is a disk with an ext file system. Drivers default to ext4. */
const isExtDisk = ({ csi }: PersistentVolumeSpec): boolean =>
  csi !== undefined && isDiskDriver(csi.driver) && (csi.fsType ?? 'ext4').startsWith('ext');

async function fetchBoundVolume(
  context: WorkerContext,
  pod: ReadonlyPod,
  volume: DeepReadonly<Volume>,
): Promise<PersistentVolume> {
  const { client } = context;
  const { namespace } = pod.metadata;
  const name = volume.persistentVolumeClaim?.claimName ?? `${pod.metadata.name}-${volume.name}`;
  const failure = (why: string): StartError =>
    recordMountFailure(context, pod, volume, `error processing PVC ${namespace}/${name}: ${why}`);
  const fetch = <T extends KubeObject>(what: string, path: string): Promise<T> =>
    client.get<T>(`/api/v1/${path}`).catch((error: unknown) => {
      throw error instanceof StatusError
        ? failure(`failed to fetch ${what} from API server: ${error.message}`)
        : error;
    });
  const claimPath = `namespaces/${namespace}/persistentvolumeclaims/${name}`;
  const claim = await fetch<PersistentVolumeClaim>('PVC', claimPath);
  const volumeName = claim.spec?.volumeName;
  if (!volumeName) throw failure('PVC is not bound');
  return fetch<PersistentVolume>(`PV ${volumeName}`, `persistentvolumes/${volumeName}`);
}

/** Records that the volume manager won't try to mount a volume. Returns the error that fails the Pod's sync. */
function recordMountFailure(
  context: WorkerContext,
  pod: ReadonlyPod,
  { name }: DeepReadonly<Volume>,
  why: string,
): StartError {
  const message = `unmounted volumes=[${name}], unattached volumes=[], failed to process volumes=[${name}]: ${why}`;
  mountToken(context, pod);
  context.events.record(pod, 'Warning', 'FailedMount', `Unable to attach or mount volumes: ${message}`);
  return new StartError('FailedMount', message);
}

/** Mounts the Pod's service account token in the background, even though another of its volumes failed. */
function mountToken({ sim, name, volumes, workers }: WorkerContext, pod: ReadonlyPod): void {
  const tokenVolumes = pod.spec.volumes?.filter(isTokenVolume) ?? [];
  const isOver = (): boolean => workers.get(pod.metadata.uid ?? '')?.terminating !== false;
  sim.spawn(`${name} token of ${objectKey(pod)}`, async () => {
    if (!isOver())
      await volumes.waitForMounts({ ...pod, spec: { ...pod.spec, volumes: tokenVolumes } }, isOver);
  });
}
