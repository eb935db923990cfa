/**
 * The last text with which the reader passed an exercise of "Build your own", for its download. The exercise's history
 * can't tell, because typing on changes its newest revision. So these texts have a key of their own.
 */
import type { PageWork } from './page-work.ts';
import { type Revision, revise } from './revision.ts';

const PREFIX = 'Passed: ';

export const isPassedText = (key: string): boolean => key.startsWith(PREFIX);

export async function keepPassedText(
  work: PageWork,
  exercise: string,
  text: string,
  isFromOutside = false,
): Promise<void> {
  const cell = PREFIX + exercise;
  const last = (await work.history(cell)).at(-1);
  const marks = { waitsForRun: false, ...(isFromOutside && { isFromOutside }) };
  if (last?.text !== text || last.waitsForRun)
    await work.keep(revise(last, { cell, tab: work.tab, reason: 'typed', text, ...marks }, Date.now()));
}

export const passedRevision = async (
  work: Pick<PageWork, 'history'>,
  exercise: string,
): Promise<Revision | undefined> => (await work.history(PREFIX + exercise)).at(-1);
