/**
 * Measures and places callouts, which are labels that can hold a small table. Unlike the story's labels,
 * they grow with the reader's Pods, so a callout that doesn't fit loses rows, or is left out.
 */
import type { ChapterFile } from '../../../../explain/chapters/chapters.ts';
import { clamp, mix } from '../../clock/motion.ts';
import type { Point, ScreenPoint } from '../../shapes/projection.ts';
import type { Tone } from '../../shapes/tone.ts';
import { onScreen, type ScreenBox } from '../camera.ts';
import { estimateEmWidth, overlap } from '../labels.ts';
import type { ChapterView } from './view.ts';

export interface CalloutRow {
  readonly cells: readonly string[];
  readonly tone?: Tone | undefined;
  /** Whether the latest event was about this row. It's then highlighted. */
  readonly isCurrent?: boolean;
}

export interface Callout {
  readonly title: string;
  /** Centered lines below the title. */
  readonly notes?: readonly string[];
  readonly rows?: readonly CalloutRow[];
  /** How many lines the table keeps when space runs out. */
  readonly minRows?: number;
  readonly tone: Tone;
  /** Whether it's filled with its tone. */
  readonly isLoud?: boolean;
  /** Whether it's gray, as are the files that the shot isn't about. */
  readonly isQuiet?: boolean;
  /** Whether it heads a group of callouts. It then has no line to `at`. */
  readonly isHeading?: boolean;
  readonly file?: ChapterFile;
  readonly at: Point;
  /** The preferred gap from `at`, in em. For example, `[0, -1]` is centered, and ends 1 em above `at`. */
  readonly gap: ScreenPoint;
  /** Whether to show it even if there's only room far from `at`. */
  readonly isEssential?: boolean;
}

export interface PlacedCallout extends Callout {
  readonly box: ScreenBox;
  /** Where `at` appears. */
  readonly anchor: ScreenPoint;
  /** The left edge of each column of `rows`, in px from the callout's left edge. */
  readonly columns: readonly number[];
}

type Viewport = Pick<ChapterView, 'camera' | 'fontSize' | 'width' | 'height'>;

/** These lengths are in em. */
export const LINE_HEIGHT = 1.2;
export const PADDING = 0.45;
export const COLUMN_GAP = 0.6;
const FARTHEST_MOVE = 4;

const MARGIN_PX = 8;

/** What a layout loses by cutting a table to one line, or hiding an essential callout, as a distance in em. */
const CUT_TABLE_COST = 10;
const MISSING_COST = 1000;
/** How far a callout moves, in em, so that no line passes behind a callout. */
const CROSSING_COST = 8;

/** Places callouts, and shortens their tables if that keeps them much closer to the things that they label. */
export function placeCallouts(
  callouts: readonly Callout[],
  view: Viewport,
  obstacles: readonly ScreenBox[],
): PlacedCallout[] {
  const longest = Math.max(...callouts.map(({ rows = [] }) => rows.length));
  const most = clamp(Math.floor(view.height / view.fontSize / 4), 1, longest);
  let best = placeInOrder(callouts, view, obstacles, most);
  for (let limit = most - 1; limit > 0 && best.cost > 0; limit--) {
    const shorter = placeInOrder(callouts, view, obstacles, limit);
    if (shorter.cost < best.cost) best = shorter;
  }
  return best.placed;
}

/** Gives each callout the free spot that's nearest to the one that it prefers. */
function placeInOrder(
  callouts: readonly Callout[],
  view: Viewport,
  obstacles: readonly ScreenBox[],
  rowLimit: number,
): { placed: PlacedCallout[]; cost: number } {
  const { fontSize } = view;
  const anchors = callouts.filter(({ isEssential, isHeading }) => isEssential && !isHeading);
  const taken = [...obstacles, ...anchors.map(({ at }) => dotAt(onScreen(view.camera, at)))];
  const placed: PlacedCallout[] = [];
  const leaders: ScreenBox[] = [];
  let cost = 0;
  const startOf = (anchor: number, gap: number, length: number, end: number): number =>
    clamp(anchor + gap * fontSize + ((Math.sign(gap) - 1) * length) / 2, 0, end - length);
  for (const callout of callouts) {
    const { rows = [], gap, isEssential } = callout;
    const [x, y] = onScreen(view.camera, callout.at);
    const isVisible = x > 0 && x < view.width && y > 0 && y < view.height;
    if (!isVisible) continue;
    const shown = { ...callout, rows: limitRows(rows, Math.max(rowLimit, callout.minRows ?? 1)) };
    const { size, columns } = measure(shown, fontSize);
    const [left, top] = [startOf(x, gap[0], size[0], view.width), startOf(y, gap[1], size[1], view.height)];
    const leaderTo = (box: ScreenBox): ScreenBox[] => (callout.isHeading ? [] : traceLeader([x, y], box));
    // A line that passes behind another callout would seem to start there.
    const crosses = (box: ScreenBox): boolean =>
      leaders.some((dot) => overlap(dot, box)) ||
      leaderTo(box).some((dot) => placed.some((other) => overlap(dot, other.box)));
    const farthest = isEssential ? Infinity : FARTHEST_MOVE * fontSize;
    const box = findFreeBox([left, top], size, view, taken, farthest, crosses);
    if (!box) {
      if (isEssential) cost += MISSING_COST;
      continue;
    }
    const excess = Math.max(0, Math.hypot(box.left - left, box.top - top) / fontSize - FARTHEST_MOVE);
    // A table that's far away seems to belong to something else.
    cost += rows.length ? excess ** 2 : excess;
    // The first rows matter most, so hiding them costs more.
    if (shown.rows !== rows) cost += CUT_TABLE_COST / rowLimit;
    taken.push(box);
    leaders.push(...leaderTo(box));
    placed.push({ ...shown, box, columns, anchor: [x, y] });
  }
  return { placed, cost };
}

/** Returns where the line from `anchor` ends, just inside its callout's box. */
export const leaderEndOf = ([x, y]: ScreenPoint, box: ScreenBox): ScreenPoint => [
  clamp(x, box.left + 3, box.right - 3),
  clamp(y, box.top + 3, box.bottom - 3),
];

const dotAt = ([x, y]: ScreenPoint): ScreenBox => ({ left: x, top: y, right: x, bottom: y });

/** Returns a few points along a callout's line, as empty boxes. */
function traceLeader(anchor: ScreenPoint, box: ScreenBox): ScreenBox[] {
  const [x, y] = leaderEndOf(anchor, box);
  return [0, 0.2, 0.4, 0.6, 0.8].map((share) => dotAt([mix(anchor[0], x, share), mix(anchor[1], y, share)]));
}

/** Shortens a table to `limit` lines. It prefers the current row, then problems, the newest and the oldest. */
function limitRows(rows: readonly CalloutRow[], limit: number): readonly CalloutRow[] {
  if (rows.length <= limit) return rows;
  const rank = (row: CalloutRow): number =>
    row.isCurrent ? 3 : row.tone === 'bad' ? 2 : Number(row === rows.at(-1));
  const shown = rows.toSorted((a, b) => rank(b) - rank(a)).slice(0, limit - 1);
  const rest = shown.length ? `and ${rows.length - shown.length} more` : `${rows.length} Pods`;
  return [...rows.filter((row) => shown.includes(row)), { cells: [rest] }];
}

/** Estimates a text's width in em. Characters such as CJK and emoji are about twice as wide as Latin ones. */
const widthOf = (text = ''): number => estimateEmWidth(text.replace(/[\u2500-\uffff@%]/g, 'nn')) * 1.03;

function measure(
  { title, notes = [], rows = [], file }: Callout,
  fontSize: number,
): { size: ScreenPoint; columns: number[] } {
  // A row with one cell spans all columns.
  const table = rows.filter(({ cells }) => cells.length > 1);
  const starts = [0];
  for (let column = 0; table.some(({ cells }) => column < cells.length); column++)
    starts.push(
      (starts[column] ?? 0) + Math.max(...table.map(({ cells }) => widthOf(cells[column]))) + COLUMN_GAP,
    );
  const width = Math.max(
    file ? title.length * 0.6 : widthOf(title),
    ...notes.map(widthOf),
    ...rows.map(({ cells }) => widthOf(cells[0])),
    Math.max(...starts) - COLUMN_GAP,
  );
  const toPx = (em: number): number => Math.round(em * fontSize);
  return {
    size: [toPx(width + 2 * PADDING), toPx((1 + notes.length + rows.length) * LINE_HEIGHT + PADDING)],
    columns: starts.map((start) => toPx(start + PADDING)),
  };
}

function findFreeBox(
  [x, y]: ScreenPoint,
  [width, height]: ScreenPoint,
  view: Viewport,
  taken: readonly ScreenBox[],
  farthest: number,
  crosses: (box: ScreenBox) => boolean,
): ScreenBox | undefined {
  // On each axis, the nearest free spot is either at the wanted position, or next to another box.
  const within = (starts: number[], last: number): Set<number> =>
    new Set(last < MARGIN_PX ? [] : starts.map((start) => Math.round(clamp(start, MARGIN_PX, last))));
  const lefts = within(
    [x, ...taken.flatMap(({ left, right }) => [left - width - 3, right + 3])],
    view.width - width - MARGIN_PX,
  );
  const tops = within(
    [y, ...taken.flatMap(({ top, bottom }) => [top - height - 3, bottom + 3])],
    view.height - height - MARGIN_PX,
  );
  let best: ScreenBox | undefined;
  let shortest = farthest;
  for (const left of lefts)
    for (const top of tops) {
      const distance = Math.hypot(left - x, top - y);
      const box = { left, top, right: left + width, bottom: top + height };
      if (distance >= shortest || taken.some((other) => overlap(box, other))) continue;
      const cost = distance + (crosses(box) ? CROSSING_COST * view.fontSize : 0);
      if (cost < shortest) [best, shortest] = [box, cost];
    }
  return best;
}
