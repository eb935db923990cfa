/**
 * Saves the last code that passed each exercise in the course, for the download, and the files that got as far as
 * each puzzle, for its Reset. Each has its own key, because further typing overwrites the card's newest revision.
 */

import { Draft } from './draft.ts';
import type { Origin } from './origin.ts';
import type { PageWork } from './page-work.ts';
import type { Revision } from './revision.ts';

const PREFIX = 'Passed: ';

export const isPassedText = (key: string): boolean => key.startsWith(PREFIX);

export async function savePassedText(
  work: PageWork,
  exercise: string,
  text: string,
  origin: Origin,
): Promise<void> {
  const last = await loadPassedRevision(work, exercise);
  if (last?.text !== text || last.waitsForRun)
    await Draft.saveCopy(work, { key: PREFIX + exercise, original: '' }, text, origin);
}

export const loadPassedRevision = async (
  work: Pick<PageWork, 'history'>,
  exercise: string,
): Promise<Revision | undefined> => (await work.history(PREFIX + exercise)).at(-1);
