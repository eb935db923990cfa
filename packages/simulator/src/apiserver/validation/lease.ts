/** Validates a Lease. Source: pkg/apis/coordination/validation/validation.go `ValidateLeaseSpec`. */

import type { DeepReadonly } from '../../api/object.ts';
import type { ReasonCause } from '../../api/status.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import type { Lease } from '../resources/small-tables.ts';
import type { Validate } from './checks.ts';
import { validateLenientMetadata } from './metadata.ts';

export const validate: Validate<Lease> = (lease) =>
  validateSpec(lease, validateLenientMetadata(lease.metadata));

export const validateUpdate: Validate<Lease> = (lease) => validateSpec(lease, new ErrorList());

function validateSpec({ spec = {} }: DeepReadonly<Lease>, errors: ErrorList): readonly ReasonCause[] {
  const { leaseDurationSeconds: duration, leaseTransitions } = spec;
  if (duration !== undefined && duration <= 0)
    errors.invalid('spec.leaseDurationSeconds', duration, 'must be greater than 0');
  errors.notNegative('spec.leaseTransitions', leaseTransitions);
  return errors.causes;
}
