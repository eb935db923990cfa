/** Validates a PriorityClass. Source: pkg/apis/scheduling/validation, pkg/apis/scheduling/v1/helpers.go. */

import type { DeepReadonly } from '../../api/object.ts';
import type { PriorityClass } from '../../api/types/scheduling-v1.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { systemPriorityClasses } from '../resources/policy/system-priority-classes.ts';
import { requireOneOf, type Validate, type ValidateUpdate } from './checks.ts';
import { validateMetadata } from './metadata.ts';

const USER_VALUE_MAX = 1_000_000_000;

export const validate: Validate<PriorityClass> = (object) => {
  const { metadata, value, preemptionPolicy } = object;
  const errors = validateMetadata(metadata);
  if (metadata.name?.startsWith('system-')) {
    const why = systemClassError(object);
    if (why) {
      errors.forbidden(
        'metadata.name',
        `priority class names with 'system-' prefix are reserved for system use only. error: ${why}`,
      );
    }
  } else if (value > USER_VALUE_MAX) {
    errors.forbidden('value', `maximum allowed value of a user defined priority is ${USER_VALUE_MAX}`);
  }
  requireOneOf('preemptionPolicy', preemptionPolicy, ['PreemptLowerPriority', 'Never'], errors);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<PriorityClass> = (object, old) => {
  const errors = new ErrorList();
  if (object.value !== old.value) errors.forbidden('value', 'may not be changed in an update.');
  errors.immutable('preemptionPolicy', object.preemptionPolicy, old.preemptionPolicy);
  return errors.causes;
};

function systemClassError({
  metadata: { name },
  value,
  globalDefault = false,
}: DeepReadonly<PriorityClass>): string | undefined {
  const known = systemPriorityClasses.find(({ metadata }) => metadata.name === name);
  if (!known) return `${name} is not a known system priority class`;
  if (known.value !== value) return `value of ${name} PriorityClass must be ${known.value}`;
  return globalDefault ? `globalDefault of ${name} PriorityClass must be false` : undefined;
}
