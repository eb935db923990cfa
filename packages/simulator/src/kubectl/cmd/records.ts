/** Filters plain objects, so that they're printed and sent the way Go would do it. */

export type Json = Readonly<Record<string, unknown>>;
export type StringMap = Readonly<Record<string, string>>;

/** Leaves out the fields that are undefined, false, 0, '' or an empty array, like Go's `omitempty`. */
export function omitEmpty<T extends object>(fields: T) {
  const entries = Object.entries(fields).filter(([, value]) => (Array.isArray(value) ? value.length : value));
  return Object.fromEntries(entries) as { [Key in keyof T]?: Exclude<T[Key], undefined | false> };
}
