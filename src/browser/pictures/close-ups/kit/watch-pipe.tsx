/** Draws a watch as a pipe that carries copies of objects from the API server to a watcher. */
import type { ComponentChildren } from 'preact';
import { Line } from '../../shapes/block.tsx';
import { At, pointAlong, type Spot, Wire } from './place.tsx';

const ARROWS = [0.3, 0.55, 0.8];

/** Draws the pipe along the polyline `way`, which must start at the API server. */
export const WatchPipe = ({ way }: { way: readonly Spot[] }): ComponentChildren => (
  <g data-tone="server">
    <Wire way={way} width={12} />
    <Wire way={way} width={9} isPale />
    {ARROWS.map((share) => {
      const [from, to] = [pointAlong(way, share), pointAlong(way, share + 0.01)];
      return (
        <At key={share} spot={from} turn={(Math.atan2(to[1] - from[1], to[0] - from[0]) * 180) / Math.PI}>
          <Line d="M-2-3 2 0-2 3" color="var(--accent)" width={2} />
        </At>
      );
    })}
  </g>
);
