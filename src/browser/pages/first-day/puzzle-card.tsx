/** A puzzle's card. It lists no calls, and gives no advice or comparison, because those could give a repair away. */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { VNode } from 'preact';
import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import { CardButtons, CardText, CardTypeProblem } from '../../widgets/cell/card.tsx';
import { CardResult } from '../../widgets/cell/card-output.tsx';
import { type CellElement, createCell, showCard } from '../../widgets/cell/cell-element.tsx';
import type { CardKind } from '../../widgets/cell/kind.ts';

export const CLUSTER = { title: 'the company’s cluster', isClusterTitle: true } as const;

/** The puzzle's verdict, and the text that Reset restores. Undefined until connect-puzzle.tsx has loaded. */
export const livePuzzle = signal<{ verdict: VNode; start: ReadonlySignal<string> } | undefined>(undefined);

export const PUZZLE_CARD: CardKind = {
  comparison: 'none',
  // Longer than other cards' pause, because a half-typed value often gets a verdict of its own.
  reruns: { pauseMs: 600 },
  reset: { findText: () => livePuzzle.value?.start.value },
  // Most of a run is the book's own setup, so it gets the time that the book's programs get.
  amendRun: async (request) => ({
    ...request,
    ...CLUSTER,
    timeoutMs: request.timeoutMs ?? BOOK_RUN_TIMEOUT_MS,
  }),
};

export function openPuzzleCard(element: CellElement): void {
  const cell = createCell(element, PUZZLE_CARD);
  showCard(element, ({ colors }) => (
    <>
      <CardText cell={cell} colors={colors} />
      <CardButtons cell={cell} successText="Ran on a fresh cluster" />
      <CardTypeProblem cell={cell} />
      <CardResult cell={cell} dock="always" hidesAdvice hint={livePuzzle.value?.verdict} />
    </>
  ));
}
