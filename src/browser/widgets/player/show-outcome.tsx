/** A map without a clock, which always shows the end of the page's run. */
import { effect } from '@preact/signals';
import { type ComponentChildren, render } from 'preact';
import { useErrorBoundary, useRef } from 'preact/hooks';
import type { Run } from '../../../explain/questions/run.ts';
import { useSize } from '../../base/dom/use-size.ts';
import { buildFilm } from '../../pictures/world/run/film.ts';
import { WorldAt } from '../../pictures/world/run/world-at.tsx';
import type { PageStore } from '../../state/run/page-store.ts';

/**
 * Replaces the build's picture in `place` once there's a run.
 * @param cut returns the part of a run to draw, and may read signals
 */
export function showOutcome(place: HTMLElement, store: PageStore, cut: (run: Run) => Run): void {
  const box = Object.assign(document.createElement('div'), { className: 'player-world' });
  effect(() => {
    const run = store.run.value;
    // The nodes are among the untraced writes, which a run that was stopped early never sends.
    if (!run?.untraced.length) return;
    if (!box.isConnected) place.querySelector('.player-world')?.replaceWith(box);
    render(<Outcome key={run.id} run={cut(run)} />, box);
  });
}

function Outcome({ run }: { readonly run: Run }): ComponentChildren {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  // Catch rendering errors, because a reader's program can put anything into its trace.
  const [error] = useErrorBoundary();
  return (
    <div class="world-box" ref={box}>
      {error ? <p>Couldn’t draw this run.</p> : size && <WorldAt film={buildFilm(run)} zoomsIn {...size} />}
    </div>
  );
}
