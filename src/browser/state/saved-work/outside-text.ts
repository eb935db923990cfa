/** Earlier releases didn't always save where a text came from, so its history has to tell. */
import type { Revision } from './revision.ts';

/**
 * For each revision, whether the card had held text from outside since its last reset. A text that comes back, as after
 * an undo, counts again. Handouts and dropped files are `restored` texts that the history didn't have.
 */
export function outsideTexts(history: readonly Revision[], original?: string): boolean[] {
  const wasOutside = new Map([[original, false]]);
  let wasLastOutside = false;
  return history.map(({ text, reason, isFromOutside = false, waitsForRun }) => {
    const seemsOutside =
      wasLastOutside || reason === 'link' || (wasOutside.get(text) ?? reason === 'restored');
    const isOutside = isFromOutside || (waitsForRun === undefined && seemsOutside);
    if (text !== original) wasOutside.set(text, isOutside);
    wasLastOutside = isOutside && reason !== 'reset';
    return isOutside;
  });
}
