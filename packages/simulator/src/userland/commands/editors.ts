/** The parts of `sed` that one-liners use. Source: POSIX.1-2024, XCU sed. */

import { parentOf } from '../../linux/files.ts';
import { UsageError } from '../options.ts';
import { forEachOperand, isBusybox, joinLines, linesOf, type Program, readAll } from '../program.ts';
import { posixToRegexSource } from '../shell/patterns.ts';
import { readOptions } from '../simulated-flags.ts';
import { describeUnsimulated } from '../unsimulated.ts';

interface Edit {
  /** Whether the edit applies to a line. Line numbers start at 1. */
  readonly applies: (line: string, number: number, last: boolean) => boolean;
  readonly command: string;
  /** Applies an `s` command. With the flag `p`, it also adds a changed line to `output`. */
  readonly change?: (line: string, output: string[]) => string;
}

/** Matches one sed command. It ends at a newline or semicolon, except inside a pattern or a replacement. */
const ONE_EDIT = /(?:\/(?:\\.|[^/\\])*\/|s([^\w\s;\\])(?:(?:\\.|(?!\1)[^\\])*\1){2}|[^;\n])+/g;

export const sed: Program = async (process, args) => {
  const { flags, operands, all } = readOptions('sed', args);
  const script = flags.has('e') ? all('e').join('\n') : (operands[0] ?? '');
  const files = flags.has('e') ? operands : operands.slice(1);
  const [suffix, extended] = [flags.get('i'), flags.has('E')];
  // Parse the script again for each file, because line ranges such as `2,/end/` are stateful.
  const edits = (): Edit[] =>
    (script.match(ONE_EDIT) ?? [])
      .filter((text) => text.trim())
      .map((text) => parseEdit(text.trim(), extended));
  const unknown = edits().find(({ command }) => !/^[spdq]$/.test(command));
  if (unknown)
    return process.fail(`sed: ${describeUnsimulated(`The command ${unknown.command}`)} Use s, p, d or q.`);
  if (!flags.has('i')) {
    const { text, status } = await readAll(process, files);
    return process.finish(applyEdits(text, edits(), flags.has('n')), status);
  }
  if (files.length === 0) throw new UsageError('no input files');
  // sed replaces a file by renaming a new one, which fails for a mounted file such as /etc/resolv.conf.
  const mounted = files.find((name) => process.files.mounts.some(({ path }) => path === process.path(name)));
  if (mounted) {
    const unique = process.sim.random('mktemp').suffix(6);
    const what = isBusybox(process)
      ? `can't move '${mounted}${unique}' to '${mounted}'`
      : `cannot rename ${parentOf(process.path(mounted))}/sed${unique}`;
    return process.fail(`sed: ${what}: Device or resource busy`, isBusybox(process) ? 1 : 4);
  }
  return forEachOperand(process, files, (_, path) => {
    const text = process.files.read(path, process.user);
    if (suffix) process.files.write(path + suffix, process.user, text);
    process.files.write(path, process.user, applyEdits(text, edits(), flags.has('n')));
  });
};

function applyEdits(text: string, edits: readonly Edit[], isQuiet: boolean): string {
  const lines = linesOf(text);
  const output: string[] = [];
  for (const [index, line] of lines.entries()) {
    let current: string | undefined = line;
    let quits = false;
    const printed = output.length;
    for (const { applies, command, change } of edits) {
      if (current === undefined || quits || !applies(current, index + 1, index === lines.length - 1))
        continue;
      if (command === 's') current = change?.(current, output);
      else if (command === 'p') output.push(current);
      else if (command === 'd') current = undefined;
      else quits = true;
    }
    if (current !== undefined && !isQuiet) output.push(current);
    // If the last line has no line break, sed doesn't add one.
    if (index === lines.length - 1 && output.length > printed && !text.endsWith('\n'))
      return output.join('\n');
    if (quits) break;
  }
  return joinLines(output);
}

const ADDRESS = String.raw`\d+|\$|\/(?:\\.|[^/])*\/`;
const COMMAND = new RegExp(String.raw`^(${ADDRESS})?(?:,(${ADDRESS}|\+\d+))?\s*(!?)\s*(.*)$`, 's');

/** Builds the line filter for a sed address, such as `3` or `/re/`, or for a range, such as `3,/re/`. */
function selectorOf(from: string, to: string | undefined, extended: boolean): Edit['applies'] {
  const matcherOf = (address: string): Edit['applies'] => {
    if (!address.startsWith('/'))
      return (_, number, last) => (address === '$' ? last : number === Number(address));
    const pattern = compile(address.slice(1, -1), extended);
    return (line) => pattern.test(line);
  };
  const starts = matcherOf(from);
  if (to === undefined) return starts;
  const ends = matcherOf(to);
  // The range `0,/re/` starts before line 1, so a match on line 1 can end it.
  let startedAt = from === '0' ? 0 : undefined;
  return (line, number, last) => {
    if (startedAt === undefined && !starts(line, number, last)) return false;
    startedAt ??= number;
    const lastNumber = Number(to) + (to.startsWith('+') ? startedAt : 0);
    // The end pattern isn't tested against the line that starts the range.
    if (Number.isNaN(lastNumber) ? number > startedAt && ends(line, number, last) : number >= lastNumber)
      startedAt = undefined;
    return true;
  };
}

function parseEdit(text: string, extended: boolean): Edit {
  const [, from, to, not, rest = ''] = COMMAND.exec(text) ?? [];
  const selects = from === undefined ? () => true : selectorOf(from, to, extended);
  const applies: Edit['applies'] = (...line) => selects(...line) !== (not === '!');
  if (!rest.startsWith('s')) return { applies, command: rest };
  const [, mark, search = '', replacement = '', options = ''] = SUBSTITUTION.exec(rest) ?? [];
  if (!mark) throw new UsageError("unterminated `s' command");
  const other = /[^gpiI\d\s]/.exec(options)?.[0];
  if (other && !'emMw'.includes(other)) throw new UsageError("unknown option to `s'");
  const unsimulated = other ?? replacement.match(/\\./g)?.find((pair) => /[ULEulxdo]/.test(pair));
  if (unsimulated) throw new UsageError(describeUnsimulated(`${unsimulated} in the command s`));
  const unescaped = search.replaceAll(/\\(.)/g, (pair, char) => (char === mark ? mark : pair));
  const expression = compile(unescaped, extended, /i/i.test(options) ? 'gi' : 'g');
  const first = Number(/\d+/.exec(options)?.[0] ?? 1);
  const expand = (match: RegExpExecArray): string =>
    replacement.replaceAll(/&|\\(.)/gs, (_, char = '0') =>
      /\d/.test(char) ? (match[Number(char)] ?? '') : (escapes[char] ?? char),
    );
  const change: Edit['change'] = (line, output) => {
    const endOf = (match: RegExpExecArray | undefined): number =>
      match ? match.index + match[0].length : -1;
    // Unlike JavaScript, sed skips an empty match that directly follows another match.
    const chosen = [...line.matchAll(expression)]
      .filter((match, at, all) => match[0] || match.index !== endOf(all[at - 1]))
      .slice(first - 1, options.includes('g') ? undefined : first);
    let [changed, end] = ['', 0];
    for (const match of chosen)
      [changed, end] = [changed + line.slice(end, match.index) + expand(match), endOf(match)];
    changed += line.slice(end);
    if (chosen.length > 0 && options.includes('p')) output.push(changed);
    return changed;
  };
  return { applies, command: 's', change };
}

/** Splits an `s` command into its delimiter, pattern, replacement and flags. The delimiter can be in `[…]`. */
const SUBSTITUTION = /^s(.)((?:\\.|\[\^?\]?[^\]]*\]|(?!\1)[^\\[])*)\1((?:\\.|(?!\1)[^\\])*)\1(.*)$/s;
const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

function compile(pattern: string, extended: boolean, flags = ''): RegExp {
  if (!pattern) throw new UsageError(describeUnsimulated('An empty pattern'));
  const unescaped = pattern.replaceAll(/\\(.)/g, (pair, char: string) => escapes[char] ?? pair);
  return new RegExp(posixToRegexSource(unescaped, extended), `${flags}s`);
}
