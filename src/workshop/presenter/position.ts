/** Finds a presentation's current slide by its keys, and keeps it current when the agenda is edited. */
import type { Agenda, AgendaRow } from '../agenda/agenda.ts';
import { isCustomQuestion, listSlideKeys, matchRows } from '../agenda/row-keys.ts';
import { buildSlides, type Slide } from '../agenda/slides.ts';
import type { DeletedRow, RowProgress, ShowState } from './show-state.ts';
import { voteIdOf } from './vote-id.ts';

/** The key of a deleted row that's still on the projector. A similar row may now have its former key. */
export const DELETED_ROW_KEY = 'deleted';

const slidesOfRow = (agenda: Agenda, key: string): Slide[] =>
  buildSlides(agenda).filter(({ row }) => agenda.rows[row]?.key === key);

export const slideKeysOfRow = (agenda: Agenda, key: string): string[] =>
  listSlideKeys(slidesOfRow(agenda, key));

/**
 * Returns the index of the current slide. An unknown key falls back to the start of the row or the agenda,
 * which can't give away an answer.
 */
export function findSlideIndex(agenda: Agenda, state: ShowState): number {
  const first = buildSlides(agenda).findIndex(({ row }) => agenda.rows[row]?.key === state.row);
  return Math.max(0, first) + Math.max(0, slideKeysOfRow(agenda, state.row).indexOf(state.slide));
}

/** Puts a deleted row back among an agenda's rows. `former` is the agenda that still had it. */
export function withDeletedRow(agenda: Agenda, former: Agenda, { key, index }: DeletedRow): Agenda {
  const row = former.rows.find((each) => each.key === key);
  const next = agenda.rows[index];
  if (!row || !next) return agenda;
  return {
    ...agenda,
    rows: agenda.rows.toSpliced(index, 0, { ...row, key: DELETED_ROW_KEY, start: next.start }),
  };
}

interface AgendaEdit {
  readonly before: Agenda;
  readonly textBefore: string;
  readonly after: Agenda;
}

/** Returns the state with the edited agenda's keys, so that each row keeps its slide, hints, time and vote. */
export function followEdit(state: ShowState, { before, textBefore, after }: AgendaEdit): ShowState {
  const current = before.rows.find(({ key }) => key === state.row);
  if (!current) return state;
  // Match a deleted row last, so that it can be pasted back, but isn't mistaken for a neighbor that's edited.
  const oldRows = state.deletedRow
    ? [...before.rows.filter((each) => each !== current), current]
    : before.rows;
  const matches = matchRows(oldRows, after.rows);
  const edited = matches.get(current.key);
  const row = edited?.key ?? DELETED_ROW_KEY;
  const progress = Object.fromEntries(
    before.rows.flatMap((old) => {
      const match = matches.get(old.key);
      const key = old === current ? row : match?.key;
      const hasProgress = old === current || old.key in state.progress;
      return key && hasProgress ? [[key, carryOverProgress(state, old, match)]] : [];
    }),
  );

  if (!edited) {
    const next = before.rows.slice(before.rows.indexOf(current)).find(({ key }) => matches.has(key));
    const index = after.rows.findIndex((each) => next && each === matches.get(next.key));
    const source = state.deletedRow ?? { text: textBefore, key: current.key };
    return { ...state, row, progress, deletedRow: { ...source, index } };
  }

  // If the edit has removed the current slide, go back to one that the room has already seen.
  const oldSlides = slideKeysOfRow(before, current.key);
  const newSlides = slideKeysOfRow(after, row);
  const seen = isNewVote(current, edited) ? [] : oldSlides.slice(0, oldSlides.indexOf(state.slide) + 1);
  const slide = seen.findLast((key) => newSlides.includes(key)) ?? '';
  return { ...state, row, slide, progress, deletedRow: undefined };
}

/** Returns a row's progress after an edit. `after` is undefined if the edit has deleted the row. */
function carryOverProgress(
  state: ShowState,
  before: AgendaRow,
  after: AgendaRow | undefined,
): Partial<RowProgress> {
  const progress = state.progress[before.key] ?? {};
  if (!isCustomQuestion(before)) return progress;
  if (after && isNewVote(before, after))
    return { ...progress, lastSlide: '', voteId: undefined, isRevealed: false };
  return { ...progress, voteId: voteIdOf(state, before.key) };
}

/** Whether an edit restarts a question's vote. New choices do, but rewording it or fixing its answer doesn't. */
function isNewVote(before: AgendaRow, after: AgendaRow): boolean {
  if (before.kind !== 'question' || after.kind !== 'question') return false;
  if (before.question.id === after.question.id) return false;
  // Different questions can have the same choices, such as Yes and No. So a new text only counts as rewording
  // if the answer and explanation, which are part of `choices`, are unchanged.
  return JSON.stringify(before.question.choices) !== JSON.stringify(after.question.choices);
}
