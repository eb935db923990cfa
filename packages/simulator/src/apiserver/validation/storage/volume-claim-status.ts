/**
 * Validates an update of a PersistentVolumeClaim's status.
 * Source: pkg/apis/core/validation `ValidatePersistentVolumeClaimStatusUpdate`.
 */
import type { PersistentVolumeClaim } from '../../../api/generated/core-v1.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { qualifiedNameErrors } from '../../../api/validation/names.ts';
import { isNative } from '../pods/resources.ts';
import { validateNotNegative } from './volume-claims.ts';

const resizeStates = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
];

export function validateClaimStatus({ status }: PersistentVolumeClaim, errors: ErrorList): void {
  const { capacity = {}, allocatedResourceStatuses = {}, allocatedResources = {} } = status ?? {};
  for (const [name, amount] of Object.entries(capacity))
    validateNotNegative(`status.capacity[${name}]`, amount, errors);
  for (const [name, state] of Object.entries(allocatedResourceStatuses)) {
    const field = 'status.allocatedResourceStatuses';
    validateName(name, field, errors);
    // The real server's error shows the resource's name instead of the invalid state.
    if (!resizeStates.includes(state)) errors.notSupported(field, name, resizeStates);
  }
  for (const [name, amount] of Object.entries(allocatedResources))
    if (validateName(name, 'status.allocatedResources', errors))
      validateNotNegative(`status.allocatedResources[${name}]`, amount, errors);
}

/** Validates a resource name, such as `storage`, and returns whether it's valid. */
function validateName(name: string, field: string, errors: ErrorList): boolean {
  const before = errors.causes.length;
  errors.allInvalid(field, name, qualifiedNameErrors(name));
  if (errors.causes.length === before && isNative(name)) errors.oneOf(field, name, ['storage']);
  return errors.causes.length === before;
}
