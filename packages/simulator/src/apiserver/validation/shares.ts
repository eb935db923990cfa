/** Validates a number or a percentage of Pods, such as `1` or `25%`. Source: pkg/apis/apps/validation. */

import type { DeepReadonly, IntOrString } from '../../api/object.ts';
import type { DeploymentStrategy } from '../../api/types/apps-v1.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';

const isPercent = (value: IntOrString): value is string =>
  typeof value === 'string' && /^[0-9]+%$/.test(value);

const numericValue = (value: IntOrString): number => Number.parseInt(String(value), 10) || 0;

export const isZeroIntOrPercent = (value: IntOrString): boolean => numericValue(value) === 0;

/** Checks that a value is a non-negative number or a percentage. Source: `ValidatePositiveIntOrPercent`. */
export function validateIntOrPercent(field: string, value: IntOrString, errors: ErrorList): void {
  if (typeof value === 'number') return errors.notNegative(field, value);
  if (isPercent(value)) return;
  const sentence =
    "a valid percent string must be a numeric string followed by an ending '%' " +
    "(e.g. '1%',  or '93%', regex used for validation is '[0-9]+%')";
  errors.invalid(field, value, sentence);
}

/** Rejects a percentage above 100%. Source: `IsNotMoreThan100Percent`. */
export function validateAtMost100Percent(field: string, value: IntOrString, errors: ErrorList): void {
  if (isPercent(value) && numericValue(value) > 100)
    errors.invalid(field, value, 'must not be greater than 100%');
}

/** The update strategy of a Deployment or a DaemonSet. */
export type RolloutStrategy = DeepReadonly<DeploymentStrategy>;

/** Formats a strategy for an error message, which uses the field names of the Go struct. */
export function toGoStrategy({ type = '', rollingUpdate }: RolloutStrategy = {}): object {
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate ?? {};
  const shares = { MaxUnavailable: maxUnavailable, MaxSurge: maxSurge };
  return { Type: type, RollingUpdate: rollingUpdate ? shares : null };
}
