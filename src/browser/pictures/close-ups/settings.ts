/**
 * Reads and writes settings: the values in a card's files that a picture's controls show and change. Each
 * setting has a `Place`, which locates it in the text.
 */

import { codeIn, fileIn, withFile } from '../../../runtime/card-text.ts';
import { type LineSpan, splitIntoSpans } from '../../base/code/spans.ts';
import {
  AmbiguousSettingError,
  catchAmbiguity,
  type LocatedSetting,
  type Place,
  type Places,
  type Setting,
  type Settings,
} from './places/place.ts';

export type { Places, Setting, Settings };

const lookUp = (text: string, place: Place): LocatedSetting | AmbiguousSettingError | undefined =>
  catchAmbiguity(() => place.find(fileIn(text, place.file) ?? ''));

function findUnambiguous(text: string, place: Place): LocatedSetting | undefined {
  const located = lookUp(text, place);
  return located instanceof AmbiguousSettingError ? undefined : located;
}

/**
 * Explains each setting that `readSettings` omits. The text is shown after the control's label, such as
 * "isn’t in your code".
 */
export const describeMissingSettings = (text: string, places: Places): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(places).flatMap(([name, place]) => {
      const located = lookUp(text, place);
      if (located instanceof AmbiguousSettingError) return [[name, located.message]];
      return located || place.isSample ? [] : [[name, `isn’t in your ${place.file ?? 'code'}`]];
    }),
  );

/** Reads the settings from a card's text. Omits those that the reader has removed or made ambiguous. */
export const readSettings = (text: string, places: Places): Settings =>
  Object.fromEntries(
    Object.entries(places).flatMap(([name, place]) => {
      const located = findUnambiguous(text, place);
      return located ? [[name, located.value]] : [];
    }),
  );

/** Writes settings into a card's text, in the order of `places`. Ignores those that the text doesn't have. */
export const withSettings = (text: string, settings: Settings, places: Places): string =>
  Object.entries(places).reduce((changed, [name, place]) => {
    const value = settings[name];
    if (value === undefined) return changed;
    const located = findUnambiguous(changed, place);
    if (!located || isSameSetting(located.value, value)) return changed;
    const written = catchAmbiguity(() => located.write(value));
    return written instanceof AmbiguousSettingError ? changed : withFile(changed, place.file, written);
  }, text);

export function differsOnlyInSettings(text: string, original: string, places: Places): boolean {
  if (text === original) return true;
  const rebuilt = withSettings(original, readSettings(text, places), places);
  if (rebuilt === text) return true;
  // Ignore the order of fields and flags, which depends on the order in which the controls were used.
  const sorted = (each: string): string =>
    each
      .split(/[\s'"`]+/)
      .sort()
      .join();
  const undone = (each: string): string => withSettings(each, readSettings(original, places), places);
  return sorted(rebuilt) === sorted(text) && undone(rebuilt) === undone(text);
}

/**
 * Whether the reader may have edited the program's logic. Ignores comments, settings, figures.ts, and lines
 * that start with `await cluster.` or `display(`.
 */
export function hasEditedCode(text: string, original: string, places: Places): boolean {
  const normalize = (each: string): string =>
    codeIn(withFile(each, 'figures.ts', ''))
      .replace(/^ *(?:await cluster\.|display\().*/gm, '')
      .replace(/\/\/.*|\s/g, '');
  return (
    text !== original &&
    normalize(text) !== normalize(withSettings(original, readSettings(text, places), places))
  );
}

export const isSameSetting = (a: Setting | undefined, b: Setting | undefined): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/** Returns the spans of a file that hold settings, sorted by line and column. */
export function findSettingSpans(text: string, file: string | undefined, places: Places): LineSpan[] {
  const content = fileIn(text, file) ?? '';
  return Object.values(places)
    .flatMap((place) =>
      splitIntoSpans(content, (place.file === file && findUnambiguous(text, place)?.range) || [0, 0]),
    )
    .sort((a, b) => a.line - b.line || a.from - b.from);
}
