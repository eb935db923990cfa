/** The night's card, and its task for a class. */
import type { CellSource } from '../../browser/widgets/cell/source.ts';
import { FIRST_DAY_KEY } from '../../explain/first-day/puzzles.ts';
import { NIGHT } from '../../explain/night.ts';
import { buildLadder, buildNightCard } from '../../extras/rehearsal/night/book-night.ts';
import { ladderHints } from '../../extras/rehearsal/night/failures.ts';
import type { CatalogTask } from '../../workshop/agenda/catalog.ts';
import { readCardText } from '../programs/card-files.ts';
import { buildAnswerFile } from './workshop/answer-file.ts';

export const readNightCard = (): CellSource => buildNightCard(readCardText(FIRST_DAY_KEY));

export function buildNightTask(): CatalogTask {
  const [, wrapped, , solved] = buildLadder(readNightCard().original);
  const { goal, ...task } = NIGHT;
  return {
    ...task,
    text: goal,
    hints: ladderHints.map((text) => ({ text })),
    // Compared with the bare Pod, every indented line would count as changed.
    answer: [buildAnswerFile('pod.yaml', solved?.manifest ?? '', wrapped?.manifest)],
  };
}
