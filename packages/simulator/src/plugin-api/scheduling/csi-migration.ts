/**
 * Translates Kubernetes' old built-in volume types, such as `awsElasticBlockStore`, into CSI volumes.
 * Source: k8s.io/csi-translation-lib and plugins/nodevolumelimits/utils.go, 1.36.4.
 */

import type { PersistentVolumeSpec, Volume } from '../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../api/object.ts';

type Source = DeepReadonly<
  Pick<
    Volume & PersistentVolumeSpec,
    'awsElasticBlockStore' | 'gcePersistentDisk' | 'azureDisk' | 'cinder' | 'portworxVolume'
  >
>;

/** A CSI volume. `handle` is the ID by which its driver knows it. */
export interface CsiVolume {
  readonly driver: string;
  readonly handle: string;
}

/** Maps each of Kubernetes' old built-in provisioners to the CSI driver that replaces it. */
const drivers: Readonly<Record<string, string>> = {
  'kubernetes.io/aws-ebs': 'ebs.csi.aws.com',
  'kubernetes.io/gce-pd': 'pd.csi.storage.gke.io',
  'kubernetes.io/azure-disk': 'disk.csi.azure.com',
  'kubernetes.io/cinder': 'cinder.csi.openstack.org',
  'kubernetes.io/portworx-volume': 'pxd.portworx.com',
};

/** Maps a legacy built-in storage driver to the CSI driver that replaced it. Other names are unchanged. */
export const driverOfProvisioner = (provisioner: string): string => drivers[provisioner] ?? provisioner;

/** Whether the volume has one of the old built-in types that CSI drivers have replaced. */
export const isMigratable = (volume: DeepReadonly<Volume>): boolean =>
  migratedVolume(volume) !== undefined || Boolean(volume.azureFile ?? volume.vsphereVolume);

/** Converts a legacy volume, such as `azureDisk`, to the form that its storage (CSI) driver uses. */
export function migratedVolume(source: Source): CsiVolume | undefined {
  const { awsElasticBlockStore, gcePersistentDisk, azureDisk, cinder, portworxVolume } = source;
  if (awsElasticBlockStore)
    return {
      driver: 'ebs.csi.aws.com',
      handle: awsElasticBlockStore.volumeID.replace(/^aws:\/\/[^/]*\/+/, ''),
    };
  if (gcePersistentDisk) {
    const handle = `projects/UNSPECIFIED/zones/UNSPECIFIED/disks/${gcePersistentDisk.pdName}`;
    return { driver: 'pd.csi.storage.gke.io', handle };
  }
  if (azureDisk) return { driver: 'disk.csi.azure.com', handle: azureDisk.diskURI };
  if (cinder) return { driver: 'cinder.csi.openstack.org', handle: cinder.volumeID };
  if (portworxVolume) return { driver: 'pxd.portworx.com', handle: portworxVolume.volumeID };
  return undefined;
}
