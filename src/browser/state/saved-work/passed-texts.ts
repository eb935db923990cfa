/**
 * The last text with which the reader passed an exercise of "Build your own", for its download. The exercise's history
 * can't tell, because typing on changes its newest revision. So these texts have a key of their own.
 */

import { Draft } from './draft.ts';
import type { Origin } from './origin.ts';
import type { PageWork } from './page-work.ts';
import type { Revision } from './revision.ts';

const PREFIX = 'Passed: ';

export const isPassedText = (key: string): boolean => key.startsWith(PREFIX);

export async function keepPassedText(
  work: PageWork,
  exercise: string,
  text: string,
  origin: Origin,
): Promise<void> {
  const last = await passedRevision(work, exercise);
  if (last?.text !== text || last.waitsForRun)
    await Draft.saveCopy(work, { key: PREFIX + exercise, original: '' }, { text, reason: 'typed', origin });
}

export const passedRevision = async (
  work: Pick<PageWork, 'history'>,
  exercise: string,
): Promise<Revision | undefined> => (await work.history(PREFIX + exercise)).at(-1);
