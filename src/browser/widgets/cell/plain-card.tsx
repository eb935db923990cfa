/** The card of an example or an exercise, which has its result in a second column. */
import { render, type VNode } from 'preact';
import { load } from '../../base/loading/load.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import { noteUsedSolution } from '../../state/saved-work/used-solutions.ts';
import { CardButtons, CardText, CardTypeProblem } from './card.tsx';
import { CardCalls, CardResult } from './card-output.tsx';
import type { Cell } from './cell.ts';
import { type CellElement, createCell, readCellSource, showCard, stepAround } from './cell-element.tsx';
import type { TokensByLine } from './code-lines.tsx';
import { createExerciseJudge } from './exercise-task.ts';
import type { CardKind } from './kind.ts';
import { connectButton, connectSuggestion, drawReferenceLink } from './suggestion.tsx';

/** A part of the control plane that readers build in the course. */
export const COURSE_CARD: CardKind = { isCompact: true, download: 'file' };

export function openPlainCard(
  element: CellElement,
  kind?: CardKind,
  source = readCellSource(element),
  colors?: TokensByLine,
): void {
  const { key, check, solution = '' } = source;
  const cell = createCell(element, kind ?? { prefersContainer: stepAround(element) > 0 && !check }, source);
  const View = (props: { readonly colors: TokensByLine }): VNode => (
    <>
      <CardText cell={cell} {...props}>
        {drawReferenceLink(element)}
      </CardText>
      <CardButtons cell={cell} mark={check && <SolvedMark cell={cell} />} />
      <CardTypeProblem cell={cell} />
    </>
  );
  showCard(element, View, colors);
  render(
    <>
      <CardResult cell={cell} dock="while typing" />
      <CardCalls cell={cell} />
    </>,
    element.querySelector('.beside > .live') as Element,
  );
  connectSuggestion(element, '.change');
  connectButton(element, 'solution', () => cell.replace('solution', solution));
  element.querySelector('.solution')?.addEventListener('toggle', () => noteUsedSolution(key));
  if (!check) return;
  cell.tasks.judgeWith(createExerciseJudge(cell));
  checkAfterCommands(cell);
}

function SolvedMark({ cell }: { readonly cell: Cell }): VNode | null {
  const { key } = cell.source;
  const isSolved =
    key in pageProgress().marker.value.solved ||
    (cell.tasks.statusOf(key)?.state === 'done' && !isForeign(cell.origin.value));
  return isSolved ? <span class="solved">✓ solved</span> : null;
}

/**
 * Checks the exercise again after each terminal command, because a command can solve it or break the
 * solution.
 */
function checkAfterCommands(cell: Cell): void {
  cell.store.answer.subscribe(async (answer) => {
    const run = answer && cell.store.runOf(cell.state);
    if (run) await (await load('the output', () => import('./explain.ts'))).checkExercise(cell, run);
  });
}
