/** Where a presentation is: its agenda, its slide and its clock. Both windows have this state, and either can change it. */
import type { Agenda } from '../agenda/agenda.ts';
import type { Position, Slide } from '../agenda/slides.ts';
import type { Overlay } from '../slides/slide-props.ts';

const MINUTE_MS = 60_000;

type ByRow = Readonly<Record<number, number>>;

export interface ShowState extends Position {
  readonly version: 1;
  /** The ID of one of the book's agendas. */
  readonly agenda: string;
  /** The last text without mistakes, for each agenda that the instructor has edited. */
  readonly edited: Readonly<Record<string, string>>;
  readonly overlay?: Overlay | undefined;
  readonly joinLine: string;
  /** Undefined until the first Next, so that you can open the presenter early. */
  readonly clock?: Clock | undefined;
  /** What the clock showed when this row was entered. */
  readonly enteredMs: number;
  /** The time that earlier visits to a row have taken. */
  readonly spentMs: ByRow;
  readonly extraMinutes: ByRow;
  readonly hintsShown: ByRow;
}

interface Clock {
  readonly elapsedMs: number;
  /** When it showed `elapsedMs`, in milliseconds since 1970. Undefined while it's paused. */
  readonly since?: number;
}

/** The first slide of an agenda. The instructor's texts stay. */
export const atStart = (
  agenda: string,
  { edited = {}, joinLine = '' }: Partial<ShowState> = {},
): ShowState => ({
  version: 1,
  agenda,
  edited,
  joinLine,
  row: 0,
  part: 0,
  enteredMs: 0,
  spentMs: {},
  extraMinutes: {},
  hintsShown: {},
});

/** The state's slide. If an edit has removed that slide, it's the one before. */
export const indexIn = (slides: readonly Slide[], { row, part }: Position): number =>
  Math.max(
    0,
    slides.findLastIndex((slide) => slide.row < row || (slide.row === row && slide.part <= part)),
  );

export const elapsedMs = ({ clock }: ShowState, now: number): number =>
  clock ? clock.elapsedMs + Math.max(0, now - (clock.since ?? now)) : 0;

/** If the clock hasn't started, it starts on time for that row. */
export function movedTo(state: ShowState, { row, part }: Position, agenda: Agenda, now: number): ShowState {
  const moved = { ...state, row, part, overlay: undefined };
  if (row === state.row) return moved;
  const clock = state.clock ?? { elapsedMs: (agenda.rows[row]?.start ?? 0) * MINUTE_MS, since: now };
  const spentMs = { ...state.spentMs, [state.row]: spentInRow(state, now) };
  return { ...moved, clock, spentMs, enteredMs: elapsedMs({ ...state, clock }, now) };
}

/** A page's `now` can be a second older than the last Next. */
const spentInRow = (state: ShowState, now: number): number =>
  (state.spentMs[state.row] ?? 0) + Math.max(0, elapsedMs(state, now) - state.enteredMs);

/** Starts a clock that stands still, and pauses one that runs. */
export const withClockToggled = (state: ShowState, now: number): ShowState => ({
  ...state,
  clock: { elapsedMs: elapsedMs(state, now), ...(state.clock?.since === undefined && { since: now }) },
});

/** Adds to the current row's hints or minutes. */
export const withMore = (
  state: ShowState,
  what: 'hintsShown' | 'extraMinutes',
  amount: number,
): ShowState => ({
  ...state,
  [what]: { ...state[what], [state.row]: (state[what][state.row] ?? 0) + amount },
});

export function secondsLeft(state: ShowState, { rows }: Agenda, now: number): number {
  const minutes = (rows[state.row]?.minutes ?? 0) + (state.extraMinutes[state.row] ?? 0);
  return Math.max(0, Math.ceil((minutes * MINUTE_MS - spentInRow(state, now)) / 1000));
}

/** How many whole minutes the clock is past the row's end. Before the row's start, that's negative. */
export function minutesLate(state: ShowState, { rows }: Agenda, now: number): number {
  const { start = 0, minutes = 0 } = rows[state.row] ?? {};
  const elapsed = elapsedMs(state, now) / MINUTE_MS;
  return Math.trunc(elapsed < start ? elapsed - start : Math.max(0, elapsed - start - minutes)) || 0;
}
