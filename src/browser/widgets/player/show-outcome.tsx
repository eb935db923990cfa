/** A map without a clock, which always shows the end of the page's run. */
import { type ComponentChildren, render } from 'preact';
import { useErrorBoundary, useRef } from 'preact/hooks';
import { useSize } from '../../base/dom/use-size.ts';
import { buildFilm } from '../../pictures/world/run/film.ts';
import { WorldAt } from '../../pictures/world/run/world-at.tsx';
import type { PageStore } from '../../state/run/page-store.ts';
import type { PageRun } from '../../state/run/run.ts';

/** Replaces the build's picture in `place` once there's a run. */
export function showOutcome(place: HTMLElement, store: PageStore): void {
  const box = Object.assign(document.createElement('div'), { className: 'player-world' });
  store.run.subscribe((run) => {
    // The nodes are among the untraced writes, which a run that was stopped early never sends.
    if (!run?.untraced.length) return;
    if (!box.isConnected) place.querySelector('.player-world')?.replaceWith(box);
    render(<Outcome key={run.id} run={run} />, box);
  });
}

function Outcome({ run }: { readonly run: PageRun }): ComponentChildren {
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
