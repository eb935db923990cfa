/** The signatures of validation functions, and the checks that many kinds share. */
import type { DeepReadonly } from '../../api/object.ts';
import type { ReasonCause } from '../../api/status.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';

/** Returns the errors of a new object. */
export type Validate<T> = (object: DeepReadonly<T>) => readonly ReasonCause[];

/** Returns the errors of an update. `old` is the stored object. */
export type ValidateUpdate<T> = (object: DeepReadonly<T>, old: DeepReadonly<T>) => readonly ReasonCause[];

/** Returns the warnings about a valid object. `old` is only set for an update. */
export type Warnings<T> = (object: DeepReadonly<T>, old?: DeepReadonly<T>) => readonly string[];

/** Validates one part of an object, and adds to `errors`. `field` is the part's path, such as `spec.ports[0]`. */
export type Check<T> = (value: DeepReadonly<T>, field: string, errors: ErrorList) => void;

/** Visits each item of the list at `field`, with the item's own path, such as `spec.ports[0]`. */
export function eachItem<T>(
  items: readonly T[] | null | undefined,
  field: string,
  visit: (item: T, at: string) => void,
): void {
  for (const [i, item] of (items ?? []).entries()) visit(item, `${field}[${i}]`);
}

/** Checks that a name is set and follows a rule, such as `dnsLabelErrors`. */
export function requireName(
  field: string,
  name: string | undefined,
  rule: (name: string) => readonly string[],
  errors: ErrorList,
): void {
  if (!name) errors.required(field);
  else errors.allInvalid(field, name, rule(name));
}

/** Checks that a value is set and is one of the supported values. */
export function requireOneOf(
  field: string,
  value: string | undefined,
  supported: readonly string[],
  errors: ErrorList,
): void {
  if (!value) errors.required(field);
  else errors.oneOf(field, value, supported);
}

/** Checks that a value isn't in `seen` yet, and adds it. */
export function requireUnique<T>(field: string, value: T, seen: Set<T>, errors: ErrorList): void {
  if (seen.has(value)) errors.duplicate(field, value);
  seen.add(value);
}
