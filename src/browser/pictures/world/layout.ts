/**
 * Lays out the 3D picture of the cluster, in `[u, v, z]` coordinates (see projection.ts). The scheduler and
 * controllers are on one side of the API server, and the nodes on the other. Writes are drawn as roads and
 * watches as pipes, all of which end at the API server.
 */
import { type Point, shifted, sideways } from '../shapes/projection.ts';
import type { Tone } from '../shapes/tone.ts';
import { arcBetween, type Way, wayThrough } from './way.ts';

/** Heights above the ground: the API server's floor, the pipes, and the other components' floors. */
export const DECK = 14;
export const PIPE = 24;
export const FLOOR = 10;

/** Positions on the `u` axis: the API server's five checks (gates), its tower for watches, and etcd. */
export const GATES = [72, 134, 196, 258, 320] as const;
export const TOWER = 490;
export const TOWER_RADIUS = 64;
export const ETCD = 722;
export const DISK: Point = [ETCD, 0, 78];
export const LAPTOP: Point = [-300, -46, 0];

/**
 * Returns the position of the stack that shows a node's scheduler score. The stacks line up on screen, so
 * that their heights can be compared.
 */
export const scoreAt = (index: number): Point => sideways([30, -407, FLOOR], index * 56);

/** A program that writes to the API server. */
export interface Writer {
  readonly id: string;
  readonly tone: Tone;
  /** The path from the program to the API server's door. */
  readonly road: Way;
  /** The full path of a write: along `road`, and on through the gates to etcd. */
  readonly write: Way;
}

/** A program that both writes to the API server and watches it. */
export interface Station extends Writer {
  readonly at: Point;
  readonly roof: Point;
  readonly pipe: Way;
  /** The path of a watch event: from etcd through the pipe to the program's roof. */
  readonly copy: Way;
}

/** The ground for one node, or for a group of them if there are many. */
export interface Plot {
  readonly nodes: readonly string[];
  readonly at: Point;
  readonly width: number;
  readonly depth: number;
  readonly isSmall: boolean;
  readonly kubelet: Station;
  /** The path of an image pull, from the registry to the node. */
  readonly pull: Way;
}

export interface WorldLayout {
  readonly kubectl: Writer;
  readonly scheduler: Station;
  readonly controllers: readonly [Station, Station];
  readonly plots: readonly Plot[];
  readonly registry: Point;
  /** The largest `u` and `v` of the ground under the cluster. */
  readonly end: readonly [u: number, v: number];
}

export interface NodeToPlace {
  readonly name: string;
  /** Whether to draw the node small, as for an idle control-plane node. */
  readonly isSmall?: boolean;
  /** Whether the story follows this node, in which case it's never grouped with others. */
  readonly isFollowed?: boolean;
}

const MAX_PLOTS = 5;
export const NODES_V = 292;
export const NODE_SIZE = [250, 215] as const;
const SMALL_SIZE = [100, 120] as const;
const GROUP_SIZE = [250, 340] as const;
const PLOT_GAP = 22;

export function buildWorldLayout(nodes: readonly NodeToPlace[]): WorldLayout {
  const groups = groupNodes(nodes);
  const sizes = groups.map((group) =>
    group.length > 1 ? GROUP_SIZE : group[0]?.isSmall ? SMALL_SIZE : NODE_SIZE,
  );
  const startOf = (index: number): number =>
    sizes.slice(0, index).reduce((u, [width]) => u + width + PLOT_GAP, 0);
  const endV = NODES_V + Math.max(NODE_SIZE[1], ...sizes.map(([, depth]) => depth)) + 50;
  const followed = Math.max(
    0,
    groups.findIndex(([node]) => node?.isFollowed),
  );
  const registry: Point = [270 + startOf(followed) / 2, endV + 64, 0];
  const plots = groups.map((group, index): Plot => {
    const [width, depth] = sizes[index] ?? NODE_SIZE;
    const at: Point = [startOf(index), NODES_V, FLOOR];
    // Pipes don't cross, because the one that goes farthest turns first.
    const lane = 196 + 26 * (at[0] < TOWER - 64 ? index : groups.length - 1 - index);
    const outlet = TOWER + (index - (groups.length - 1) / 2) * 21;
    return {
      nodes: group.map(({ name }) => name),
      at,
      width,
      depth,
      isSmall: sizes[index] === SMALL_SIZE,
      kubelet: buildStation(`plot-${index}`, 'kubelet', shifted(at, 20, 18), outlet, lane),
      pull: arcBetween(shifted(registry, 44, 50, 56), shifted(at, width - 42, 44, 20), 70),
    };
  });
  return {
    kubectl: buildWriter('kubectl', 'kubectl', [
      [-160, 0, 0],
      [10, 0, 0],
    ]),
    scheduler: buildStation('scheduler', 'scheduler', [282, -336, FLOOR], 470, -226),
    controllers: [
      buildStation('controller-0', 'scheduler', [500, -346, FLOOR], 492, -250),
      buildStation('controller-1', 'scheduler', [630, -346, FLOOR], 514, -222),
    ],
    plots,
    registry,
    end: [Math.max(868, startOf(groups.length) + (sizes.at(-1) === SMALL_SIZE ? 0 : 44)), endV],
  };
}

export const plotOf = ({ plots }: WorldLayout, node: string | undefined): Plot | undefined =>
  plots.find(({ nodes }) => node !== undefined && nodes.includes(node));

/**
 * Splits the nodes into one group per plot, small nodes last. They only share plots above `MAX_PLOTS` nodes.
 */
function groupNodes(nodes: readonly NodeToPlace[]): NodeToPlace[][] {
  const ordered = nodes.toSorted((a, b) => Number(a.isSmall ?? false) - Number(b.isSmall ?? false));
  if (ordered.length <= MAX_PLOTS) return ordered.map((node) => [node]);
  const followed = ordered.filter(({ isFollowed }) => isFollowed).map((node) => [node]);
  const rest = ordered.filter(({ isFollowed }) => !isFollowed);
  const count = Math.min(MAX_PLOTS - 1 - followed.length, Math.floor(rest.length / 2));
  const cut = (group: number): number => Math.ceil((group * rest.length) / count);
  return [
    ...followed,
    ...Array.from({ length: count }, (_, group) => rest.slice(cut(group), cut(group + 1))),
  ];
}

function buildWriter(id: string, tone: Tone, corners: readonly Point[]): Writer {
  const lane = corners.at(-1)?.[1] ?? 0;
  const inside: Point[] = [[36, lane, DECK], [GATES[0], 0, DECK], [ETCD - 60, 0, DECK], DISK];
  return { id, tone, road: wayThrough(corners, 28), write: wayThrough([...corners, ...inside], 28) };
}

/** Builds a station's paths. Its pipe leaves the API server at `u = outlet`, and runs along `v = lane`. */
export function buildStation(id: string, tone: Tone, at: Point, outlet: number, lane: number): Station {
  const [u, v] = at;
  const isBehind = v < 0;
  const [door, street, entrance] = isBehind ? [v + 76, -178, -27] : [NODES_V, 142, 27];
  const wall = Math.sqrt(TOWER_RADIUS ** 2 - (outlet - TOWER) ** 2);
  const pipe: Point[] = [
    [outlet, isBehind ? -wall + 16 : wall - 2, PIPE],
    [outlet, lane, PIPE],
    [u + 43, lane, PIPE],
    [u + 43, isBehind ? v + 56 : v + 2, PIPE],
  ];
  const roof = shifted(at, 30, 28, 86);
  const road: Point[] = [
    [u + 8, door, 0],
    [u + 8, street, 0],
    [-42, street, 0],
    [-42, entrance, 0],
    [10, entrance, 0],
  ];
  return {
    ...buildWriter(id, tone, road),
    at,
    roof,
    pipe: wayThrough(pipe, 20),
    copy: wayThrough([[ETCD - 50, 0, DECK], [TOWER, 0, DECK], ...pipe, roof], 20),
  };
}
