/** Strips an app's namespace or a label's prefix, unless the result would be ambiguous among `all`. */
export function shortName(name: string, all: readonly string[]): string {
  const end = (each: string): string => each.slice(each.indexOf('/') + 1);
  return all.some((other) => other !== name && end(other) === end(name)) ? name : end(name);
}
