/** Runs the book's way through a puzzle at build time. */

import { FIRST_DAY_KEY } from '../../explain/first-day/puzzles.ts';
import { bookTextsOf } from '../../explain/first-day/repairs.ts';
import type { Run } from '../../explain/questions/run.ts';
import { readCardText } from '../programs/card-files.ts';
import { prerender } from '../programs/prerender.ts';

/** Returns the run at the start of the puzzle at `index`, and one after each of the book's edits. */
export const prerenderPuzzle = (index: number): Promise<Run[]> =>
  Promise.all(
    bookTextsOf(readCardText(FIRST_DAY_KEY), index).map(async (text) => {
      const { trace, untraced } = await prerender(`content/cells/${FIRST_DAY_KEY}`, { text });
      return { events: trace, untraced };
    }),
  );
