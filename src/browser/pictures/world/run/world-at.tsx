/**
 * Draws the 3D cluster at any moment of a run: its nodes and Pods, writes and watch events, and who owns
 * what.
 */
import type { ComponentChildren } from 'preact';
import { useRef } from 'preact/hooks';
import { formatClusterTime } from '../../../../runtime/format-time.ts';
import { useSize } from '../../../base/dom/use-size.ts';
import type { Clock } from '../../clock/clock.ts';
import { shifted } from '../../shapes/projection.ts';
import { type Camera, clusterShot, fitCamera, onScreen, type ScreenBox } from '../camera.ts';
import { inPlot, middleOf, placeOf } from '../floor-plan.ts';
import { type Label, placeLabels } from '../labels.ts';
import type { WorldLayout } from '../layout.ts';
import { Labels, Scenery } from '../picture.tsx';
import type { WorldState } from '../state.ts';
import { BOARD, Board } from './board.tsx';
import type { BoardRow, Census } from './census.ts';
import type { Film } from './film.ts';
import { frameAt } from './frame.ts';

export interface WorldAtProps {
  readonly film: Film;
  /** The time to draw, in stops: 1.5 is halfway from stop 1 to stop 2. By default, the film's end. */
  readonly time?: number;
  readonly width: number;
  readonly height: number;
  /** Whether a small picture zooms in on what has gone wrong. It's for stills, because the camera would jump. */
  readonly zoomsIn?: boolean;
}

const MAX_ROWS = 6;
/** How far `zoomsIn` shows the ground around its subject, in each direction. */
const SURROUNDINGS = 215;

/** Draws one frame. Pods have the attribute `data-pod="namespace/name"`, and nodes have `data-node`. */
export function WorldAt({
  film,
  time = film.stops.length,
  width,
  height,
  zoomsIn,
}: WorldAtProps): ComponentChildren {
  const { state, labels, census, now } = frameAt(film, time);
  // If all Pods have one owner, hide child rows such as the ReplicaSet's, which would repeat their parent's.
  const rowsOf = ({ rows }: Census): BoardRow[] =>
    rows.filter(({ isChild }) => !isChild || film.letters.size > 0);
  const rows = rowsOf(census);
  const isSmall = width < 560 || height < 400;
  const most = isSmall ? MAX_ROWS - 2 : MAX_ROWS;
  const heightOf = (rows: number): number => (rows ? Math.min(rows, most) * BOARD.row + BOARD.padding : 0);
  // `Board` sits in the empty top corner. Move the cluster down if the board at its tallest wouldn't fit.
  const board = heightOf(Math.max(...film.stops.map((stop) => rowsOf(stop.census).length)));
  const top = Math.max(20, board - Math.max(0, (width * 0.56 - BOARD.width) * 0.5));
  const { plots, end } = film.layout;
  const shot = [
    ...clusterShot(film.layout),
    [-310, -50, 0] as const,
    ...plots.map(({ at, depth }) => shifted(at, 60, depth + 50, -20)),
  ];
  // Only include the edges of the ground if the picture is large enough.
  if (!isSmall) shot.push([-326, -78, 0], [end[0] - 24, end[1] - 24, 0], [-20, end[1] - 23, -24]);
  const problems = labels.filter(({ tone }) => tone === 'bad');
  const subject = zoomsIn && isSmall ? problems[0]?.at : undefined;
  const closeShot = subject && [-SURROUNDINGS, SURROUNDINGS].map((up) => shifted(subject, 0, 0, up));
  const camera = fitCamera(closeShot ?? shot, {
    left: 4,
    top: Math.min(top, height / 3),
    right: width - 10,
    bottom: height - 6,
  });
  const taken = [
    { left: 0, top: 0, right: BOARD.width + 12, bottom: heightOf(rows.length) },
    { left: width - 80, top: 0, right: width, bottom: 40 },
    ...podBoxes(film.layout, state, camera),
  ];
  const bounds = { left: 4, top: 4, right: width - 4, bottom: height - 4 };
  const isInView = ({ at, look }: Label): boolean => {
    // In a very low picture, the nodes are closer together than their names would be.
    if (look === 'plain' && height < 200) return false;
    const [x, y] = onScreen(camera, at);
    return !subject || (x > 0 && x < width && y > 0 && y < height);
  };
  const summary = problems.map(({ text, note = '' }) => ` ${`${text} ${note}`.trim()}.`).join('');
  const ready = census.pods.filter(({ state }) => state === 'ready').length;
  return (
    <div class="world" data-small={isSmall ? '' : undefined}>
      <svg
        width={width}
        height={height}
        viewBox={`0 0 ${width} ${height}`}
        role="img"
        aria-label={`The cluster. Nodes: ${census.nodes.length}. Pods: ${census.pods.length}. Ready: ${ready}.${summary}`}
      >
        <Scenery layout={film.layout} state={state} camera={camera} />
      </svg>
      <svg
        class="world-labels"
        width={width}
        height={height}
        viewBox={`0 0 ${width} ${height}`}
        aria-hidden="true"
      >
        <Labels labels={placeLabels(labels.filter(isInView), camera, { bounds, taken, isSmall })} />
      </svg>
      {rows.length > 0 && (
        <Board rows={rows} letters={rows.map(({ uid }) => film.letters.get(uid))} most={most} />
      )}
      <p class="world-time">+{formatClusterTime(now - (film.stops[0]?.at ?? 0))}</p>
    </div>
  );
}

/** Returns where the Pods are on the screen. It leaves out the tiny ones on nodes that share a plot. */
function podBoxes({ plots }: WorldLayout, { nodes }: WorldState, camera: Camera): ScreenBox[] {
  return plots.flatMap((plot) => {
    const [node = '', another] = plot.nodes;
    const host = nodes[node];
    if (!host || another) return [];
    return host.pods.map(({ place }) => {
      const area = placeOf(plot, node, host, place);
      const [x, y] = onScreen(camera, inPlot(plot, middleOf(area)));
      const side = area.width * camera.zoom;
      return { left: x - 0.6 * side, top: y - 0.7 * side, right: x + 0.6 * side, bottom: y + 0.42 * side };
    });
  });
}

/** Draws the film at the clock's time, sized to its container. The clock must use the film's stops. */
export function RunWorld({ film, clock }: { readonly film: Film; readonly clock: Clock }): ComponentChildren {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  return (
    <div class="world-box" ref={box}>
      {size && <WorldAt film={film} time={clock.time.value} {...size} />}
    </div>
  );
}
