/**
 * Parses flags like pflag, the Go library that kubectl uses, with the same error messages. Values are
 * checked but not converted. A flag declared with `kind: 'strings'` can be given more than once.
 * Source: github.com/spf13/pflag, `FlagSet.parseArgs`.
 */

import { goQuote } from '../../api/encoding/go-quote.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { type Micros, parseDuration } from '../../sim/time.ts';
import { UsageError } from '../errors/errors.ts';

export type FlagKind = 'string' | 'strings' | 'bool' | 'int' | 'duration';

export interface FlagSpec {
  readonly kind: FlagKind;
  readonly short?: string;
  readonly initial?: string;
  /** The value to use when the flag is typed without `=VALUE`, as in a plain `--dry-run`. */
  readonly bare?: string;
  /** The description for `--help` and Tab completion. Defaults to the entry in help/flag-notes.ts. */
  readonly note?: string;
  /** The default as `--help` prints it, if that doesn't follow from `kind` and `initial`. */
  readonly shownInitial?: string;
  /** The flag works, but `--help` doesn't list it. */
  readonly isHidden?: boolean;
  /** The flag isn't simulated, although it could change the real kubectl's result. Using it prints a note. */
  readonly isIgnored?: boolean;
}

export type FlagSpecs = Readonly<Record<string, FlagSpec>>;

/** Converts a flag's value to the form in which it's stored. Throws an Error if the value is invalid. */
export type ValueReader = (kind: FlagKind, value: string, flag: string) => string;

/** The default ValueReader. Accepts any value for a string flag, and `true` for a boolean. Otherwise, throws. */
const readText: ValueReader = (kind, value) => {
  if (kind.startsWith('string') || (kind === 'bool' && value === 'true')) return value;
  throw new Error();
};

/** The flags and positional arguments of a command line. */
export class Flags {
  readonly #specs: FlagSpecs;
  readonly #read: ValueReader;
  readonly #values = new Map<string, string[]>();
  readonly args: string[] = [];
  /** The number of arguments before `--`. Undefined if the command line has no `--`. */
  dash: number | undefined;

  constructor(specs: FlagSpecs, read: ValueReader = readText) {
    this.#read = read;
    this.#specs = specs;
  }

  get beforeDash(): number {
    return this.dash ?? this.args.length;
  }

  get names(): string[] {
    return [...this.#values.keys()];
  }

  /** Whether the flag was set explicitly, like pflag's `Changed`. */
  changed(name: string): boolean {
    return this.#values.has(name);
  }

  get(name: string): string {
    return this.#values.get(name)?.at(-1) ?? this.#specs[name]?.initial ?? '';
  }

  /** Returns all values of a repeatable flag. A single empty value counts as none. */
  all(name: string): readonly string[] {
    const values = this.#values.get(name) ?? [];
    return values.join() ? values : [];
  }

  on(name: string): boolean {
    return parseGoBool(this.get(name)) ?? false;
  }

  int(name: string): number {
    return Number(this.get(name) || 0);
  }

  micros(name: string): Micros {
    return parseDuration(this.get(name) || '0');
  }

  set(name: string, spec: FlagSpec, text: string): void {
    const value = this.#read(spec.kind, text, spec.short ? `-${spec.short}, --${name}` : `--${name}`);
    const before = this.#values.get(name);
    if (before && spec.kind === 'strings') before.push(value);
    else this.#values.set(name, [value]);
  }
}

/** Parses a boolean like Go's `strconv.ParseBool`. Returns undefined if the text is invalid. */
export const parseGoBool = (text: string): boolean | undefined =>
  /^(1|t|T|true|True|TRUE)$/.test(text) || (/^(0|f|F|false|False|FALSE)$/.test(text) ? false : undefined);

/** Parses the words after the verb. `command` is the command's full name, for error messages. */
export function parseFlags(
  words: readonly string[],
  specs: FlagSpecs,
  command: string,
  read: ValueReader,
): Flags {
  const flags = new Flags(specs, read);
  try {
    for (let at = 0; at < words.length; at++) {
      const word = words[at] as string;
      if (word === '--') {
        flags.dash = flags.args.length;
        flags.args.push(...words.slice(at + 1));
        break;
      }
      if (word.startsWith('--')) at += parseLong(flags, specs, word, words[at + 1]);
      else if (word.startsWith('-') && word.length > 1) at += parseShort(flags, specs, word, words[at + 1]);
      else flags.args.push(word);
    }
  } catch (error) {
    throw new UsageError(`${(error as Error).message}\nSee '${command} --help' for usage.`);
  }
  return flags;
}

/** Parses a long flag. Returns 1 if the flag used the next word as its value, and 0 otherwise. */
function parseLong(flags: Flags, specs: FlagSpecs, word: string, next: string | undefined): 0 | 1 {
  const equals = word.indexOf('=');
  const name = word.slice(2, equals < 0 ? undefined : equals).replaceAll('_', '-');
  if (name === '' || name.startsWith('-')) throw new Error(`bad flag syntax: ${word}`);
  const spec = Object.hasOwn(specs, name) ? specs[name] : undefined;
  if (!spec) throw new Error(`unknown flag: ${word.split('=')[0]}`);
  const value = equals >= 0 ? word.slice(equals + 1) : bareValueOf(spec);
  const text = value ?? next;
  if (text === undefined) throw new Error(`flag needs an argument: --${name}`);
  flags.set(name, spec, text);
  return value === undefined ? 1 : 0;
}

/**
 * Parses one or more short flags, such as `-it` or `-oyaml`. Returns 1 if a flag used the next word as its
 * value, and 0 otherwise.
 */
function parseShort(flags: Flags, specs: FlagSpecs, word: string, next: string | undefined): 0 | 1 {
  for (let at = 1; at < word.length; at++) {
    const letter = word[at];
    const rest = word.slice(at + 1);
    const [name, spec] = Object.entries(specs).find(([, candidate]) => candidate.short === letter) ?? [];
    // The real kubectl shows only the first byte of a non-ASCII letter in this error.
    if (!name || !spec)
      throw new Error(
        `unknown shorthand flag: '${String.fromCharCode(utf8(word.slice(at))[0] ?? 0)}' in -${word.slice(at)}`,
      );
    const hasEquals = rest.length > 1 && rest.startsWith('=');
    const bare = bareValueOf(spec);
    if (bare !== undefined && !hasEquals) {
      flags.set(name, spec, bare);
      continue;
    }
    const text = (hasEquals ? rest.slice(1) : rest) || next;
    if (text === undefined) throw new Error(`flag needs an argument: '${letter}' in -${word.slice(at)}`);
    flags.set(name, spec, text);
    return rest === '' ? 1 : 0;
  }
  return 0;
}

/** Returns the value of a flag that's typed without one, or undefined if the flag requires a value. */
export const bareValueOf = (spec: FlagSpec): string | undefined =>
  spec.kind === 'bool' ? 'true' : spec.bare;

/** Quotes a string like Go's `%q`. */
export const quote: (text: string) => string = goQuote;
