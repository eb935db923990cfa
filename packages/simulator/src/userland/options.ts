/** Reads a program's options, as getopt does. */
export interface ParsedOptions {
  /** Each flag's last value, keyed by its first name without dashes. It's empty for a flag without a value. */
  readonly flags: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
  /** The flags that aren't simulated, with their dashes. */
  readonly unsimulated: readonly string[];
  /** The first short flag that the spec doesn't have at all. It may take a value, so `operands` can be wrong. */
  readonly unknown: string | undefined;
  /** Returns all values of a repeated flag. */
  all(name: string): string[];
}

/** Thrown when a program gets invalid arguments. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/**
 * Splits arguments into flags and operands.
 * @param spec the flags, such as `-q,--quiet -n: -i? … | -m:`. Commas separate a flag's names. `:` marks a value,
 * and `?` an optional value in the same word. With `…`, the flags end at the first operand, because a command
 * follows. The flags after `|` can be parsed, but aren't simulated.
 * @param dashOperand matches the operands that start with a dash, such as negative numbers
 */
export function parseOptions(args: readonly string[], spec: string, dashOperand?: RegExp): ParsedOptions {
  const entries = `${spec} |`.split(' ');
  const namesIn = (entry: string): string[] => entry.replace(/[:?]$/, '').split(',');
  // Whether long flags have one dash, as in `find -name`. Otherwise, each letter in `-qO` is a flag.
  const hasWords = /^-\w\w/.test(spec);
  const values: [name: string, value: string][] = [];
  const operands: string[] = [];
  const unsimulated: string[] = [];
  let unknown: string | undefined;
  const rest = [...args];
  /** Records one flag. Returns whether more flags can follow in the same word. */
  const read = (flag: string, attached: string | undefined): boolean => {
    const index = entries.findIndex((each) => namesIn(each).includes(flag));
    const entry = entries[index];
    if (!entry || index > entries.indexOf('|')) unsimulated.push(flag);
    if (!entry) {
      if (flag.length === 2) unknown ??= flag;
      return false;
    }
    const takesValue = /[:?]$/.test(entry);
    const value = takesValue && (attached ?? (entry.endsWith(':') && rest.shift()));
    values.push([entry.replace(/^-+|[,:?].*/g, ''), value || '']);
    return !takesValue;
  };
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '--') operands.push(...rest.splice(0));
    else if (!/^-./.test(word) || dashOperand?.test(word))
      operands.push(word, ...(entries.includes('…') ? rest.splice(0) : []));
    else if (hasWords || word.startsWith('--')) {
      const [flag = '', value] = word.split(/=(.*)/s);
      read(flag, value);
    } else
      for (let at = 1; at < word.length; at++)
        if (!read(`-${word[at]}`, word.slice(at + 1) || undefined)) break;
  }
  const all = (wanted: string): string[] => values.flatMap(([name, value]) => (name === wanted ? value : []));
  return { flags: new Map(values), operands, unsimulated, unknown, all };
}

/**
 * Returns the last value given for any of `flags`, in a form such as `-h db`, `-hdb`, `--host db` or
 * `--host=db`.
 */
export function optionOf(args: readonly string[], ...flags: readonly string[]): string | undefined {
  const values = args.flatMap((argument, index) =>
    flags.flatMap((flag) => {
      if (argument === flag) return args[index + 1] ?? [];
      const prefix = flag.length > 2 ? `${flag}=` : flag;
      return argument.startsWith(prefix) ? argument.slice(prefix.length) : [];
    }),
  );
  return values.at(-1);
}
