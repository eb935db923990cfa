/** grep. Source: POSIX.1-2024, GNU grep 3.11. */
import { errnoOf } from '../../linux/errno.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { type ParsedOptions, readOptions } from '../options.ts';
import { joinLines, linesOf, type Program, readAll } from '../program.ts';
import { posixToRegexSource } from '../shell/patterns.ts';

interface Search {
  readonly process: LinuxProcess;
  readonly flags: ParsedOptions['flags'];
  readonly expression: RegExp;
}

export const grep: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'ivncqEFlowhHrRe:A:B:C:m:');
  const patternFlag = flags.get('e');
  const [first = '', ...rest] = operands;
  const pattern = patternFlag ?? first;
  const named = patternFlag === undefined ? rest : operands;
  const source = flags.has('F')
    ? pattern.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')
    : posixToRegexSource(pattern, flags.has('E') || process.name === 'egrep');
  const expression = new RegExp(flags.has('w') ? `\\b(?:${source})\\b` : source, flags.has('i') ? 'i' : '');
  const descends = flags.has('r') || flags.has('R');
  const files = descends
    ? (named.length > 0 ? named : ['.']).flatMap((name) => filesBelow(process, name))
    : named;
  const showsNames = flags.has('H') || (!flags.has('h') && (files.length > 1 || files[0] !== named[0]));

  let [matchCount, hasFailed] = [0, false];
  for (const file of descends || files.length > 0 ? files : [undefined]) {
    const name = file ?? '(standard input)';
    const count = await searchIn({ process, flags, expression }, file, showsNames ? name : undefined);
    hasFailed ||= count === undefined;
    matchCount += count ?? 0;
    if (flags.has('c') && count !== undefined)
      await process.print(`${showsNames ? `${name}:` : ''}${count}\n`);
    if (flags.has('l') && count) await process.print(`${name}\n`);
  }
  return hasFailed ? 2 : matchCount > 0 ? 0 : 1;
};

export { grep as egrep };

/**
 * Lists the regular files in a folder, recursively. If `name` isn't a readable folder, returns just `name`.
 */
function filesBelow(process: LinuxProcess, name: string): string[] {
  const { files, user } = process;
  const path = process.path(name);
  if (errnoOf(() => files.list(path, user)) || files.find(path).node.kind !== 'directory') return [name];
  return files.list(path, user).flatMap(([entry, { kind }]) => {
    const inner = `${name.replace(/\/$/, '')}/${entry}`;
    return kind === 'directory' ? filesBelow(process, inner) : kind === 'file' ? inner : [];
  });
}

/** Prints what matches in a file, or in standard input. Returns how many lines match, or undefined if it can't be read. */
async function searchIn(
  { process, flags, expression }: Search,
  file: string | undefined,
  label: string | undefined,
): Promise<number | undefined> {
  const matches = (line: string): boolean => expression.test(line) !== flags.has('v');
  const isSilent = flags.has('q') || flags.has('c') || flags.has('l');
  const everyMatch = new RegExp(expression, `${expression.flags}g`);
  const formatLine = (line: string, index: number): string[] => {
    const mark = matches(line) ? ':' : '-';
    const texts = flags.has('o') ? (line.match(everyMatch) ?? []).filter(Boolean) : [line];
    return texts.map(
      (text) => `${label ? label + mark : ''}${flags.has('n') ? `${index + 1}${mark}` : ''}${text}`,
    );
  };
  const around = Number(flags.get('C') ?? 0);
  const [before, after] = [Number(flags.get('B') ?? around), Number(flags.get('A') ?? around)];
  if (file === undefined && before + after === 0) {
    // Print each match as it arrives, so that `tail -f log | grep error` works.
    let [index, count] = [-1, 0];
    for await (const line of process.lines()) {
      index++;
      if (!matches(line)) continue;
      count++;
      if (flags.has('q')) break;
      if (!isSilent) await process.print(joinLines(formatLine(line, index)));
    }
    return count;
  }
  const { text, status } = await readAll(process, file === undefined ? [] : [file]);
  const lines = linesOf(text);
  const hits = new Set(lines.flatMap((line, index) => (matches(line) ? index : [])));
  const isNear = (index: number): boolean =>
    hits.has(index) ||
    (before + after > 0 && [...hits].some((hit) => index >= hit - before && index <= hit + after));
  if (!isSilent)
    await process.print(
      joinLines(lines.flatMap((line, index) => (isNear(index) ? formatLine(line, index) : []))),
    );
  return status ? undefined : hits.size;
}
