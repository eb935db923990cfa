/** Which volumes are disks that have to be attached to a node. Source: pkg/volume/csi/csi_plugin.go, 1.36.4. */
import type { PersistentVolume } from './generated/core-v1.ts';
import type { DeepReadonly } from './object.ts';
import type { CSIDriver } from './types/storage-v1.ts';

/** Drivers for shared folders, such as `efs.csi.aws.com`. They install a CSIDriver with `attachRequired: false`. */
const SHARED_FOLDERS = /(^|[.-])(efs|fsx|s3|nfs|smb|file|filestore|blob|gcsfuse|cephfs|juicefs)[.-]/;

export const isDiskDriver = (driver: string): boolean => !SHARED_FOLDERS.test(driver);

const ZONAL_DISKS =
  /^(ebs\.csi\.|pd\.csi\.|disk\.csi\.|diskplugin\.csi\.|cinder\.csi\.|blockvolume\.csi\.|vpc\.block\.csi\.|csi\.(hetzner|scaleway)\.)/;

/**
 * Whether a CSI driver belongs to a cloud that creates each disk in one zone. False if the StorageClass's
 * `parameters` ask for a replicated disk.
 */
export const isZonalDriver = (driver: string, parameters: Readonly<Record<string, string>> = {}): boolean =>
  ZONAL_DISKS.test(driver) && !Object.values(parameters).some((value) => /_ZRS$|^regional-pd$/i.test(value));

/**
 * Returns a volume's name for a Node's `volumesAttached` and `volumesInUse`. Undefined if it needs no
 * attaching, or if the simulated provisioner didn't create it, because it then has no driver.
 * @param driver the CSIDriver object of the volume's driver, if there is one
 */
export function attachableName(
  { metadata, spec: { csi } = {} }: DeepReadonly<PersistentVolume>,
  driver?: DeepReadonly<CSIDriver>,
): string | undefined {
  if (!csi || !metadata.annotations?.['pv.kubernetes.io/provisioned-by']) return undefined;
  const isDisk = driver?.spec.attachRequired ?? isDiskDriver(csi.driver);
  return isDisk ? `kubernetes.io/csi/${csi.driver}^${csi.volumeHandle}` : undefined;
}
