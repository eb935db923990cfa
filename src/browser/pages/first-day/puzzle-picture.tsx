/** Shows the reader's own runs in the picture of a puzzle's step: the stuck one for a hint, or all after the win. */

import type { ReadonlySignal } from '@preact/signals';
import type { VNode } from 'preact';
import { useEffect, useMemo } from 'preact/hooks';
import { stepNumber } from '../../../explain/step-number.ts';
import { mount } from '../../base/dom/mount.ts';
import { load } from '../../base/loading/load.ts';
import { browserDisplay } from '../../pictures/clock/clock.ts';
import { createFaultClock, currentStopOf, FaultPlayer } from '../../pictures/first-day/fault-player.tsx';
import { buildBookStops, buildPuzzleStop, type PuzzleStop } from '../../pictures/first-day/puzzle-stops.ts';
import { APPROVED, type PageRun } from '../../state/run/run.ts';
import type { RunSlot } from '../../state/run/run-service.ts';
import type { PuzzleState } from './puzzle-state.ts';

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
  const Picture = (): VNode | undefined => {
    const stops = slot.lastResult.value;
    return stops && isOpen.value ? <Player stops={stops} slot={slot} /> : undefined;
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

function Player({ stops, slot }: { stops: readonly PuzzleStop[]; slot: RunSlot<PuzzleStop[]> }): VNode {
  const clock = useMemo(() => createFaultClock(stops), [stops]);
  useEffect(() => {
    if (stops.length > 1 && !browserDisplay.prefersReducedMotion()) clock.play();
    return clock.pause;
  }, [clock]);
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
