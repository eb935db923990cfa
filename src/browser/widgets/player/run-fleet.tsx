/**
 * The Playground's picture: the Pods and nodes at each stop of the animation, below a table of workloads such
 * as Deployments.
 */
import type { ComponentChildren } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { fleetsAt } from '../../../explain/questions/fleet.ts';
import { formatClusterTime } from '../../../runtime/format-time.ts';
import { useSize } from '../../base/dom/use-size.ts';
import { FleetPicture } from '../../pictures/fleet/fleet-picture.tsx';
import { BOARD, Board } from '../../pictures/world/run/board.tsx';
import type { BoardRow, Census } from '../../pictures/world/run/census.ts';
import type { PlayerPlayback } from './playback.ts';

const MOST_ROWS = 4;

/**
 * Returns the table's rows without a Deployment's ReplicaSets, because the Pods already show their version.
 */
const rowsOf = ({ rows }: Census): BoardRow[] => rows.filter(({ isChild }) => !isChild);

export function RunFleet({ playback }: { readonly playback: PlayerPlayback }): ComponentChildren {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const [film, run, time] = [playback.film.value, playback.run.value, playback.clock.time.value];
  const stops = useMemo(
    () =>
      fleetsAt(
        run,
        film.stops.map(({ position }) => position),
      ).map((fleet, index) => ({
        fleet,
        micros: (film.stops[index]?.at ?? 0) - (film.stops[0]?.at ?? 0),
      })),
    [film, run],
  );
  const index = Math.min(playback.stop.value, stops.length - 1);
  const census = film.stops[index]?.census;
  const rows = census ? rowsOf(census) : [];
  const mostRows = Math.min(MOST_ROWS, Math.max(1, ...film.stops.map((stop) => rowsOf(stop.census).length)));
  const top = mostRows * BOARD.row + BOARD.padding;
  return (
    <div class="world-box" ref={box}>
      {size && (
        <div class="world">
          <div style={{ paddingBlockStart: `${top}px` }}>
            <FleetPicture
              namesPods
              stops={stops}
              time={Math.min(time, index)}
              width={size.width}
              height={Math.max(120, size.height - top)}
            />
          </div>
          {rows.length > 0 && <Board rows={rows} letters={[]} most={MOST_ROWS} />}
          <p class="world-time">+{formatClusterTime(stops[index]?.micros ?? 0)}</p>
        </div>
      )}
    </div>
  );
}
