/** The code that repeats a card's run on the full cluster. It only loads once a run has gaps. */
import { answerCard, type CardCluster } from '../../../explain/bring/card-answer.ts';
import type { RunProgram } from '../../../explain/bring/compare-clusters.ts';
import type { ChapterFiles } from '../../../explain/chapters/files.ts';
import { createRunMap } from '../../widgets/player/run-map.tsx';
import type { FullResult } from './page-state.ts';

export async function askFullCluster(
  card: CardCluster,
  book: ChapterFiles,
  runProgram: RunProgram,
): Promise<FullResult> {
  const answer = await answerCard(card, book, runProgram);
  if (answer.kind !== 'differs') return answer;
  const { run } = answer;
  return { kind: 'differs', run: { ...run, map: createRunMap(run.trace, run.pod) } };
}
