/**
 * Checks whether a StorageClass can create a volume for a node, given its free storage.
 * Source: plugins/volumebinding/binder.go, 1.36.4.
 */
import type { DeepReadonly } from '../../api/object.ts';
import { type Labels, labelSelector } from '../../api/selectors.ts';
import type { CSIDriver, CSIStorageCapacity, StorageClass } from '../../api/types/storage-v1.ts';
import type { Handle } from '../../plugin-api/scheduling/framework.ts';
import { claimBytes } from '../../plugin-api/scheduling/persistent-volumes.ts';
import { storageLimit } from '../../plugin-api/scheduling/storage-limit.ts';
import type { Claim } from '../../plugin-api/scheduling/volume-binding.ts';

/** Whether the node's storage can fit the claim. True if the driver doesn't publish its capacity. */
export function hasEnoughStorage(
  claim: Claim,
  storageClass: DeepReadonly<StorageClass>,
  labels: Labels,
  handle: Handle,
): boolean {
  if (claim.spec?.resources?.requests?.storage === undefined) return true;
  const driver = handle.get('csidrivers', storageClass.provisioner) as DeepReadonly<CSIDriver> | undefined;
  if (!driver?.spec.storageCapacity) return true;
  const bytes = claimBytes(claim);
  return (handle.list('csistoragecapacities') as readonly DeepReadonly<CSIStorageCapacity>[]).some(
    (capacity) =>
      capacity.storageClassName === storageClass.metadata.name &&
      (storageLimit(capacity) ?? -1) >= bytes &&
      labelSelector(capacity.nodeTopology).matches(labels),
  );
}
