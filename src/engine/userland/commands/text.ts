/** Programs that filter and transform text. Source: POSIX.1-2024, busybox 1.37. */

import { base64 as toBase64 } from '../../api/encoding/base64.ts';
import { fromBase64, textOrBytes } from '../../api/encoding/base64-text.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { ZEROS } from '../../linux/files.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { chunksOf } from '../../linux/streams.ts';
import { readOptions } from '../options.ts';
import { forEachOperand, isBusybox, joinLines, linesOf, type Program, readAll } from '../program.ts';
import { classSource } from '../shell/patterns.ts';
import { copy, parseByteSize } from './bytes.ts';

/**
 * Creates a program that reads all of its input, and then prints what `body` returns. `letters` lists its
 * flags, as for getopt.
 */
const createFilter =
  (letters: string, body: (lines: string[], flags: ReadonlyMap<string, string>) => string): Program =>
  async (process, args) => {
    const { flags, operands } = readOptions(args, letters);
    const { text, status } = await readAll(process, operands);
    return process.finish(body(linesOf(text), flags), status);
  };

const numbered = (lines: readonly string[]): string =>
  joinLines(lines.map((line, index) => `${String(index + 1).padStart(6)}\t${line}`));

export const cat: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'nbeAETtuv');
  if (operands.length === 0 || operands[0] === '/dev/zero') {
    const input = operands[0] ? process.files.open(operands[0], process.user) : process.input;
    await copy(process, input, process.output);
    return 0;
  }
  const { text, status } = await readAll(process, operands);
  return process.finish(flags.has('n') ? numbered(linesOf(text)) : text, status);
};

/** Expands the shorthand `-5` to `-n 5`. */
const withCount = (args: readonly string[]): string[] =>
  args.flatMap((argument) => (/^-\d+$/.test(argument) ? ['-n', argument.slice(1)] : [argument]));

export const head: Program = async (process, args) => {
  const { flags, operands } = readOptions(withCount(args), 'n:c:qv');
  const count = Number(flags.get('n') ?? 10);
  const bytes = flags.get('c');
  if (bytes !== undefined)
    return forEachOperand(
      process,
      operands.length > 0 ? operands : ['-'],
      async (operand, path) => {
        const input = operand === '-' ? process.input : process.files.open(path, process.user);
        await copy(process, input, process.output, parseByteSize(bytes));
      },
      (operand, { code, message }) => {
        if (code !== 'ENOSPC') return `${operand}: ${message}`;
        return isBusybox(process)
          ? 'standard output: I/O error'
          : `error writing 'standard output': ${message}`;
      },
    );
  if (operands.length > 0) {
    const { text, status } = await readAll(process, operands);
    return process.finish(joinLines(linesOf(text).slice(0, count)), status);
  }
  for (let at = 0; at < count; at++) {
    const line = await process.input.line(process.wait);
    if (line === undefined) break;
    await process.print(`${line}\n`);
  }
  return 0;
};

export const tail: Program = async (process, args) => {
  const { flags, operands } = readOptions(withCount(args), 'n:c:fFqv');
  const [operand] = operands;
  // /dev/zero is one endless line, so tail buffers it until it runs out of memory.
  if (operand === '/dev/zero') {
    for (;;) {
      await process.sleep('40ms');
      process.allocate(64 * 1_048_576);
    }
  }
  if (flags.has('F') && operand !== undefined) {
    const path = process.path(operand);
    if (!process.files.exists(path))
      await process.printError(`tail: can't open '${operand}': No such file or directory`);
    while (!process.files.exists(path)) await process.sleep('1s');
  }
  const { text, status } = await readAll(process, operands, true);
  const lines = lastLines(linesOf(text), flags.get('n') ?? '10');
  await process.print(flags.has('c') ? text.slice(-Number(flags.get('c'))) : joinLines(lines));
  if (status === 0 && (flags.has('f') || flags.has('F')) && operand !== undefined)
    return follow(process, operand, text.length);
  return status;
};

/**
 * Selects the lines for `tail -n`. A count of `3` means the last three lines, and `+3` means from the third
 * line on.
 */
function lastLines(lines: readonly string[], count: string): string[] {
  if (count.startsWith('+')) return lines.slice(Number(count) - 1);
  return Number(count) === 0 ? [] : lines.slice(-Number(count));
}

/** `tail -f`: writes what's added to a file, until a signal ends it. */
async function follow(process: LinuxProcess, operand: string, length: number): Promise<number> {
  const { node } = process.files.find(process.path(operand));
  if (node.kind !== 'file') return process.waitForSignal();
  for (let shown = length; ; ) {
    if (node.text.length < shown) shown = 0;
    const text = node.text.slice(shown);
    shown = node.text.length;
    if (text) await process.print(text);
    else
      await process.wait<void>('more text in a file', (wake) => {
        const changed = (): void => {
          node.readers?.delete(changed);
          wake(undefined);
        };
        node.readers?.add(changed);
      });
  }
}

export const cut: Program = createFilter('d:f:c:sb:', (lines, flags) => {
  const list = flags.get('f') ?? flags.get('c') ?? flags.get('b') ?? '1-';
  const ranges = list.split(',').map((range) => {
    const [from = '', to = from] = range.split('-');
    return { from: Number(from || 1), to: Number(to || Number.POSITIVE_INFINITY) };
  });
  const chosen = (_: string, index: number): boolean =>
    ranges.some(({ from, to }) => index + 1 >= from && index + 1 <= to);
  const delimiter = flags.get('d') ?? '\t';
  return joinLines(
    lines.map((line) => {
      if (!flags.has('f')) return [...line].filter(chosen).join('');
      return line.includes(delimiter) ? line.split(delimiter).filter(chosen).join(delimiter) : line;
    }),
  );
});

export const sort: Program = createFilter('nruk:t:hV', (lines, flags) => {
  const field = Number.parseInt(flags.get('k') ?? '0', 10);
  const key = (line: string): string =>
    field ? (line.split(flags.get('t') ?? /\s+/)[field - 1] ?? '') : line;
  const numeric = flags.has('n') || /n/.test(flags.get('k') ?? '');
  const order = (a: string, b: string): number =>
    numeric ? (Number.parseFloat(a) || 0) - (Number.parseFloat(b) || 0) : Number(a > b) - Number(a < b);
  const sorted = lines.toSorted((a, b) => order(key(a), key(b)));
  if (flags.has('r')) sorted.reverse();
  return joinLines(flags.has('u') ? [...new Set(sorted)] : sorted);
});

export const uniq: Program = createFilter('cdu', (lines, flags) => {
  const groups: { line: string; count: number }[] = [];
  for (const line of lines) {
    const last = groups.at(-1);
    if (last?.line === line) last.count++;
    else groups.push({ line, count: 1 });
  }
  const selected = groups.filter(
    ({ count }) => (!flags.has('d') || count > 1) && (!flags.has('u') || count === 1),
  );
  return joinLines(
    selected.map(({ line, count }) => (flags.has('c') ? `${String(count).padStart(7)} ${line}` : line)),
  );
});

export const wc: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'lwcm');
  const { text, status } = await readAll(process, operands);
  const counts: readonly (readonly [string, number])[] = [
    ['l', text.split('\n').length - 1],
    ['w', text.split(/\s+/).filter(Boolean).length],
    ['c', utf8(text).length],
  ];
  const shown = counts.filter(([letter]) => flags.size === 0 || flags.has(letter)).map(([, count]) => count);
  const width = flags.size === 1 || (shown.length === 1 && operands.length === 0) ? 0 : 9;
  const cells = [...shown.map((count) => String(count).padStart(width)), ...operands.slice(0, 1)];
  return process.finish(`${cells.join(' ')}\n`, status);
};

export const tr: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'dscC');
  const [from = [], to = []] = operands.map(expandSet);
  const inverted = flags.has('c') || flags.has('C');
  const translate = (letter: string): string => {
    const index = from.indexOf(letter);
    if (index >= 0 === inverted) return letter;
    if (flags.has('d')) return '';
    return to.length === 0 ? letter : (to[Math.min(inverted ? to.length : index, to.length - 1)] ?? letter);
  };
  let last = '';
  const squeeze = (letter: string): string => {
    if (!letter || (letter === last && (to.length > 0 ? to : from).includes(letter))) return '';
    return (last = letter);
  };
  const change = flags.has('s') ? (letter: string) => squeeze(translate(letter)) : translate;
  for await (const text of chunksOf(process.input, process.wait))
    await process.print(
      text === ZEROS && !flags.has('s')
        ? change('\0').repeat(text.length)
        : Array.from(text, change).join(''),
    );
  return 0;
};

/** Expands a `tr` set, such as `a-z\n[:upper:]`, into its characters. */
function expandSet(set: string): string[] {
  const text = classSource(set.replaceAll(/\[(:\w+:)\]/g, '[$1]'))
    .replaceAll('\\\\n', '\n')
    .replaceAll('\\\\t', '\t')
    .replaceAll('\\s', ' \t\n')
    .replaceAll(/\\(.)/g, '$1');
  return [
    ...text.replaceAll(/(.)-(.)/g, (_, from: string, to: string) => {
      const [first, last] = [from.charCodeAt(0), to.charCodeAt(0)];
      return first > last
        ? `${from}-${to}`
        : String.fromCharCode(...Array.from({ length: last - first + 1 }, (__, index) => first + index));
    }),
  ];
}

export const tee: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'a');
  const outputs = operands.map((name) =>
    process.files.create(process.path(name), process.user, flags.has('a')),
  );
  for await (const text of chunksOf(process.input, process.wait)) {
    for (const output of outputs) await output.write(text, process.wait);
    await process.print(text);
  }
  return 0;
};

export const seq: Program = async (process, args) => {
  const { flags, operands } = readOptions(
    args.map((argument) => (/^-\d/.test(argument) ? `\\${argument}` : argument)),
    's:w',
  );
  const numbers = operands.map((text) => Number(text.replace('\\', '')));
  // The operands are LAST, or FIRST LAST, or FIRST STEP LAST.
  const first = numbers.length === 1 ? 1 : (numbers[0] ?? 0);
  const step = numbers.length > 2 ? numbers[1] || 1 : 1;
  const last = numbers.slice(0, 3).at(-1) ?? 0;
  const all: string[] = [];
  for (let value = first; step > 0 ? value <= last : value >= last; value += step) all.push(String(value));
  if (all.length > 0) await process.print(`${all.join(flags.get('s') ?? '\n')}\n`);
  return 0;
};

export const yes: Program = async (process, args) => {
  for (;;) {
    await process.print(`${args.join(' ') || 'y'}\n`.repeat(64));
    await process.compute('1ms');
  }
};

export const base64: Program = async (process, args) => {
  const { flags, operands } = readOptions(args, 'dDw:');
  const { text, status } = await readAll(process, operands);
  if (flags.has('d') || flags.has('D') || flags.has('decode'))
    return process.finish(textOrBytes(fromBase64(text.replaceAll(/\s/g, ''))), status);
  const encoded = toBase64(text);
  const wrapped = flags.get('w') === '0' ? encoded : encoded.replaceAll(/.{76}(?=.)/g, '$&\n');
  return process.finish(`${wrapped}\n`, status);
};

export const xargs: Program = async (process, args) => {
  const { flags, operands } = readOptions(args.slice(0, firstOperand(args)), 'n:I:L:0rt');
  const command = [...operands, ...args.slice(firstOperand(args))];
  const { text } = await readAll(process, []);
  const words = text
    .split(flags.has('0') ? '\0' : flags.has('I') || flags.has('L') ? '\n' : /\s+/)
    .filter(Boolean);
  const size = flags.has('I') ? 1 : Number(flags.get('L') ?? flags.get('n') ?? (words.length || 1));
  let status = 0;
  for (let at = 0; at < words.length; at += size) {
    const group = words.slice(at, at + size);
    const mark = flags.get('I');
    const argv = mark
      ? command.map((word) => word.replaceAll(mark, group[0] ?? ''))
      : [
          ...(command.length > 0 ? command : ['echo']),
          ...(flags.has('L') ? group.join(' ').trim().split(/\s+/) : group),
        ];
    status = Math.max(status, await process.fork({ argv }).run());
  }
  return status === 0 ? 0 : 123;
};

function firstOperand(args: readonly string[]): number {
  for (let at = 0; at < args.length; at++) {
    if (/^-[nIL]$/.test(args[at] ?? '')) at++;
    else if (!args[at]?.startsWith('-')) return at;
  }
  return args.length;
}

export const tac: Program = createFilter('', (lines) => joinLines(lines.reverse()));
export const rev: Program = createFilter('', (lines) =>
  joinLines(lines.map((line) => [...line].reverse().join(''))),
);
export const nl: Program = createFilter('b:', numbered);

export { cat as less, cat as more };
