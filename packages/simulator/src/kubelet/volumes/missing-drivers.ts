/**
 * Volumes that need something that these nodes don't have: a CSI driver, a plugin, or a storage server.
 * Source: pkg/volume/csi, pkg/kubelet/volumemanager/cache, 1.36.4.
 */

import type { PersistentVolumeSpec, Volume } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { migratedVolume } from '../../plugin-api/scheduling/csi-migration.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { standInsOf } from '../../sim/stand-ins.ts';
import { MountError } from './mount-error.ts';

/** Volume types that we don't simulate. A real node can mount them, given a server and the right programs. */
const NOT_SIMULATED = ['nfs', 'iscsi', 'fc', 'flexVolume'];
/** Volume types that the API still accepts, but that the kubelet has no working plugin for. */
const REMOVED = [
  'cephfs',
  'flocker',
  'gitRepo',
  'glusterfs',
  'photonPersistentDisk',
  'quobyte',
  'rbd',
  'scaleIO',
  'storageos',
];

/** Throws a MountError if the node can't mount a volume from this source. */
export function requireDriver(
  sim: Simulation,
  source: DeepReadonly<Volume> | DeepReadonly<PersistentVolumeSpec>,
): void {
  const driver = csiDriverOf(source);
  if (standInsOf(sim).options.volumes && needsDriver(source)) return;
  if (driver)
    throw new MountError(
      `kubernetes.io/csi: mounter.SetUpAt failed to get CSI client: driver name ${driver} not found in the list of registered CSI drivers`,
    );
  for (const type of Object.keys(source)) {
    if (NOT_SIMULATED.includes(type))
      throw new MountError(
        `this cluster doesn't simulate ${type} volumes. Use a claim with the default StorageClass.`,
      );
    if (REMOVED.includes(type))
      throw new MountError(`no volume plugin matched: Kubernetes no longer supports ${type} volumes`);
  }
}

export const needsDriver = (source: DeepReadonly<Volume> | DeepReadonly<PersistentVolumeSpec>): boolean =>
  NOT_SIMULATED.some((type) => type in source) || csiDriverOf(source) !== undefined;

function csiDriverOf(source: DeepReadonly<Volume> | DeepReadonly<PersistentVolumeSpec>): string | undefined {
  if (source.azureFile) return 'file.csi.azure.com';
  if (source.vsphereVolume) return 'csi.vsphere.vmware.com';
  return (source.csi ?? migratedVolume(source))?.driver;
}
