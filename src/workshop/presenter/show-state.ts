/**
 * A presentation's state (agenda, slide and clock), and functions that update it. The presenter's and the
 * projector's windows share this state, and either can change it.
 */
import type { Agenda } from '../agenda/agenda.ts';
import type { Slide, SlidePosition } from '../agenda/slides.ts';
import type { SlideOverlay } from '../slides/slide-props.ts';

const MINUTE_MS = 60_000;

type ByRow = Readonly<Record<number, number>>;

export interface ShowState extends SlidePosition {
  readonly version: 1;
  /** The ID of one of the book's agendas. */
  readonly agenda: string;
  /** The last valid YAML of each agenda that the instructor has edited, by ID. */
  readonly edited: Readonly<Record<string, string>>;
  readonly overlay?: SlideOverlay | undefined;
  readonly joinLine: string;
  /**
   * The workshop's clock. Undefined until it's started or the row changes, so the presenter can be opened
   * early.
   */
  readonly clock?: Clock | undefined;
  /** The clock's elapsed time when the current row was entered. */
  readonly enteredMs: number;
  /** The time spent in each row, not counting the current visit. */
  readonly spentMs: ByRow;
  readonly extraMinutes: ByRow;
  readonly hintsShown: ByRow;
}

interface Clock {
  readonly elapsedMs: number;
  /** When the clock was last started, in milliseconds since 1970. Undefined while it's paused. */
  readonly since?: number;
}

/** Returns the state at an agenda's first slide. Preserves `edited` and `joinLine` from an earlier state. */
export const createInitialState = (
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

/** Returns the index of the slide at a position, or of the previous slide if an edit has removed that one. */
export const findSlideIndex = (slides: readonly Slide[], { row, part }: SlidePosition): number =>
  Math.max(
    0,
    slides.findLastIndex((slide) => slide.row < row || (slide.row === row && slide.part <= part)),
  );

export const elapsedMs = ({ clock }: ShowState, now: number): number =>
  clock ? clock.elapsedMs + Math.max(0, now - (clock.since ?? now)) : 0;

/**
 * Returns the state after moving to a slide. The first change of row starts the clock at that row's planned
 * time.
 */
export function moveToSlide(
  state: ShowState,
  { row, part }: SlidePosition,
  agenda: Agenda,
  now: number,
): ShowState {
  const moved = { ...state, row, part, overlay: undefined };
  if (row === state.row) return moved;
  const clock = state.clock ?? { elapsedMs: (agenda.rows[row]?.start ?? 0) * MINUTE_MS, since: now };
  const spentMs = { ...state.spentMs, [state.row]: spentInRow(state, now) };
  return { ...moved, clock, spentMs, enteredMs: elapsedMs({ ...state, clock }, now) };
}

/** Returns the milliseconds spent in the current row, including earlier visits. */
const spentInRow = (state: ShowState, now: number): number =>
  // Clamp to 0, because `now` can be up to a second earlier than the move to this row.
  (state.spentMs[state.row] ?? 0) + Math.max(0, elapsedMs(state, now) - state.enteredMs);

/** Starts the clock if it's stopped, and pauses it otherwise. */
export const withClockToggled = (state: ShowState, now: number): ShowState => ({
  ...state,
  clock: { elapsedMs: elapsedMs(state, now), ...(state.clock?.since === undefined && { since: now }) },
});

/** Adds to the current row's hints or minutes. */
export const addToCurrentRow = (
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

/**
 * Returns how many whole minutes the clock is past the row's planned end. Negative before its planned start.
 */
export function minutesLate(state: ShowState, { rows }: Agenda, now: number): number {
  const { start = 0, minutes = 0 } = rows[state.row] ?? {};
  const elapsed = elapsedMs(state, now) / MINUTE_MS;
  return Math.trunc(elapsed < start ? elapsed - start : Math.max(0, elapsed - start - minutes)) || 0;
}
