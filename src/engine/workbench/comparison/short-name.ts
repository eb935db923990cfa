/** An app without its namespace, or a label without its prefix, unless one of the others would then be the same. */
export function shortName(name: string, all: readonly string[]): string {
  const end = (each: string): string => each.slice(each.indexOf('/') + 1);
  return all.some((other) => other !== name && end(other) === end(name)) ? name : end(name);
}
