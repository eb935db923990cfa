/**
 * Infers from a draft's history which texts are someone else's, because earlier releases didn't always save
 * that.
 */
import type { Revision } from './revision.ts';

/**
 * Returns, for each revision, whether it may contain someone else's code. A revision without a saved origin
 * does if such code has been in the card since the last reset, or comes back, as by an undo. A `restored`
 * text that's new to the history is a handout or a dropped file, so it counts too.
 */
export function inferOutsideFlags(history: readonly Revision[], original?: string): boolean[] {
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
