/**
 * Expands a volume when its claim requests more storage, if the StorageClass allows that. On a real cluster,
 * this is a sidecar of the CSI driver. Source: kubernetes-csi/external-resizer, pkg/controller.
 */

import type { PersistentVolume, PersistentVolumeClaim } from '../../api/generated/core-v1.ts';
import { compareQuantities } from '../../api/quantities.ts';
import type { StorageClass } from '../../api/types/storage-v1.ts';
import { classOfClaim } from '../../plugin-api/scheduling/volume-claims.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { pathOf, updateStatus } from '../object-requests.ts';

/** Whether a bound claim requests more storage than its current capacity. */
function needsExpansion({ spec, status }: PersistentVolumeClaim): boolean {
  const [requested, capacity] = [spec?.resources?.requests?.['storage'], status?.capacity?.['storage']];
  return (
    status?.phase === 'Bound' &&
    requested !== undefined &&
    capacity !== undefined &&
    compareQuantities(requested, capacity) > 0
  );
}

export function startController({ client, events, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 4, sync });
  const enqueue = (claim: PersistentVolumeClaim): void => {
    if (needsExpansion(claim)) work.enqueue(claim);
  };
  const classes = watch<StorageClass>('/apis/storage.k8s.io/v1/storageclasses');
  const volumes = watch<PersistentVolume>('/api/v1/persistentvolumes');
  const claims = watch<PersistentVolumeClaim>('/api/v1/persistentvolumeclaims', onAddOrUpdate(enqueue));

  async function sync(key: string): Promise<void> {
    const claim = claims.get(key);
    const volume = volumes.get(claim?.spec?.volumeName ?? '');
    if (
      !claim ||
      !volume ||
      !needsExpansion(claim) ||
      !classes.get(classOfClaim(claim))?.allowVolumeExpansion
    )
      return;
    const { name } = volume.metadata;
    const capacity = { storage: claim.spec?.resources?.requests?.['storage'] ?? '0' };
    events.event(claim, 'Normal', 'Resizing', `External resizer is resizing volume ${name}`);
    await client.update(pathOf(volume), { ...volume, spec: { ...volume.spec, capacity } });
    await updateStatus(client, claim, { ...claim.status, capacity });
    events.event(claim, 'Normal', 'VolumeResizeSuccessful', 'Resize volume succeeded');
  }
}
