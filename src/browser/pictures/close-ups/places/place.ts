/** A place is where a setting is written in a card's files: a field in YAML, a flag in a command, or a literal in a call. */

export type Setting = boolean | number | string | readonly string[];
export type Settings = Readonly<Record<string, Setting>>;

/** Offsets in a file. */
export type Range = readonly [from: number, to: number];

export interface Place {
  /** A file of the card. By default, the place is in the program. */
  readonly file?: string | undefined;
  /** Where the setting is in older work, which has no such file. */
  readonly older?: Place;
  /** The setting only picks what the open file is tried on, so changing it doesn't open another tab. */
  readonly keepsTab?: boolean;
  /** It's in sample code that readers are meant to replace. Its control goes away with that code. */
  readonly isSample?: boolean;
  /** Looks for the place in that file's text. Returns undefined if the reader has edited it away, or throws `Unsure`. */
  find(text: string): Found | undefined;
}

export interface Found {
  readonly value: Setting;
  /** What the card shows in amber. A field or a flag that's left out has no range. */
  readonly range?: Range | undefined;
  /** Returns the file with another value. The value may come from an embed's address, so it must never become code. */
  write(value: Setting): string;
}

/** By the names of the settings. */
export type Places = Readonly<Record<string, Place>>;

/** The value of a place where the reader has written something that no control can show. */
export const CUSTOM = 'custom';

export const spliced = (text: string, [from, to]: Range, insert: string): string =>
  text.slice(0, from) + insert + text.slice(to);

/** What a place throws if it can't tell which value is its own. The control is then gray, and shows the message. */
export class Unsure extends Error {
  static among(text: string, ...offsets: readonly number[]): Unsure {
    const [first, second] = new Set(offsets.map((offset) => lineAt(text, offset)).sort((a, b) => a - b));
    const lines = second ? `${first} or ${second}` : first;
    return new Unsure(`can’t tell which value to change, so edit line ${lines} yourself`);
  }

  static edited(text: string, offset: number): Unsure {
    return new Unsure(`is set by your code near line ${lineAt(text, offset)}`);
  }
}

const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/** Returns what `use` returns, or the reason why a place in it was unsure. */
export function orUnsure<Result>(use: () => Result): Result | Unsure {
  try {
    return use();
  } catch (error) {
    if (error instanceof Unsure) return error;
    throw error;
  }
}

/**
 * A place whose control has other values than the file, such as 3 for `sleep 3; exec nginx`.
 * @param read returns undefined for a value that the control can't show
 */
export const mapped = (
  place: Place,
  read: (written: Setting) => Setting | undefined,
  write: (value: Setting, written: Setting) => Setting,
): Place => ({
  file: place.file,
  find(text) {
    const found = place.find(text);
    return (
      found && {
        value: read(found.value) ?? CUSTOM,
        range: found.range,
        write: (value) => (value === CUSTOM ? text : found.write(write(value, found.value))),
      }
    );
  },
});
