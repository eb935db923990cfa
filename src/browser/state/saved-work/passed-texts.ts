/**
 * Saves the last code that passed each exercise in the course, so that the reader can
 * download it. It has its own key, because further typing overwrites the exercise's newest revision.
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
    await Draft.saveCopy(work, { key: PREFIX + exercise, original: '' }, { text, reason: 'typed', origin });
}

export const loadPassedRevision = async (
  work: Pick<PageWork, 'history'>,
  exercise: string,
): Promise<Revision | undefined> => (await work.history(PREFIX + exercise)).at(-1);
