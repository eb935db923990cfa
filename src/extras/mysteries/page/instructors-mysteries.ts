/** The mysteries in the instructor's folder, for the list. */

import { folderMysteryText, type Lesson } from '../../../workshop/client/lesson.ts';
import { parseMystery } from '../core/parse.ts';
import { variantOf } from '../core/variant.ts';
import { type Summary, summaryOf } from './card.tsx';

/** Loads a summary of each mystery, skipping any that are invalid or can't be loaded. */
export async function instructorsMysteries(mysteries: Lesson['mysteries']): Promise<Summary[]> {
  const summaries = await Promise.all(
    mysteries.map(async ({ id }) => {
      const result = parseMystery((await folderMysteryText(id)) ?? '');
      return 'mystery' in result ? [summaryOf(id, variantOf(result.mystery, 1))] : [];
    }),
  );
  return summaries.flat();
}
