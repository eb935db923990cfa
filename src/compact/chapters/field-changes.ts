/** Compares two versions of an object, field by field. */

/** `value` or `was` is undefined where the field is missing. */
export interface FieldChange {
  /** Such as `metadata.labels.team` or `spec.containers[0].image`. */
  path: string;
  value: unknown;
  was: unknown;
}

/** The API server assigns these, so they differ without anyone having asked for it. */
const IGNORED_PATHS = ['metadata.uid', 'metadata.resourceVersion'];

/**
 * Lists the fields in which two JSON objects differ. An object that only one side has is listed field by field,
 * but such an array element is one change, as in `spec.containers[1]`.
 */
export function diffFields(before: unknown, after: unknown): FieldChange[] {
  return diffAt('', before, after).filter(({ path }) => !IGNORED_PATHS.includes(path));
}

function diffAt(path: string, was: unknown, value: unknown): FieldChange[] {
  if (was === value) return [];
  const sides = [was, value].filter((side) => side !== undefined);
  const isList = sides.every(Array.isArray);
  const canDescend = (isList || sides.every(isRecord)) && (sides.length === 2 || !path.endsWith(']'));
  if (!canDescend) return [{ path, value, was }];
  const [old, now] = [new Map(Object.entries(was ?? {})), new Map(Object.entries(value ?? {}))];
  return [...new Set([...now.keys(), ...old.keys()])].flatMap((key) =>
    diffAt(isList ? `${path}[${key}]` : path ? `${path}.${key}` : key, old.get(key), now.get(key)),
  );
}

export const isRecord = (value: unknown): value is object => Object(value) === value && !Array.isArray(value);
