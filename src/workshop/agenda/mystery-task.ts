/** Converts a mystery (a broken cluster to repair) to a task, whether it's the book's or the instructor's. */
import { progressKey } from '../../explain/mystery-keys.ts';
import type { Mystery } from '../../extras/mysteries/core/format.ts';
import { buildVariant, type MysteryVariant } from '../../extras/mysteries/core/variant.ts';
import type { CatalogTask } from './catalog.ts';

/** A mystery has several variants. A class always plays this one, so that the hints and the answer fit. */
export const CLASS_SEED = 1;

export function toMysteryTask(
  id: string,
  { title, story, hints, causes }: Pick<MysteryVariant, 'title' | 'story' | 'hints' | 'causes'>,
): CatalogTask {
  const code = causes.flatMap(({ fix }) => fix).join('\n');
  return {
    id: `mysteries/${id}`,
    key: progressKey(id),
    title,
    text: story,
    path: `mysteries/play/#${id}/${CLASS_SEED}`,
    hints: hints.map((text) => ({ text })),
    answer: code ? [{ file: 'commands', code }] : [],
    explanation: causes.map(({ explanation }) => explanation).join('\n\n'),
  };
}

/** Builds the task for the variant that a class plays. */
export function buildMysteryTask(id: string, file: Mystery): CatalogTask {
  const mystery = buildVariant(file, CLASS_SEED);
  return { ...toMysteryTask(id, mystery), mystery };
}
