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
 * but such a list item is one change, as in `spec.containers[1]`. So is a new order, as in `spec.containers`.
 */
export function diffFields(before: unknown, after: unknown, path = ''): FieldChange[] {
  if (before === after || IGNORED_PATHS.includes(path)) return [];
  const change = { path, value: after, was: before };
  const sides = [before, after].filter((side) => side !== undefined);
  if (sides.every((side) => Array.isArray(side) && side.every(isRecord)) && sides.flat().length > 0) {
    const [was = [], value = []] = [before, after] as (object[] | undefined)[];
    const aligned = alignItems(was, value);
    const kept = aligned.slice(0, value.length).filter(Boolean);
    const isReordered = was.filter((item) => kept.includes(item)).some((item, at) => item !== kept[at]);
    const changes = aligned.flatMap((item, at) => diffFields(item, value[at], `${path}[${at}]`));
    return isReordered ? [change, ...changes] : changes;
  }
  const [old, now] = [new Map(Object.entries(before ?? {})), new Map(Object.entries(after ?? {}))];
  const keys = [...new Set([...now.keys(), ...old.keys()])];
  if (!sides.every(isRecord) || keys.length === 0 || (sides.length === 1 && path.endsWith(']')))
    return JSON.stringify(before) === JSON.stringify(after) ? [] : [change];
  return keys.flatMap((key) => diffFields(old.get(key), now.get(key), path ? `${path}.${key}` : key));
}

/**
 * Moves each old item to the index of its counterpart in the new list, and removed ones behind that list's end.
 * Containers match by name, and renamed ones by image. Items without those fields match in their order.
 */
export function alignItems<Item>(old: readonly Item[], now: readonly Item[]): (Item | undefined)[] {
  const left = [...old];
  const aligned = now.map((): Item | undefined => undefined);
  for (const identify of [
    JSON.stringify,
    (item: Item) => Object(item).name,
    (item: Item) => Object(item).image,
  ])
    for (const [at, item] of now.entries()) {
      const match = left.findIndex((each) => identify(each) === identify(item));
      if (match >= 0) aligned[at] ??= left.splice(match, 1)[0];
    }
  return [...aligned, ...left];
}

/** Leaves out the start of a path, unless a Pod and its container could both have that field. */
export const shortenPath = (path: string): string =>
  path.replace(
    /^(metadata\.(labels\.)?|status\.|spec\.containers\[0]\.(?!name$)|spec\.(?!securityContext|resources))/,
    '',
  );

/** Formats a value in YAML's flow style, as in `{key: gpu, operator: Exists}`. */
export const formatFlow = (value: unknown): string =>
  typeof value === 'string' && value
    ? value
    : JSON.stringify(value).replace(/"((?:[^"\\]|\\.)*)"|[,:]/g, (all, text?: string) => {
        if (text === undefined) return `${all} `;
        return /^(?!(true|false|null)$)[a-z][\w./-]*$/i.test(text) ? text : all;
      });

export const isRecord = (value: unknown): value is object => Object(value) === value && !Array.isArray(value);
