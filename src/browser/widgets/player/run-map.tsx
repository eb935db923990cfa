/** The map of one finished run, for a page that draws its own caption and slider. It needs world.css. */
import type { VNode } from 'preact';
import { useErrorBoundary } from 'preact/hooks';
import type { Run } from '../../../explain/questions/run.ts';
import { type Clock, createClock } from '../../pictures/clock/clock.ts';
import { describeChanges } from '../../pictures/world/run/changes.ts';
import { buildFilm, restOnPod } from '../../pictures/world/run/film.ts';
import { RunWorld } from '../../pictures/world/run/world-at.tsx';

export interface RunMap {
  /** It's paused at the run's end. */
  readonly clock: Clock;
  readonly View: () => VNode;
  /** Says what has happened at one of the clock's stops. */
  describe(stop: number): string;
}

/** @param pod the name of the Pod that the last frame points out */
export function createRunMap(run: Run, pod: string | undefined): RunMap {
  const film = restOnPod(buildFilm(run), pod);
  const clock = createClock(film.stops.map((stop) => ({ ...stop, name: '' })));
  return {
    clock,
    View() {
      // Catch rendering errors, because a reader's program can put anything into its trace.
      const [error] = useErrorBoundary();
      return error ? <p>Couldn’t draw this run.</p> : <RunWorld film={film} clock={clock} />;
    },
    describe: (stop) =>
      describeChanges(film.stops[stop]?.changes ?? [])
        .join(' ')
        .trim() || 'Nothing has happened yet',
  };
}
