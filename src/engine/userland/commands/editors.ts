/** The parts of `sed` and `awk` that one-liners use. Source: POSIX.1-2024, XCU sed and awk. */
import { readOptions } from '../options.ts';
import { forEachOperand, joinLines, linesOf, type Program, readAll } from '../program.ts';
import { evaluateArithmetic } from '../shell/arithmetic.ts';
import { posixToRegexSource } from '../shell/patterns.ts';
import { describeUnsimulated } from '../unsimulated.ts';

interface Edit {
  /** Whether the edit applies to a line. Line numbers start at 1. */
  readonly applies: (line: string, number: number, last: boolean) => boolean;
  readonly command: string;
  readonly change?: (line: string) => string;
}

/** Matches one sed command. It ends at a newline or semicolon, except inside a pattern or a replacement. */
const ONE_EDIT = /(?:\/(?:\\.|[^/\\])*\/|s([^\w\s;\\])(?:(?:\\.|(?!\1)[^\\])*\1){2}|[^;\n])+/g;

/** Matches the in-place flag and its optional backup suffix, as in `-i.bak`. */
const IN_PLACE = /^(?:(-[nEr]*i)|--in-place=?)(.*)$/s;

export const sed: Program = async (process, typed) => {
  const suffix = typed.map((word) => IN_PLACE.exec(word)?.[2]).find(Boolean);
  const args = typed.map((word) => word.replace(IN_PLACE, (_, letters?: string) => letters ?? '-i'));
  const { flags, operands } = readOptions(args, 'nErie:f:');
  const expressions = args.filter((_, at) => args[at - 1] === '-e');
  const script = expressions.length > 1 ? expressions.join('\n') : (flags.get('e') ?? operands[0] ?? '');
  const files = flags.has('e') ? operands : operands.slice(1);
  const extended = flags.has('E') || flags.has('r');
  // Parse the script again for each file, because line ranges such as `2,/end/` are stateful.
  const edits = (): Edit[] =>
    (script.match(ONE_EDIT) ?? [])
      .filter((text) => text.trim())
      .map((text) => parseEdit(text.trim(), extended));
  const unknown = edits().find(({ command }) => !'spdq'.includes(command));
  if (unknown)
    return process.fail(`sed: ${describeUnsimulated(`The command ${unknown.command}`)} Use s, p, d or q.`);
  if (!flags.has('i')) {
    const { text, status } = await readAll(process, files);
    return process.finish(applyEdits(text, edits(), flags.has('n')), status);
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
    for (const { applies, command, change } of edits) {
      if (current === undefined || quits || !applies(current, index + 1, index === lines.length - 1))
        continue;
      if (command === 's') current = change?.(current);
      else if (command === 'p') output.push(current);
      else if (command === 'd') current = undefined;
      else quits = true;
    }
    if (current !== undefined && !isQuiet) output.push(current);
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
    const pattern = new RegExp(posixToRegexSource(address.slice(1, -1), extended));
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
  const command = rest[0] ?? '';
  if (command !== 's') return { applies, command };
  const mark = rest[1] ?? '/';
  const [, search = '', replacement = '', options = ''] = rest.split(new RegExp(`(?<!\\\\)\\${mark}`));
  const expression = new RegExp(
    posixToRegexSource(search, extended),
    `${options.includes('g') ? 'g' : ''}${/i/i.test(options) ? 'i' : ''}`,
  );
  const by = replacement
    .replaceAll(/\\?\$/g, '$$$$')
    .replaceAll(/&|\\(.)/gs, (_, char: string | undefined) => {
      if (char === undefined || char === '0') return '$&';
      return /\d/.test(char) ? `$0${char}` : ({ n: '\n', t: '\t' }[char] ?? char);
    });
  return { applies, command, change: (line) => line.replace(expression, by) };
}

/**
 * A minimal `awk` that only runs `print` rules, such as `awk -F: '/pattern/ {print $1, $NF}'`, including
 * BEGIN and END.
 */
export const awk: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'F:v:');
  const [script = '', ...files] = operands;
  const rules = [...script.matchAll(/(BEGIN|END|\/(?:\\.|[^/])*\/|[^{}]*?)\s*\{([^}]*)\}/g)].map(
    ([, when = '', action = '']) => ({ when: when.trim(), action }),
  );
  if (rules.length === 0)
    return process.fail("awk: this page's awk only runs rules such as '/pattern/ {print $1}'", 2);
  const { text, status } = await readAll(process, files);
  const separator = flags.get('F');
  let output = '';
  const run = (action: string, line: string, number: number): void => {
    const fields = separator ? line.split(separator) : line.trim().split(/\s+/);
    const value = (word: string): string => {
      if (word.startsWith('"')) return word.slice(1, -1).replaceAll('\\n', '\n').replaceAll('\\t', '\t');
      if (word === '$0') return line;
      if (word === 'NR') return String(number);
      if (word === 'NF') return String(fields.length);
      const index = word === '$NF' ? fields.length : Number(/^\$(\d+)$/.exec(word)?.[1] ?? Number.NaN);
      return Number.isNaN(index) ? word : (fields[index - 1] ?? '');
    };
    for (const statement of action.split(';')) {
      const [, what] = /^\s*print\b\s*(.*)$/s.exec(statement) ?? [];
      if (what === undefined) continue;
      const parts = what.trim() ? what.split(/,(?=(?:[^"]*"[^"]*")*[^"]*$)/) : ['$0'];
      output += `${parts.map((part) => (part.match(/"[^"]*"|\S+/g) ?? []).map(value).join('')).join(' ')}\n`;
    }
  };
  const matches = (when: string, line: string, number: number): boolean => {
    if (when === '') return true;
    if (when.startsWith('/')) return new RegExp(when.slice(1, -1)).test(line);
    const fields = separator ? line.split(separator) : line.trim().split(/\s+/);
    const known = when.replaceAll(/\$(\d+)/g, (_, field: string) =>
      String(Number(fields[Number(field) - 1]) || 0),
    );
    return (
      evaluateArithmetic(known, { get: (name) => (name === 'NR' ? String(number) : '0'), set: () => {} }) !==
      0
    );
  };
  for (const { when, action } of rules) if (when === 'BEGIN') run(action, '', 0);
  const lines = linesOf(text);
  for (const [index, line] of lines.entries())
    for (const { when, action } of rules)
      if (when !== 'BEGIN' && when !== 'END' && matches(when, line, index + 1)) run(action, line, index + 1);
  for (const { when, action } of rules) if (when === 'END') run(action, lines.at(-1) ?? '', lines.length);
  return process.finish(output, status);
};
