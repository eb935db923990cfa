/** Parses the flags of a node's tools, such as crictl. A flag can have aliases, and can be repeated. */
import { UsageError } from '../../userland/options.ts';
import { describeUnsimulated } from '../../userland/unsimulated.ts';

export interface ToolFlags {
  readonly operands: readonly string[];
  has(name: string): boolean;
  /** Returns the flag's value, or its last value if the flag was repeated. */
  get(name: string): string | undefined;
  all(name: string): readonly string[];
}

/** Matches the words that a flag with an optional value consumes, as in `-n 20`, `-n all` and `-b -1`. */
const OPTIONAL_VALUE = /^([-+]?\d+|all)$/;

/**
 * Parses a tool's arguments. An unknown flag throws a UsageError, because ignoring it could give wrong
 * output.
 * @param spec the accepted flags, such as `all,a unit,u: lines,n?`. `:` marks a required value, and `?` an
 * optional number. Look up a flag in the result by its first name.
 */
export function readToolFlags(args: readonly string[], spec: string): ToolFlags {
  const values = new Map<string, string[]>();
  const operands: string[] = [];
  const rest = [...args];
  /** Records one flag and its value. Returns whether the flag takes a value. */
  const read = (typed: string, attached: string | undefined): boolean => {
    const entry = spec.split(' ').find((each) => namesIn(each).includes(typed.replace(/^--?/, '')));
    if (!entry) throw new UsageError(describeUnsimulated(`The flag ${typed}`));
    const [name = ''] = namesIn(entry);
    const takesNext = entry.endsWith(':') || (entry.endsWith('?') && OPTIONAL_VALUE.test(rest[0] ?? ''));
    const value = attached ?? (takesNext ? rest.shift() : '');
    if (value === undefined) throw new UsageError(`The flag ${typed} needs a value.`);
    values.set(name, [...(values.get(name) ?? []), value]);
    return /[:?]$/.test(entry);
  };
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [long = '', value] = word.split(/=(.*)/s);
    if (word === '--') operands.push(...rest.splice(0));
    else if (word.startsWith('--')) read(long, value);
    else if (!/^-./.test(word)) operands.push(word);
    else
      for (let at = 1; at < word.length; at++)
        if (read(`-${word[at]}`, word.slice(at + 1).replace(/^=/, '') || undefined)) break;
  }
  return {
    operands,
    has: (name) => values.has(name),
    get: (name) => values.get(name)?.at(-1),
    all: (name) => values.get(name) ?? [],
  };
}

const namesIn = (entry: string): string[] => entry.replace(/[:?]$/, '').split(',');

/** Parses an integer, or throws a UsageError. */
export function parseInteger(text: string): number {
  if (!/^-?\d+$/.test(text)) throw new UsageError(`"${text}" isn't a number.`);
  return Number(text);
}

/** Compiles a regular expression, or throws a UsageError. */
export function parseRegExp(text: string, flags = ''): RegExp {
  try {
    return new RegExp(text, flags);
  } catch {
    throw new UsageError(`"${text}" isn't a regular expression.`);
  }
}

export const takeLast = <T>(all: readonly T[], count: number): T[] =>
  all.slice(Math.max(all.length - count, 0));
