/** grep. Source: POSIX.1-2024, GNU grep 3.11. */
import { errnoOf } from '../../linux/errno.ts';
import { nodeAt } from '../../linux/files.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { type ParsedOptions, UsageError } from '../options.ts';
import { joinLines, linesOf, type Program, readAll } from '../program.ts';
import { escapeRegexSource, posixToRegexSource } from '../shell/patterns.ts';
import { readOptions } from '../simulated-flags.ts';

interface Search {
  readonly process: LinuxProcess;
  readonly flags: ParsedOptions['flags'];
  readonly expressions: readonly RegExp[];
}

export const grep: Program = async (process, args) => {
  const { flags, operands, all } = readOptions('grep', args);
  const patterns = (flags.has('e') ? all('e') : operands.slice(0, 1)).flatMap((text) => text.split('\n'));
  if (patterns.length === 0) return process.fail('Usage: grep [OPTION]... PATTERNS [FILE]...', 2);
  const named = operands.slice(flags.has('e') ? 0 : 1);
  const expressions = patterns.map((pattern) => {
    const source = flags.has('F') ? escapeRegexSource(pattern) : posixToRegexSource(pattern, flags.has('E'));
    return new RegExp(
      flags.has('w') ? `(?<!\\w)(?:${source})(?!\\w)` : source,
      flags.has('i') ? 'gis' : 'gs',
    );
  });
  const descends = flags.has('r') || flags.has('R');
  const below = (name: string): string[] => filesBelow(process, name, flags.has('R'));
  const files = !descends
    ? named
    : named.length > 0
      ? named.flatMap(below)
      : below('.').map((name) => name.slice(2));
  const showsNames = flags.has('H') || (!flags.has('h') && (files.length > 1 || files[0] !== named[0]));

  let [matchCount, hasFailed] = [0, false];
  for (const file of descends || files.length > 0 ? files : ['-']) {
    const name = file === '-' ? '(standard input)' : file;
    const count = await searchIn(
      { process, flags, expressions },
      file,
      showsNames ? name : undefined,
      matchCount > 0,
    );
    hasFailed ||= count === undefined;
    matchCount += count ?? 0;
    if (flags.has('q') && count) return 0;
    if (flags.has('c') && !flags.has('q') && !flags.has('l') && count !== undefined)
      await process.print(`${showsNames ? `${name}:` : ''}${count}\n`);
    if (flags.has('l') && count) await process.print(`${name}\n`);
  }
  return hasFailed ? 2 : matchCount > 0 ? 0 : 1;
};

export const egrep: Program = (process, args) => grep(process, ['-E', ...args]);

/**
 * Lists the regular files in a folder, recursively. If `name` isn't a readable folder, returns just `name`.
 */
function filesBelow(
  process: LinuxProcess,
  name: string,
  followsLinks: boolean,
  parents: readonly string[] = [],
): string[] {
  const { files, user } = process;
  const path = process.path(name);
  if (errnoOf(() => files.list(path, user)) || files.find(path).node.kind !== 'directory') return [name];
  // A link can lead back to a folder above it.
  const real = files.find(path).path;
  if (parents.includes(real)) return [];
  return files.list(path, user).flatMap(([entry, node]) => {
    const inner = `${name.replace(/\/$/, '')}/${entry}`;
    const { kind } = (followsLinks && nodeAt(files.root, process.path(inner))) || node;
    if (kind === 'directory') return filesBelow(process, inner, followsLinks, [...parents, real]);
    return kind === 'file' ? inner : [];
  });
}

/** Returns the parts of a line that `-o` prints. If several patterns match at one place, the longest match wins. */
function findMatches(line: string, expressions: readonly RegExp[]): string[] {
  let end = 0;
  return expressions
    .flatMap((expression) => [...line.matchAll(expression)])
    .sort((a, b) => a.index - b.index || b[0].length - a[0].length)
    .flatMap(({ 0: text, index }) => {
      if (!text || index < end) return [];
      end = index + text.length;
      return text;
    });
}

/** Prints what matches in a file, or in standard input. Returns how many lines match, or undefined if it can't be read. */
async function searchIn(
  { process, flags, expressions }: Search,
  file: string,
  label: string | undefined,
  followsMatches: boolean,
): Promise<number | undefined> {
  const matches = (line: string): boolean =>
    expressions.some((each) => line.search(each) >= 0) !== flags.has('v');
  const isSilent = flags.has('q') || flags.has('c') || flags.has('l');
  const formatLine = (line: string, index: number): string[] => {
    const mark = matches(line) ? ':' : '-';
    const texts = flags.has('o') ? findMatches(line, expressions) : [line];
    return texts.map(
      (text) => `${label ? label + mark : ''}${flags.has('n') ? `${index + 1}${mark}` : ''}${text}`,
    );
  };
  const around = Number(flags.get('C') ?? 0);
  const [before, after] = [Number(flags.get('B') ?? around), Number(flags.get('A') ?? around)];
  if (!(before >= 0 && after >= 0)) throw new UsageError('invalid context length argument');
  const hasContext = [...'ABC'].some((name) => flags.has(name));
  const content = file === '-' ? undefined : await readAll(process, [file]);
  if (content?.status) return undefined;
  let [index, count, lastMatch, lastPrinted] = [-1, 0, Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY];
  const held: string[] = [];
  // Print each match as it arrives, so that `tail -f log | grep error` works.
  for await (const line of content ? linesOf(content.text) : process.lines()) {
    index++;
    if (matches(line)) [count, lastMatch] = [count + 1, index];
    if (count > 0 && flags.has('q')) break;
    if (isSilent) continue;
    if (held.push(line) > before + 1) held.shift();
    if (index > lastMatch + after) continue;
    const first = index + 1 - held.length;
    const isApart = hasContext && first > lastPrinted + 1 && (count > 1 || followsMatches);
    const lines = held.splice(0).flatMap((each, at) => formatLine(each, first + at));
    await process.print(joinLines(isApart ? ['--', ...lines] : lines));
    lastPrinted = index;
  }
  return count;
}
