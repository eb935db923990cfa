/** Keeps a presentation's time: its clock, the time left in each row, and when the class will end. */
import { type Agenda, type AgendaRow, totalMinutes } from '../agenda/agenda.ts';
import { progressOf, type ShowState, withProgress } from './show-state.ts';

export const MINUTE_MS = 60_000;

export const elapsedMs = ({ clock }: ShowState, now: number): number =>
  clock ? clock.elapsedMs + Math.max(0, now - (clock.since ?? now)) : 0;

/** Starts the clock if it's stopped, and pauses it otherwise. */
export const withClockToggled = (state: ShowState, now: number): ShowState => ({
  ...state,
  clock: { elapsedMs: elapsedMs(state, now), ...(state.clock?.since === undefined && { since: now }) },
});

/** Returns the state after moving to another row. The first such move starts the clock at the planned time. */
export function enterRow(state: ShowState, { key, start }: AgendaRow, now: number): ShowState {
  const clock = state.clock ?? { elapsedMs: start * MINUTE_MS, since: now };
  const left = withProgress(state, state.row, {
    spentMs: spentInRow(state, state.row, now),
    lastSlide: state.slide,
  });
  return {
    ...withProgress(left, key, { isSkipped: false }),
    row: key,
    clock,
    enteredMs: elapsedMs({ ...state, clock }, now),
  };
}

/** Returns the milliseconds spent in a row, over all visits. */
function spentInRow(state: ShowState, row: string, now: number): number {
  // Clamp to 0, because `now` can be up to a second earlier than the move to this row.
  const currentVisit = row === state.row ? Math.max(0, elapsedMs(state, now) - state.enteredMs) : 0;
  return progressOf(state, row).spentMs + currentVisit;
}

export const msLeftInRow = (state: ShowState, { key, minutes }: AgendaRow, now: number): number =>
  Math.max(0, minutes * MINUTE_MS + progressOf(state, key).extraMs - spentInRow(state, key, now));

export const secondsLeft = (state: ShowState, row: AgendaRow, now: number): number =>
  Math.ceil(msLeftInRow(state, row, now) / 1000);

/** Adds to the time that's left in a row, or subtracts from it. If the time is up, the minutes count from now. */
export function withMinutesAdded(state: ShowState, row: AgendaRow, minutes: number, now: number): ShowState {
  const msLeft = Math.max(0, msLeftInRow(state, row, now) + minutes * MINUTE_MS);
  const extraMs = spentInRow(state, row.key, now) + msLeft - row.minutes * MINUTE_MS;
  return withProgress(state, row.key, { extraMs });
}

export interface Forecast {
  /** The timestamp at which the class ends, if each remaining row takes the time that it has left. */
  readonly endsAt: number;
  /** How many whole minutes that is after the planned end. It's negative if the class ends early. */
  readonly minutesLate: number;
  /** The next optional rows, as many as it takes to end on time, and the answers to their tasks. */
  readonly rowsToSkip: readonly AgendaRow[];
  /** The later rows that the instructor has already chosen to skip. */
  readonly skippedRows: readonly AgendaRow[];
}

export function forecastEnd(state: ShowState, agenda: Agenda, now: number): Forecast {
  const current = agenda.rows.findIndex(({ key }) => key === state.row);
  const remaining = agenda.rows.slice(Math.max(0, current));
  const skippedRows = remaining.filter(({ key }) => progressOf(state, key).isSkipped);
  const planned = remaining.filter((row) => !skippedRows.includes(row));
  const msLeft = planned.reduce((sum, row) => sum + msLeftInRow(state, row, now), 0);
  const msLate = elapsedMs(state, now) + msLeft - totalMinutes(agenda) * MINUTE_MS;

  const rowsToSkip: AgendaRow[] = [];
  // Before the class begins, offer all optional rows, for an instructor who has less time than the agenda.
  let msToSave = state.clock ? msLate : Number.POSITIVE_INFINITY;
  for (const row of planned.slice(1, -1)) {
    const msSaved = msLeftInRow(state, row, now);
    const savesTime = row.isOptional && msSaved > 0 && msToSave >= MINUTE_MS;
    if (!savesTime && !rowsToSkip.some((skipped) => isAnswerTo(row, skipped))) continue;
    rowsToSkip.push(row);
    msToSave -= msSaved;
  }
  // `|| 0` turns -0 into 0.
  return { endsAt: now + msLeft, minutesLate: Math.trunc(msLate / MINUTE_MS) || 0, rowsToSkip, skippedRows };
}

const isAnswerTo = (answer: AgendaRow, task: AgendaRow): boolean =>
  answer.kind === 'task-answer' && task.kind === 'task' && answer.task.id === task.task.id;
