/**
 * The parts of a card's result that are only needed after an edit or an error. They're lazy-loaded, so that
 * the first run doesn't wait for them.
 */

import { describeSameOutput, diffLines, OUTPUT_DIFFERS } from '../../../explain/change/output-changes.ts';
import { readOutputLines } from '../../../explain/change/output-lines.ts';
import { outputText } from '../../../explain/change/output-text.ts';
import { describeRenamedPod } from '../../../explain/change/renamed-pod.ts';
import type { SentencePart } from '../../../explain/change/sentence.ts';
import { describeSuggestedChange } from '../../../explain/change/written-sentence.ts';
import { hasBrokenYaml } from '../../../explain/questions/half-typed.ts';
import type { CardResultData } from '../../state/run/card-result.ts';
import type { PageRun } from '../../state/run/run.ts';
import type { Cell } from './cell.ts';
import { suggestedText } from './source.ts';

export { describeExerciseResult } from '../../../explain/change/written-sentence.ts';
export { MarkedOutput } from '../../pictures/output/marked-output.tsx';
export { dockResult } from './dock.ts';
export { showFailedCall } from './failed-calls.ts';
export { explainMistakes } from './mistakes.ts';
export { PodTable } from './pod-table.tsx';
export { saveSolved } from './save-solved.ts';
export { findSuggestedLine } from './suggested-line.ts';

/**
 * Changed lines aren't highlighted in output longer than this, because drawing them would slow down typing.
 */
const MARKED_CHARS_MAX = 20_000;

/**
 * Diffs a step's output against the original program's. That output was saved at build time, so no second run
 * is needed.
 */
export function markOutput(
  { source, runs }: Cell,
  run: PageRun,
): Pick<CardResultData, 'lines' | 'outputChange' | 'renamedPod'> {
  const isWhole = run.status === 'done' && !run.from && !hasBrokenYaml(run.events);
  if (!source.bookLines || !run.cell?.original || !isWhole || (runs.seed.peek() ?? 1) !== 1) return {};
  if (outputText(run.outputs).length > MARKED_CHARS_MAX) return {};
  const outputLines = readOutputLines(run);
  const lines = diffLines(source.bookLines, outputLines);
  // The lines about a renamed Pod are missing, but crossing them out would suggest that its fields were removed.
  const renamedPod = describeRenamedPod(run.events);
  if (renamedPod) return { lines: lines.filter(({ change }) => change !== 'gone'), renamedPod };
  const isSame = !lines.some(({ change }) => change);
  return {
    lines,
    outputChange: isSame ? [describeSameOutput(source.bookLines, outputLines)] : OUTPUT_DIFFERS,
  };
}

/**
 * Returns the author's prewritten summary of the result, if this run shows the card's suggested change.
 */
export function findAuthoredSentence(
  { source, runs }: Cell,
  run: PageRun,
): readonly SentencePart[] | undefined {
  const isAsTested =
    run.status === 'done' && !run.from && run.cell?.original && (runs.seed.peek() ?? 1) === 1;
  if (!isAsTested || !source.outcome) return undefined;
  return describeSuggestedChange(source.outcome, suggestedText(source), {
    code: run.cell?.code ?? '',
    output: outputText(run.outputs),
  });
}
