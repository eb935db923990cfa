/**
 * Defines settings and places. A setting is a value that a picture's control changes. Its place is where it's
 * written in the editor's files: a YAML field, a command's flag, or a literal.
 */

import type { Range } from '../../../../explain/code/search-code.ts';

export type Setting = boolean | number | string | readonly string[];
export type Settings = Readonly<Record<string, Setting>>;

export interface Place {
  /** The name of the card's file that contains the setting. Defaults to the main program. */
  readonly file?: string | undefined;
  /**
   * If true, changing the setting doesn't switch the editor's tab. Use it for settings that only select test
   * data.
   */
  readonly keepsTab?: boolean;
  /**
   * Whether the setting is in sample code that readers are meant to replace. Its control disappears with that
   * code.
   */
  readonly isSample?: boolean;
  /**
   * Finds the setting in the file's text. Returns undefined if the reader has removed it. May throw
   * `AmbiguousSettingError`.
   */
  find(text: string): LocatedSetting | undefined;
}

export interface LocatedSetting {
  readonly value: Setting;
  /** The range that the editor highlights in amber. Undefined for an absent field or flag. */
  readonly range?: Range | undefined;
  /**
   * Returns the file's text with a new value. The value may come from an untrusted URL, so it must never be
   * inserted as code.
   */
  write(value: Setting): string;
}

/** Places, keyed by setting name. */
export type Places = Readonly<Record<string, Place>>;

/** The value of a place where the reader has written something that no control can show. */
export const CUSTOM = 'custom';

/**
 * Turns off a place's highlight in the editor, which readers take to mean "edit here". Use it for a setting
 * that has no control, or that the card's first task isn't about.
 */
export const unmarked = (place: Place): Place => ({
  ...place,
  find(text) {
    const match = place.find(text);
    return match && { ...match, range: undefined };
  },
});

export const replaceRange = (text: string, [from, to]: Range, insert: string): string =>
  text.slice(0, from) + insert + text.slice(to);

/**
 * Thrown if a place can't tell which text to read or change. The control then turns gray and shows the
 * message.
 */
export class AmbiguousSettingError extends Error {
  static among(text: string, ...offsets: readonly number[]): AmbiguousSettingError {
    const [first, second] = new Set(offsets.map((offset) => lineAt(text, offset)).sort((a, b) => a - b));
    const lines = second ? `${first} or ${second}` : first;
    return new AmbiguousSettingError(`can’t tell which value to change, so edit line ${lines} yourself`);
  }

  static edited(text: string, offset: number): AmbiguousSettingError {
    return new AmbiguousSettingError(`is set by your code near line ${lineAt(text, offset)}`);
  }
}

const lineAt = (text: string, offset: number): number => text.slice(0, offset).split('\n').length;

/**
 * Returns the only match in `text`, if any. Throws `AmbiguousSettingError` if there are several, because we
 * can't tell the book's code from the reader's.
 */
export function uniqueMatch<Each extends { readonly range: Range }>(
  text: string,
  matches: readonly Each[],
): Each | undefined {
  if (matches.length > 1) throw AmbiguousSettingError.among(text, ...matches.map(({ range }) => range[0]));
  return matches[0];
}

/** Calls `use` and returns its result, or the `AmbiguousSettingError` that it throws. */
export function catchAmbiguity<Result>(use: () => Result): Result | AmbiguousSettingError {
  try {
    return use();
  } catch (error) {
    if (error instanceof AmbiguousSettingError) return error;
    throw error;
  }
}

/**
 * Wraps a place to convert between the file's value and the control's, such as `sleep 3; exec nginx` and 3.
 * @param read returns undefined for a value that the control can't show
 */
export const mapPlace = (
  place: Place,
  read: (written: Setting) => Setting | undefined,
  write: (value: Setting, written: Setting) => Setting,
): Place => ({
  file: place.file,
  find(text) {
    const setting = place.find(text);
    return (
      setting && {
        value: read(setting.value) ?? CUSTOM,
        range: setting.range,
        write: (value) => (value === CUSTOM ? text : setting.write(write(value, setting.value))),
      }
    );
  },
});
