/** A place is where a setting is written in a card's files: a field in YAML, a flag in a command, or a literal in a call. */

export type Setting = boolean | number | string | readonly string[];
export type Settings = Readonly<Record<string, Setting>>;

/** Offsets in a file. */
export type Range = readonly [from: number, to: number];

export interface Place {
  /** A YAML file of the card. By default, the place is in the program. */
  readonly file?: string | undefined;
  /** The setting only picks what the open file is tried on, so changing it doesn't open another tab. */
  readonly keepsTab?: boolean;
  /** Looks for the place in that file's text. Returns undefined if the reader has edited it away. */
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

/** A regular expression for a piece of code, in which the reader may have changed the spaces and line breaks. */
export const patternOf = (code: string): string =>
  code.replace(/[$\\^*+?.()|[\]{}]/g, '\\$&').replace(/\s+/g, String.raw`\s*`);

/** The first match that doesn't start in a `//` comment. */
export const matchInCode = (text: string, pattern: string): RegExpExecArray | undefined =>
  [...text.matchAll(new RegExp(pattern, 'dgm'))].find(
    ({ index }) => !/(?:^|\s)\/\//.test(text.slice(text.lastIndexOf('\n', index) + 1, index)),
  );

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
