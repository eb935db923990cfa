/** Reads a program's options, as getopt does. */
export interface ParsedOptions {
  /** Each flag's value, keyed by its letter or long name. A flag without a value maps to an empty string. */
  readonly flags: ReadonlyMap<string, string>;
  readonly operands: readonly string[];
}

/** Thrown when a program gets invalid arguments. */
export class UsageError extends Error {
  override readonly name = 'UsageError';
}

/** Thrown for a flag that the simulated program doesn't know, although the real one may. */
export class UnknownOption extends UsageError {
  readonly flag: string;

  constructor(letter: string) {
    super(`unrecognized option: ${letter}`);
    this.flag = `-${letter}`;
  }
}

/**
 * Splits arguments into flags and operands. Throws UnknownOption for an unknown short flag.
 * @param letters the short flags, with a colon after each that takes a value, such as `qn:`
 * @param long the long flags that take a value, as in `--max-time 5`
 */
export function readOptions(
  args: readonly string[],
  letters: string,
  long: readonly string[] = [],
): ParsedOptions {
  const flags = new Map<string, string>();
  const operands: string[] = [];
  const rest = [...args];
  for (let argument = rest.shift(); argument !== undefined; argument = rest.shift()) {
    if (argument === '--') {
      operands.push(...rest);
      break;
    }
    if (argument.startsWith('--')) {
      const [name = '', value] = argument.slice(2).split(/=(.*)/s);
      flags.set(name, value ?? (long.includes(name) ? (rest.shift() ?? '') : ''));
    } else if (/^-./.test(argument)) readLetters(argument.slice(1), letters, flags, rest);
    else operands.push(argument);
  }
  return { flags, operands };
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

function readLetters(argument: string, letters: string, flags: Map<string, string>, rest: string[]): void {
  for (let at = 0; at < argument.length; at++) {
    const letter = argument[at] as string;
    const index = letters.indexOf(letter);
    if (index < 0) throw new UnknownOption(letter);
    if (letters[index + 1] !== ':') {
      flags.set(letter, '');
      continue;
    }
    flags.set(letter, argument.slice(at + 1) || (rest.shift() ?? ''));
    return;
  }
}
