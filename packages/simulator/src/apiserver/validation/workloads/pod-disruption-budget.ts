/** Validates a PodDisruptionBudget. Source: pkg/apis/policy/validation. */

import type { DeepReadonly } from '../../../api/object.ts';
import type { PodDisruptionBudget } from '../../../api/types/policy-v1.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import type { Validate } from '../checks.ts';
import { validateSelector } from '../pods/affinity.ts';
import { validateAtMost100Percent, validateIntOrPercent } from '../shares.ts';

export const validate: Validate<PodDisruptionBudget> = ({ spec = {} }) => {
  const errors = new ErrorList();
  const { minAvailable, maxUnavailable, selector, unhealthyPodEvictionPolicy } = spec;
  if (minAvailable !== undefined && maxUnavailable !== undefined)
    errors.invalid('spec', toGoSpec(spec), 'minAvailable and maxUnavailable cannot be both set');
  for (const [name, value] of Object.entries({ minAvailable, maxUnavailable })) {
    validateIntOrPercent(`spec.${name}`, value ?? 0, errors);
    validateAtMost100Percent(`spec.${name}`, value ?? 0, errors);
  }
  validateSelector(selector, 'spec.selector', errors);
  errors.oneOf('spec.unhealthyPodEvictionPolicy', unhealthyPodEvictionPolicy, [
    'AlwaysAllow',
    'IfHealthyBudget',
  ]);
  return errors.causes;
};

export { validate as validateUpdate };

/** Formats a spec for an error message, which uses the field names of the Go struct. */
const toGoSpec = (spec: DeepReadonly<PodDisruptionBudget>['spec'] = {}): object => ({
  MinAvailable: spec.minAvailable ?? null,
  Selector: spec.selector ?? null,
  MaxUnavailable: spec.maxUnavailable ?? null,
  UnhealthyPodEvictionPolicy: spec.unhealthyPodEvictionPolicy ?? null,
});
