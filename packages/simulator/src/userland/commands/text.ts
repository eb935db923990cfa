/** Programs that filter and transform text. Source: POSIX.1-2024, busybox 1.37. */

import { base64 as toBase64 } from '../../api/encoding/base64.ts';
import { fromBase64, textOrBytes } from '../../api/encoding/base64-text.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { type FileNode, nodeAt, ZEROS } from '../../linux/files.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { chunksOf } from '../../linux/streams.ts';
import { type ParsedOptions, UsageError } from '../options.ts';
import { printf } from '../printf.ts';
import { forEachOperand, isBusybox, joinLines, linesOf, type Program, readAll } from '../program.ts';
import { namedClasses } from '../shell/patterns.ts';
import { noteUnsimulatedUse, readOptions } from '../simulated-flags.ts';
import { copy, parseByteSize } from './bytes.ts';

/** Creates a program that reads all of its input, and then prints what `body` returns. */
const createFilter =
  (name: string, body: (lines: string[], options: ParsedOptions, process: LinuxProcess) => string): Program =>
  async (process, args) => {
    const options = readOptions(name, args);
    const { text, status } = await readAll(process, options.operands);
    return process.finish(body(linesOf(text), options, process), status);
  };

export const echo: Program = (process, args) => {
  const at = [...args, ''].findIndex((word) => !/^-[neE]+$/.test(word));
  const options = args.slice(0, at).join('');
  const text = args.slice(at).join(' ');
  const shown = /e[^E]*$/.test(options) ? printf('%b', [text]) : text;
  return process.finish(options.includes('n') ? shown : `${shown}\n`);
};

/** Splits a text into lines that keep their line breaks. */
const splitLines = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

const formatLineNumber = (number: number): string => `${String(number).padStart(6)}\t`;

export const cat: Program = async (process, args) => {
  const { flags, operands } = readOptions('cat', args);
  let [count, isAtStart] = [0, true];
  const numberLine = (line: string): string => {
    const prefix = isAtStart ? formatLineNumber(++count) : '';
    isAtStart = line.endsWith('\n');
    return prefix + line;
  };
  const number = (text: string): string => splitLines(text).map(numberLine).join('');
  if (operands.length === 0 || operands[0] === '/dev/zero') {
    const input = operands[0] ? process.files.open(operands[0], process.user) : process.input;
    await copy(
      process,
      input,
      flags.has('n') ? { write: (text) => process.print(number(text)) } : process.output,
    );
    return 0;
  }
  const { text, status } = await readAll(process, operands);
  return process.finish(flags.has('n') ? number(text) : text, status);
};

interface Excerpt {
  readonly flags: ParsedOptions['flags'];
  readonly files: readonly string[];
  /** The number of lines, or of bytes with `-c`. */
  readonly count: number;
  /** The count's `+` or `-`, if it has one. */
  readonly sign: string;
}

/** Reads the arguments of `head` or `tail`, where `-5` means `-n 5`. */
function readExcerpt(name: string, args: readonly string[]): Excerpt {
  const { flags, operands } = readOptions(name, args);
  const shorthand = operands.find((word) => /^-\d/.test(word));
  const files = operands.filter((word) => word !== shorthand);
  const [, sign = '', size = ''] =
    /^([-+]?)(.*)/.exec(flags.get('c') ?? flags.get('n') ?? shorthand?.slice(1) ?? '10') ?? [];
  return { flags, files: files.length > 0 ? files : ['-'], count: parseByteSize(size), sign };
}

/** Calls `print` for each file, after a heading if there are several. Returns the highest exit status. */
async function printExcerpts(
  process: LinuxProcess,
  { flags, files }: Excerpt,
  print: (file: string) => Promise<number>,
): Promise<number> {
  const hasHeadings = flags.has('v') || (files.length > 1 && !flags.has('q'));
  let [status, headings] = [0, 0];
  for (const file of files) {
    if (hasHeadings && (file === '-' || process.files.exists(process.path(file))))
      await process.print(`${headings++ ? '\n' : ''}==> ${file === '-' ? 'standard input' : file} <==\n`);
    status = Math.max(status, await print(file));
  }
  return status;
}

const sliceExcerpt = (text: string, { flags }: Excerpt, start: number, end?: number): string =>
  flags.has('c') ? text.slice(start, end) : splitLines(text).slice(start, end).join('');

export const head: Program = (process, args) => {
  const excerpt = readExcerpt('head', args);
  const { flags, count, sign } = excerpt;
  return printExcerpts(process, excerpt, async (file) => {
    if (sign === '-' || (file !== '-' && !flags.has('c'))) {
      const { text, status } = await readAll(process, [file]);
      return process.finish(
        sliceExcerpt(text, excerpt, 0, sign === '-' ? -count || undefined : count),
        status,
      );
    }
    if (flags.has('c')) return copyFirstBytes(process, file, count);
    for (let at = 0; at < count; at++) {
      const line = await process.input.line(process.wait);
      if (line === undefined) break;
      await process.print(`${line}\n`);
    }
    return 0;
  });
};

const copyFirstBytes = (process: LinuxProcess, file: string, count: number): Promise<number> =>
  forEachOperand(
    process,
    [file],
    async (_, path) => {
      await copy(
        process,
        file === '-' ? process.input : process.files.open(path, process.user),
        process.output,
        count,
      );
    },
    (_, { code, message }) => {
      if (code !== 'ENOSPC') return `${file}: ${message}`;
      return isBusybox(process)
        ? 'standard output: I/O error'
        : `error writing 'standard output': ${message}`;
    },
  );

export const tail: Program = async (process, args) => {
  const excerpt = readExcerpt('tail', args);
  const { flags, files, count, sign } = excerpt;
  const operand = files.find((file) => file !== '-');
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
  let shown = '';
  const status = await printExcerpts(process, excerpt, async (file) => {
    const { text, status } = await readAll(process, [file], true);
    if (file === operand) shown = text;
    // A count of `3` means the last three lines, and `+3` means from the third line on.
    return process.finish(
      sliceExcerpt(text, excerpt, sign === '+' ? Math.max(0, count - 1) : -count || text.length),
      status,
    );
  });
  if (status !== 0 || !(flags.has('f') || flags.has('F')) || operand === undefined) return status;
  if (files.length > 1) process.notSimulated('tail -f with several files', 'It only follows the first one.');
  return follow(process, operand, shown, flags.has('F'));
};

/**
 * `tail -f`: writes what's added to a file, until a signal ends it.
 * @param byName whether to switch to a new file with the same name, as `tail -F` does after a log is rotated
 */
async function follow(
  process: LinuxProcess,
  operand: string,
  start: string,
  byName: boolean,
): Promise<number> {
  const path = process.path(operand);
  const { node } = process.files.find(path);
  if (node.kind !== 'file') return process.waitForSignal();
  for (let shown = start; ;) {
    // If the file has been overwritten, start again from its beginning.
    const text = node.text.slice(node.text.startsWith(shown) ? shown.length : 0);
    shown = node.text;
    const current: FileNode | undefined = byName ? nodeAt(process.files.root, path) : node;
    if (text) await process.print(text);
    else if (!current) await process.sleep('1s');
    else if (current !== node) {
      await process.printError(`tail: ${operand} has been replaced; following end of new file`);
      return follow(process, operand, '', byName);
    } else
      await process.wait<void>('more text in a file', (wake) => {
        const changed = (): void => {
          node.readers?.delete(changed);
          wake(undefined);
        };
        node.readers?.add(changed);
      });
  }
}

export const cut: Program = createFilter('cut', (lines, { flags }, process) => {
  if (flags.has('b') && lines.some((line) => utf8(line).length > line.length))
    process.notSimulated("cut -b for text that isn't ASCII", 'It counts characters here.');
  const list = flags.get('f') ?? flags.get('c') ?? flags.get('b');
  if (!list) throw new UsageError('you must specify a list of bytes, characters, or fields');
  const ranges = list.split(',').map((range) => {
    const [from = '', to = from] = range.split('-');
    return { from: Number(from || 1), to: Number(to || Number.POSITIVE_INFINITY) };
  });
  const chosen = (_: string, index: number): boolean =>
    ranges.some(({ from, to }) => index + 1 >= from && index + 1 <= to);
  const delimiter = flags.get('d') ?? '\t';
  return joinLines(
    lines.flatMap((line) => {
      if (flags.has('s') && !line.includes(delimiter)) return [];
      if (!flags.has('f')) return [...line].filter(chosen).join('');
      return line.includes(delimiter) ? line.split(delimiter).filter(chosen).join(delimiter) : line;
    }),
  );
});

const compareText = (a: string, b: string): number => Number(a > b) - Number(a < b);
const leadingNumber = (text: string): number => Number(/^\s*-?\d*\.?\d*/.exec(text)?.[0]) || 0;

export const sort: Program = createFilter('sort', (lines, { flags, all }, process) => {
  const separator = flags.get('t');
  const orders = (flags.has('k') ? all('k') : ['1']).map((key) => {
    if (!/^\d+[bnr]*(,\d+[bnr]*)?$/.test(key)) noteUnsimulatedUse(process, `the key ${key} of sort`);
    const [from = 1, to] = key.split(',').map((part) => Number.parseInt(part, 10));
    // A key with letters of its own, such as `2nr`, ignores the flags -n and -r.
    const has = (letter: string): boolean => (/[a-z]/.test(key) ? key.includes(letter) : flags.has(letter));
    const keyOf = (line: string): string => {
      // Without a separator, a field includes the blanks before it.
      const text = line
        .split(separator ?? /(?<=\S)(?=\s)/)
        .slice(from - 1, to)
        .join(separator ?? '');
      return has('b') ? text.trimStart() : text;
    };
    const [isNumeric, direction] = [has('n'), has('r') ? -1 : 1];
    return (a: string, b: string): number =>
      direction *
      (isNumeric ? leadingNumber(keyOf(a)) - leadingNumber(keyOf(b)) : compareText(keyOf(a), keyOf(b)));
  });
  const byKeys = (a: string, b: string): number => orders.reduce((result, order) => result || order(a, b), 0);
  if (flags.has('u'))
    return joinLines(
      lines.sort(byKeys).filter((line, at) => at === 0 || byKeys(line, lines[at - 1] ?? '') !== 0),
    );
  return joinLines(lines.sort((a, b) => byKeys(a, b) || compareText(a, b) * (flags.has('r') ? -1 : 1)));
});

export const uniq: Program = createFilter('uniq', (lines, { flags, operands }, process) => {
  if (operands.length > 1) noteUnsimulatedUse(process, 'the output file of uniq');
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
  const { flags, operands } = readOptions('wc', args);
  const counters = Object.entries<(text: string) => number>({
    l: (text) => text.split('\n').length - 1,
    w: (text) => text.split(/\s+/).filter(Boolean).length,
    m: (text) => [...text].length,
    c: (text) => utf8(text).length,
  }).filter(([letter]) => (flags.size === 0 ? letter !== 'm' : flags.has(letter)));
  const width = counters.length === 1 && operands.length < 2 ? 0 : 9;
  const printRow = (counts: readonly number[], name: readonly string[]): Promise<void> =>
    process.print(`${[...counts.map((count) => String(count).padStart(width)), ...name].join(' ')}\n`);
  let [totals, exitCode] = [counters.map(() => 0), 0];
  for (const name of operands.length > 0 ? operands.map((operand) => [operand]) : [[]]) {
    const { text, status } = await readAll(process, name);
    const counts = counters.map(([, count]) => count(text));
    totals = totals.map((sum, at) => sum + (counts[at] ?? 0));
    if (status === 0) await printRow(counts, name);
    exitCode ||= status;
  }
  if (operands.length > 1) await printRow(totals, ['total']);
  return exitCode;
};

export const tr: Program = async (process, args) => {
  const { flags, operands } = readOptions('tr', args);
  const [from = [], to = []] = operands.map(expandSet);
  const inverted = flags.has('c');
  if (operands.some((set) => /\[(.+\*\d*|=.=)\]/.test(set)))
    noteUnsimulatedUse(process, '[a*] and [=a=] in tr');
  const translate = (letter: string): string => {
    const index = from.indexOf(letter);
    if (index >= 0 === inverted) return letter;
    if (flags.has('d')) return '';
    return to.length === 0 ? letter : (to[Math.min(inverted ? to.length : index, to.length - 1)] ?? letter);
  };
  let last = '';
  const squeeze = (letter: string): string => {
    if (
      !letter ||
      (letter === last && (to.length > 0 ? to.includes(letter) : from.includes(letter) !== inverted))
    )
      return '';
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
  const text = namedClasses(set.replaceAll('[:space:]', '\t-\r '));
  const decode = (token: string): string => printf('%b', [token]).replace(/^\\(?=.)/s, '');
  return [...text.matchAll(/(\\[0-7]{1,3}|\\?.)(?:-(\\[0-7]{1,3}|\\?.))?/gsu)].flatMap(
    ([, from = '', to = from]) => {
      const [first = 0, last = 0] = [from, to].map((token) => decode(token).codePointAt(0));
      if (first > last) return [decode(from), '-', decode(to)];
      return Array.from({ length: last - first + 1 }, (_, index) => String.fromCodePoint(first + index));
    },
  );
}

export const tee: Program = async (process, args) => {
  const { flags, operands } = readOptions('tee', args);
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
  const { flags, operands } = readOptions('seq', args);
  const numbers = operands.map(Number);
  const decimals = Math.max(0, ...operands.slice(0, -1).map((text) => text.split('.')[1]?.length ?? 0));
  // The operands are LAST, or FIRST LAST, or FIRST STEP LAST.
  const first = numbers.length === 1 ? 1 : (numbers[0] ?? 0);
  const step = numbers.length > 2 ? numbers[1] || 1 : 1;
  const last = numbers.slice(0, 3).at(-1) ?? 0;
  const all: string[] = [];
  for (
    let value = first;
    step > 0 ? value <= last : value >= last;
    value = decimals ? Number((value + step).toFixed(decimals)) : value + step
  )
    all.push(value.toFixed(decimals));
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
  const { flags, operands } = readOptions('base64', args);
  const { text, status } = await readAll(process, operands);
  if (flags.has('d')) {
    const [valid = ''] = /^[A-Za-z\d+/=\s]*/.exec(text) ?? [];
    await process.print(textOrBytes(valid.replaceAll(/\s/g, '').split(/=+/).map(fromBase64).join('')));
    return valid === text ? status : process.fail('base64: invalid input');
  }
  const width = parseByteSize(flags.get('w') ?? '76');
  const encoded = toBase64(text);
  return process.finish(
    width ? encoded.replaceAll(new RegExp(`.{1,${width}}`, 'g'), '$&\n') : encoded,
    status,
  );
};

/** Removes the quotes and backslashes that protect blanks in the input of xargs. */
const unquote = (text: string): string => text.replaceAll(/"([^"]*)"|'([^']*)'|\\(.)/g, '$1$2$3');
const splitWords = (text: string): string[] =>
  (text.match(/(?:"[^"]*"|'[^']*'|\\.|\S)+/g) ?? []).map(unquote);

export const xargs: Program = async (process, args) => {
  const { flags, operands } = readOptions('xargs', args);
  const command = operands.length > 0 ? operands : ['echo'];
  const { text } = await readAll(process, []);
  const mark = flags.get('I');
  const lines = linesOf(text).filter((line) => line.trim());
  let items: (string | string[])[];
  if (flags.has('0')) items = text.split('\0').filter(Boolean);
  else if (mark) items = lines.map((line) => unquote(line.trimStart()));
  else items = flags.has('L') ? lines.map(splitWords) : lines.flatMap(splitWords);
  // Without -r, the command also runs once if there's no input.
  if (items.length === 0 && !mark && !flags.has('r')) items = [[]];
  const size = mark ? 1 : Number(flags.get('L') ?? flags.get('n') ?? (items.length || 1));
  if (!(size >= 1)) throw new UsageError('the value of -n or -L should be >= 1');
  let status = 0;
  for (let at = 0; at < items.length; at += size) {
    const group = items.slice(at, at + size).flat();
    const argv = mark ? command.map((word) => word.split(mark).join(group[0])) : [...command, ...group];
    status = Math.max(status, await process.fork({ argv }).run());
  }
  return status === 0 ? 0 : 123;
};

export const tac: Program = createFilter('tac', (lines) => joinLines(lines.reverse()));
export const rev: Program = createFilter('rev', (lines) =>
  joinLines(lines.map((line) => [...line].reverse().join(''))),
);
export const nl: Program = createFilter('nl', (lines, { flags }, process) => {
  const style = flags.get('b') ?? 't';
  if (style !== 'a' && style !== 't') noteUnsimulatedUse(process, `the style ${style} of nl`);
  let count = 0;
  return joinLines(
    lines.map((line) => (line || style === 'a' ? formatLineNumber(++count) + line : ' '.repeat(7))),
  );
});

export { cat as less, cat as more };
