/** Validates a StorageClass. Source: pkg/apis/storage/validation `ValidateStorageClass`. */

import { type DeepReadonly, deepEqual } from '../../../api/object.ts';
import type { ReasonCause } from '../../../api/status.ts';
import type { StorageClass } from '../../../api/types/storage-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { qualifiedNameErrors } from '../../../api/validation/names.ts';
import { eachItem, type ValidateUpdate } from '../checks.ts';
import { validateMetadata } from '../metadata.ts';

export function validate({
  metadata,
  provisioner,
  reclaimPolicy,
  volumeBindingMode,
  allowedTopologies = [],
}: DeepReadonly<StorageClass>): readonly ReasonCause[] {
  const errors = validateMetadata(metadata);
  if (!provisioner) errors.required('provisioner');
  else {
    const lower = provisioner.toLowerCase();
    errors.allInvalid('provisioner', lower, qualifiedNameErrors(lower));
  }
  if (reclaimPolicy) errors.oneOf('reclaimPolicy', reclaimPolicy, ['Delete', 'Retain']);
  errors.oneOf('volumeBindingMode', volumeBindingMode, ['Immediate', 'WaitForFirstConsumer']);
  validateTopologies(allowedTopologies, errors);
  return errors.causes;
}

type Topologies = NonNullable<DeepReadonly<StorageClass>['allowedTopologies']>;

/** Validates `allowedTopologies`, and rejects duplicate terms. Source: `validateAllowedTopologies`. */
function validateTopologies(terms: Topologies, errors: ErrorList): void {
  // Like the real server, start with one empty entry per term, so an empty term is reported as a duplicate.
  const seen: unknown[] = terms.map(() => ({}));
  eachItem(terms, 'allowedTopologies', ({ matchLabelExpressions = [] }, at) => {
    const field = `${at}.matchLabelExpressions`;
    const byKey: Record<string, Record<string, true>> = {};
    eachItem(matchLabelExpressions, field, ({ key = '', values = [] }, at) => {
      if (values.length === 0) errors.required(`${at}.values`);
      values.forEach((value, k) => {
        if (values.indexOf(value) < k) errors.duplicate(`${at}.values[${k}]`, value);
      });
      errors.allInvalid(`${at}.key`, key, qualifiedNameErrors(key));
      if (Object.hasOwn(byKey, key)) errors.duplicate(`${at}.key`, key);
      byKey[key] = Object.fromEntries(values.map((value) => [value, true]));
    });
    for (const other of seen) if (deepEqual(other, byKey)) errors.duplicate(field, '');
    seen.push(byKey);
  });
}

export const validateUpdate: ValidateUpdate<StorageClass> = (object, old) => {
  const errors = new ErrorList();
  for (const field of ['parameters', 'provisioner', 'reclaimPolicy', 'volumeBindingMode'] as const)
    errors.immutable(field, object[field], old[field]);
  return [...validate(object), ...errors.causes];
};
