/** Shows the reader's own runs in the picture of a puzzle's step: the stuck one for a hint, or all after the win. */

import { type ReadonlySignal, signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import { stepNumber } from '../../../explain/step-number.ts';
import { mount } from '../../base/dom/mount.ts';
import { load } from '../../base/loading/load.ts';
import { browserDisplay, type Clock } from '../../pictures/clock/clock.ts';
import { createFaultClock, currentStopOf, FaultPlayer } from '../../pictures/first-day/fault-player.tsx';
import { buildBookStops, buildPuzzleStop, type PuzzleStop } from '../../pictures/first-day/puzzle-stops.ts';
import { APPROVED, type PageRun } from '../../state/run/run.ts';
import type { RunSlot } from '../../state/run/run-service.ts';
import type { PuzzleState } from './puzzle-state.ts';

/** How much of the picture must be on the screen for it to play. */
const IN_VIEW = 0.6;

/** Fills in the figure that components/Puzzle.astro has made. */
export function connectPicture(
  figure: HTMLElement,
  state: PuzzleState,
  isOpen: ReadonlySignal<boolean>,
): void {
  const slot = state.cell.store.service.want('picture', () => {
    const run = isOpen.value && state.drawnRun.value;
    return !!run && { key: `${run.id}`, run: () => buildStops(state, run) };
  });
  // In a narrow window, the picture opens below the card.
  const isInView = signal(false);
  new IntersectionObserver(
    (entries) => (isInView.value = (entries.at(-1)?.intersectionRatio ?? 0) >= IN_VIEW),
    { threshold: IN_VIEW },
  ).observe(figure);
  const Picture = (): VNode | undefined => {
    const stops = slot.lastResult.value;
    return stops && isOpen.value ? <Player stops={stops} slot={slot} isInView={isInView.value} /> : undefined;
  };
  mount(<Picture />, (host) => figure.prepend(host));
}

async function buildStops(state: PuzzleState, run: PageRun): Promise<PuzzleStop[]> {
  const { index, cell } = state;
  if (!state.isSolved.peek()) return [await buildPuzzleStop(index, run, '')];
  const runs = [...state.stuckRuns.values(), run];
  const own = await Promise.all(runs.map((each) => buildPuzzleStop(index, each, 'Your repair')));
  if (own.length > 1) return own;
  const { bookTextsOf } = await load('the picture', () => import('../../../explain/first-day/repairs.ts'));
  const texts = bookTextsOf(cell.source.original, index);
  const book = await Promise.all(texts.map((text) => state.runAside(text, APPROVED)));
  return [...(await buildBookStops(index, book)).slice(0, -1), ...own];
}

interface PlayerProps {
  readonly stops: readonly PuzzleStop[];
  readonly slot: RunSlot<PuzzleStop[]>;
  readonly isInView: boolean;
}

function Player({ stops, slot, isInView }: PlayerProps): VNode {
  const clock = useMemo(() => createFaultClock(stops), [stops]);
  const started = useRef<Clock | undefined>(undefined);
  useEffect(() => clock.pause, [clock]);
  useEffect(() => {
    if (!isInView || started.current === clock) return;
    started.current = clock;
    if (stops.length > 1 && !browserDisplay.prefersReducedMotion()) clock.play();
  }, [clock, isInView]);
  const stop = currentStopOf({ stops, clock });
  const when =
    stops.length === 1 ? 'intranet' : stop === stops.at(-1) ? 'After your repair' : 'Before your repair';
  const isOld = !slot.result.value && !slot.isPending.value;
  return (
    <>
      <p class="close-up-top">
        <span>
          <b>
            {when}, in step {stepNumber(stop.step)}’s picture.
          </b>{' '}
          {isOld
            ? 'Your files have changed since this run.'
            : stop.isBooks
              ? 'This is the book’s run, because your files already got through.'
              : 'This is your own run.'}
        </span>
      </p>
      <FaultPlayer stops={stops} clock={clock} />
    </>
  );
}
