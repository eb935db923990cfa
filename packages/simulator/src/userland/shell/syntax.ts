/** The syntax tree of a shell script. Source: POSIX.1-2024, XCU 2.10, the shell grammar. */

/**
 * Which shell to imitate. ash (busybox) supports `[[ ]]` and `${name:1:2}`, but not arrays. dash (Debian's
 * `sh`) supports none of these.
 */
export type Dialect = 'bash' | 'ash' | 'dash';

export type WordPart =
  | { readonly kind: 'text'; readonly text: string; readonly quoted: boolean }
  /** `$name`, or `${name:-word}` with its operator and word. */
  | {
      readonly kind: 'parameter';
      readonly name: string;
      /** The `#` in `${#name}`, or the `!` in `${!name}`. */
      readonly prefix?: string;
      /** The subscript in `${name[index]}`. */
      readonly index?: Word;
      readonly operator?: string;
      readonly word?: Word;
      /** The replacement in `${name/a/b}`, or the length in `${name:1:2}`. */
      readonly second?: Word;
      readonly quoted: boolean;
    }
  /** `name=value` after `export`. The value stays one word. */
  | { readonly kind: 'assignment'; readonly name: string; readonly value: Word; readonly quoted: true }
  | { readonly kind: 'command'; readonly body: ShellCommand; readonly quoted: boolean }
  | { readonly kind: 'arithmetic'; readonly expression: Word; readonly quoted: boolean };

export type Word = readonly WordPart[];

export interface Redirect {
  readonly descriptor: number;
  /** The redirection operator. For `<<`, `target` holds the here-document's text. */
  readonly operator: '<' | '>' | '>>' | '>&' | '<&' | '<<' | '<<<';
  readonly target: Word;
}

export interface Assignment {
  readonly name: string;
  /** The subscript in `name[index]=value`. */
  readonly index?: Word;
  /** True for `name+=value`. */
  readonly appends: boolean;
  readonly value: Word;
  /** The elements in `name=(a b c)`. */
  readonly items?: readonly Word[];
}

/** `-f FILE` or `A == B`, inside `[[ … ]]`. */
export interface Test {
  readonly kind: 'test';
  readonly operator: string;
  readonly left: Word;
  readonly right?: Word;
}

export interface ListItem {
  readonly command: ShellCommand;
  readonly background: boolean;
  readonly endsLine?: boolean;
}

export type ShellCommand =
  | {
      readonly kind: 'simple';
      readonly assignments: readonly Assignment[];
      readonly words: readonly Word[];
      readonly redirects: readonly Redirect[];
      /** The array assignments in `declare -a name=(a b)`. They're performed after `declare` has run. */
      readonly arrays: readonly Assignment[];
    }
  /** `[[ … ]]`. Its body joins tests with `&&`, `||` and `!`. */
  | { readonly kind: 'conditional'; readonly body: ShellCommand }
  | Test
  /** An arithmetic command: `(( … ))`. */
  | { readonly kind: 'arithmetic'; readonly expression: Word }
  | { readonly kind: 'pipeline'; readonly stages: readonly ShellCommand[]; readonly negated: boolean }
  | { readonly kind: 'and' | 'or'; readonly left: ShellCommand; readonly right: ShellCommand }
  | {
      readonly kind: 'list';
      readonly items: readonly ListItem[];
    }
  | { readonly kind: 'subshell'; readonly body: ShellCommand }
  | { readonly kind: 'redirected'; readonly body: ShellCommand; readonly redirects: readonly Redirect[] }
  | {
      readonly kind: 'if';
      readonly branches: readonly { readonly condition: ShellCommand; readonly body: ShellCommand }[];
      readonly otherwise?: ShellCommand;
    }
  /** A `while` or `until` loop, or a C-style `for ((…; …; step))`, which also has a `step`. */
  | {
      readonly kind: 'loop';
      readonly until: boolean;
      readonly condition: ShellCommand;
      readonly body: ShellCommand;
      readonly step?: ShellCommand;
    }
  /** A `for name in words` loop. Without `words`, it iterates over the positional parameters. */
  | {
      readonly kind: 'for';
      readonly name: string;
      readonly words?: readonly Word[];
      readonly body: ShellCommand;
    }
  | {
      readonly kind: 'case';
      readonly word: Word;
      readonly clauses: readonly { readonly patterns: readonly Word[]; readonly body: ShellCommand }[];
    }
  | { readonly kind: 'function'; readonly name: string; readonly body: ShellCommand };

/** Thrown when a script can't be parsed. `near` is the unexpected token. */
export class ShellSyntaxError extends Error {
  override readonly name = 'ShellSyntaxError';
  /** Whether more lines could complete the script. */
  readonly isUnfinished: boolean;

  constructor(near: string) {
    super(`syntax error: unexpected ${near}`);
    this.isUnfinished = near.startsWith('end of file');
  }
}

/** Thrown when a word can't be expanded, as in `$((1 / 0))`. */
export class ExpansionError extends Error {
  override readonly name = 'ExpansionError';
}
