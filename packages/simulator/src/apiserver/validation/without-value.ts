import type { ErrorList } from '../../api/validation/field-errors.ts';

/** Adds an Invalid error that doesn't show the value. Source: apimachinery pkg/util/validation/field `OmitValueType`. */
export function invalidWithoutValue(errors: ErrorList, field: string, why: string): void {
  errors.causes.push({ reason: 'FieldValueInvalid', message: `Invalid value: ${why}`, field });
}
