/**
 * Splits a line into at most `count` fields for `read`. The last field gets the rest. `separators` is `$IFS`.
 */
export function splitLine(line: string, count: number, separators: string): string[] {
  const setOf = (characters: string): string => `[${characters.replaceAll(/[\\\]^-]/g, '\\$&')}]`;
  const [blank, other] = [setOf(separators.replace(/\S/g, '')), setOf(separators.replace(/\s/g, ''))];
  const separator = new RegExp(`${blank}*${other}${blank}*|${blank}+`);
  const values: string[] = [];
  let rest = line.replace(new RegExp(`^${blank}+|${blank}+$`, 'g'), '');
  for (let match = separator.exec(rest); match && values.length < count - 1; match = separator.exec(rest)) {
    values.push(rest.slice(0, match.index));
    rest = rest.slice(match.index + match[0].length);
  }
  return rest === '' ? values : [...values, rest];
}
