import type { DeepReadonly } from '../../api/object.ts';
import { quantityValue } from '../../api/quantities.ts';
import type { CSIStorageCapacity } from '../../api/types/storage-v1.ts';

/** The size in bytes of the largest volume that a storage driver says it can create. Undefined if unknown. */
export function storageLimit({
  maximumVolumeSize,
  capacity,
}: DeepReadonly<CSIStorageCapacity>): number | undefined {
  const limit = maximumVolumeSize ?? capacity;
  return limit === undefined ? undefined : quantityValue(limit);
}
