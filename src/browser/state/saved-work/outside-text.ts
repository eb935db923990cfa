/**
 * Infers which saved versions of a card's code are untrusted, because they came from a link, a handout or a
 * file. Earlier releases didn't always record that.
 */
import type { Revision } from './revision.ts';

/**
 * Returns, for each revision, whether it may contain someone else's code. If a revision doesn't say, the
 * answer is yes when such code has been in the card since the last reset, or an undo brings it back. A
 * `restored` text that's new to the history is a handout or a dropped file, so it counts too.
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
