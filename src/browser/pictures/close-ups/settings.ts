/** A setting is a value in a card's files that a control shows and changes. Its `Place` knows where that value is. */

import { codeIn, fileIn, withFile } from '../../../runtime/card-text.ts';
import { parseCard } from '../../../runtime/parse-card.ts';
import { type Span, spansOf } from '../../base/code/spans.ts';
import { constantsIn } from './places/constants.ts';
import {
  type Found,
  orUnsure,
  type Place,
  type Places,
  type Setting,
  type Settings,
  Unsure,
} from './places/place.ts';

export type { Places, Setting, Settings };

/** The places that fit this text, each with its setting's name. */
const placesFor = (text: string, places: Places): [string, Place][] =>
  Object.entries(places).map(([name, place]) => [
    name,
    place.older && !parseCard(text).used.includes(place.file ?? '') ? place.older : place,
  ]);

const lookUp = (text: string, place: Place): Found | Unsure | undefined =>
  orUnsure(() => place.find(fileIn(text, place.file) ?? ''));

function foundIn(text: string, place: Place): Found | undefined {
  const found = lookUp(text, place);
  return found instanceof Unsure ? undefined : found;
}

/** For each setting that `settingsIn` leaves out, the reason. It follows the control's label. */
export const doubtsIn = (text: string, places: Places = {}): Readonly<Record<string, string>> =>
  Object.fromEntries(
    placesFor(text, places).flatMap(([name, place]) => {
      const found = lookUp(text, place);
      if (found instanceof Unsure) return [[name, found.message]];
      return found || place.isSample ? [] : [[name, `isn’t in your ${place.file ?? 'code'}`]];
    }),
  );

/** The settings that a card's text has. One that the reader has edited away, or made ambiguous, is left out. */
export const settingsIn = (text: string, places: Places = constantsIn(text)): Settings =>
  Object.fromEntries(
    placesFor(text, places).flatMap(([name, place]) => {
      const found = foundIn(text, place);
      return found ? [[name, found.value]] : [];
    }),
  );

/** The card's text with these values, written in the order of `places`. A setting that it doesn't have is ignored. */
export const withSettings = (text: string, settings: Settings, places: Places = constantsIn(text)): string =>
  placesFor(text, places).reduce((changed, [name, place]) => {
    const value = settings[name];
    if (value === undefined) return changed;
    const found = foundIn(changed, place);
    if (!found || isSameSetting(found.value, value)) return changed;
    const written = orUnsure(() => found.write(value));
    return written instanceof Unsure ? changed : withFile(changed, place.file, written);
  }, text);

export function differsOnlyInSettings(
  text: string,
  original: string,
  places: Places = constantsIn(original),
): boolean {
  if (text === original) return true;
  const rebuilt = withSettings(original, settingsIn(text, places), places);
  if (rebuilt === text) return true;
  // Fields and flags are in the order in which the controls added them.
  const sorted = (each: string): string =>
    each
      .split(/[\s'"`]+/)
      .sort()
      .join();
  const undone = (each: string): string => withSettings(each, settingsIn(original, places), places);
  return sorted(rebuilt) === sorted(text) && undone(rebuilt) === undone(text);
}

/** Whether the reader's own function may have changed. Comments, settings, figures and lines that only use the cluster don't count. */
export function hasEditedCode(
  text: string,
  original: string,
  places: Places = constantsIn(original),
): boolean {
  const bare = (each: string): string =>
    codeIn(withFile(each, 'figures.ts', ''))
      .replace(/^ *(?:await cluster\.|display\().*/gm, '')
      .replace(/\/\/.*|\s/g, '');
  return text !== original && bare(text) !== bare(withSettings(original, settingsIn(text, places), places));
}

export const isSameSetting = (a: Setting | undefined, b: Setting | undefined): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

/** The parts of a file's lines that hold settings. */
export function spansIn(text: string, file: string | undefined, places: Places = constantsIn(text)): Span[] {
  const content = fileIn(text, file) ?? '';
  return placesFor(text, places)
    .flatMap(([, place]) => spansOf(content, (place.file === file && foundIn(text, place)?.range) || [0, 0]))
    .sort((a, b) => a.line - b.line || a.from - b.from);
}
