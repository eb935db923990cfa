/** The mysteries in the instructor's folder, for the list. */

import { fetchInstructorMystery, type Lesson } from '../../../workshop/client/lesson.ts';
import { parseMystery } from '../core/parse.ts';
import { buildVariant } from '../core/variant.ts';
import { type MysterySummary, summaryOf } from './card.tsx';

/** Loads a summary of each mystery, skipping any that are invalid or can't be loaded. */
export async function loadInstructorsMysteries(mysteries: Lesson['mysteries']): Promise<MysterySummary[]> {
  const summaries = await Promise.all(
    mysteries.map(async ({ id }) => {
      const result = parseMystery((await fetchInstructorMystery(id)) ?? '');
      return 'mystery' in result ? [summaryOf(id, buildVariant(result.mystery, 1))] : [];
    }),
  );
  return summaries.flat();
}
