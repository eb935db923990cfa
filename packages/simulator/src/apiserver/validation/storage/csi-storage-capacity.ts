/** Validates a CSIStorageCapacity. Source: pkg/apis/storage/validation `ValidateCSIStorageCapacity`. */

import type { DeepReadonly } from '../../../api/object.ts';
import type { ReasonCause } from '../../../api/status.ts';
import type { CSIStorageCapacity } from '../../../api/types/storage-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors } from '../../../api/validation/names.ts';
import type { ValidateUpdate } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { validateSelector } from '../pods/affinity.ts';

export function validate({
  metadata,
  nodeTopology,
  storageClassName = '',
  capacity,
}: DeepReadonly<CSIStorageCapacity>): readonly ReasonCause[] {
  const errors = validateMetadata(metadata);
  validateSelector(nodeTopology, 'nodeTopology', errors);
  errors.allInvalid('storageClassName', storageClassName, dnsSubdomainErrors(storageClassName));
  if (capacity?.startsWith('-')) errors.invalid('capacity', capacity, 'must be greater than or equal to 0');
  return errors.causes;
}

export const validateUpdate: ValidateUpdate<CSIStorageCapacity> = (object, old) => {
  const errors = new ErrorList();
  for (const field of ['nodeTopology', 'storageClassName'] as const)
    errors.immutable(field, object[field], old[field]);
  return [...validate(object), ...errors.causes];
};
