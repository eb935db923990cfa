/** Adds statements and `Cluster` options to a reader's program, so that removing them restores its exact text. */

import { type CodeSearch, searchCode } from '../../../explain/code/search-code.ts';
import { splitStatements } from '../../../explain/code/statements.ts';
import { namesFile } from '../../../runtime/card-text.ts';
import { AmbiguousSettingError, replaceRange } from '../../pictures/close-ups/places/place.ts';

const CLUSTER = 'cluster = new Cluster(';

const noPlace = (): Error =>
  new AmbiguousSettingError('needs one “const cluster = new Cluster({ … })” in your program');
const inTheWay = (name = ''): Error =>
  new AmbiguousSettingError(`can’t be switched, because your program has its own code for “${name}”`);

const isLineEnd = (program: string, at: number): boolean => /^(?:\r?\n|$)/.test(program.slice(at));

const insert = (program: string, at: number, piece: string, indent = ''): string =>
  replaceRange(program, [at, at], (isLineEnd(program, at) ? `\n${indent}` : ' ') + piece);

/** Returns the index of the token after `new Cluster(`. */
function findOptions(code: CodeSearch): number {
  const [match, another] = code
    .matches(CLUSTER)
    .filter(({ isCode, first }) => isCode && code.parents[first] === -1);
  if (!match || another) throw noPlace();
  return match.last + 1;
}

/** Follows a path of keys into the options. Returns the token of the last value found, and the missing keys. */
function followPath(
  code: CodeSearch,
  path: readonly string[],
): { value: number; missing: readonly string[] } {
  let value = findOptions(code);
  if (code.textAt(value) === ')') return { value, missing: path };
  for (const [depth, name] of path.entries()) {
    const findKey = (key: string): number =>
      code.tokens.findIndex(
        ({ text }, at) =>
          code.parents[at] === value &&
          /^[{,]$/.test(code.textAt(at - 1) ?? '') &&
          text.replace(/['"]/g, '') === key,
      );
    // A variable or a spread (`...`) could hold any option.
    if (code.textAt(value) !== '{' || findKey('.') >= 0)
      throw depth === 0 ? noPlace() : inTheWay(path[depth - 1]);
    const key = findKey(name);
    if (key < 0) return { value, missing: path.slice(depth) };
    value = code.textAt(key + 1) === ':' ? key + 2 : key;
  }
  return { value, missing: [] };
}

export const hasOption = (program: string, path: readonly string[]): boolean =>
  followPath(searchCode(program), path).missing.length === 0;

/** Returns the name of the variable that's passed as an option, if the option's value is just a variable. */
export function variableInOption(program: string, path: readonly string[]): string | undefined {
  const code = searchCode(program);
  const { value, missing } = followPath(code, path);
  const isVariable = code.tokens[value]?.kind === 'word' && /^[,}]$/.test(code.textAt(value + 1) ?? '');
  return missing.length === 0 && isVariable ? code.textAt(value) : undefined;
}

const formatOption = ([key, ...rest]: readonly string[], value: string): string =>
  `${key}: ${rest.length > 0 ? `{ ${formatOption(rest, value)} }` : value}`;

/** Adds an option. Throws an `AmbiguousSettingError` if the program may already set it. */
export function addOption(program: string, path: readonly string[], source: string): string {
  const code = searchCode(program);
  const { value, missing } = followPath(code, path);
  const [from, to] = code.rangeOf(value, value);
  if (missing.length === 0) throw inTheWay(path.at(-1));
  const option = `${formatOption(missing, source)},`;
  return code.textAt(value) === ')'
    ? replaceRange(program, [from, from], `{\n  ${option}\n}`)
    : insert(program, to, option, '  '.repeat(path.length - missing.length + 1));
}

export const removeOption = (program: string, path: readonly string[], source: string): string =>
  path
    .reduce((text, _, depth) => removeCode(text, formatOption(path.slice(depth), source)), program)
    .replace('new Cluster({\n})', 'new Cluster()');

export function addStatement(
  program: string,
  position: 'imports' | 'before cluster' | 'after cluster' | 'end',
  statement: string,
): string {
  findOptions(searchCode(program));
  const all = splitStatements(program.trimEnd());
  const cluster = all.findIndex(({ text }) => searchCode(text).matches(CLUSTER).length > 0);
  const count = {
    imports: all.slice(0, cluster).findLastIndex(({ isImport }) => isImport) + 1,
    'before cluster': cluster,
    'after cluster': cluster + 1,
    end: all.length,
  }[position];
  const end = all.slice(0, count).reduce((sum, { text }) => sum + text.length, 0);
  // Go to the end of the line, or of the blank lines above the cluster.
  const gap = position === 'before cluster' ? /^(?:[ \t]|\r?\n)*(?<!\r)(?=\r?\n)/ : /^[ \t]*(?=\r?\n|$)/;
  return insert(program, end + (gap.exec(program.slice(end))?.[0].length ?? 0), statement);
}

/** Removes the last occurrence of a whole statement or option, however it has been formatted. */
export function removeCode(program: string, piece: string): string {
  const code = searchCode(program);
  const endOf = (last: number): number => (/^[;,]$/.test(code.textAt(last + 1) ?? '') ? last + 1 : last);
  const match = code
    .matches(piece)
    .findLast(
      ({ isCode, first, last }) => isCode && code.endsStatement(first - 1) && code.endsStatement(endOf(last)),
    );
  if (!match) return program;
  const [from, to] = code.rangeOf(match.first, endOf(match.last));
  const gap = isLineEnd(program, to) ? /(?:\r?\n)?[ \t]*$/ : / ?$/;
  return program.slice(0, from).replace(gap, '') + program.slice(to);
}

/** Throws an `AmbiguousSettingError` if the program has one of these variables or file names. */
export function assertUnused(program: string, names: readonly string[]): void {
  const code = searchCode(program);
  const used = names.find((name) =>
    code.tokens.some(({ text }, at) =>
      name.includes('.') ? namesFile(text, name) : text === name && code.textAt(at + 1) !== ':',
    ),
  );
  if (used) throw inTheWay(used);
}
