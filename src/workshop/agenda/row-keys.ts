/**
 * Identifies an agenda's rows and slides by their content, so that the presenter keeps its place when the
 * agenda changes. Instructors don't write IDs for their rows.
 */

import { diffArrays } from 'diff/lib/diff/array.js';
import { shortHash } from '../../browser/base/dom/short-hash.ts';
import type { AgendaRow } from './agenda.ts';
import { isCustom } from './questions.ts';
import { PREPENDED_WHAT_IFS } from './released-keys.ts';
import type { Slide } from './slides.ts';

/** Names what a row covers. Unlike a key, the name can be the same for several rows. */
function subjectOf(row: AgendaRow): string {
  if ('step' in row) return `${row.kind} ${row.step.id}`;
  if ('chapter' in row) return row.chapter.id;
  if ('experiment' in row) return row.experiment.id;
  if ('question' in row) return `${row.kind} ${row.question.id}`;
  if ('isPicture' in row) return `picture ${row.task.id}`;
  if ('task' in row) return `${row.kind} ${row.task.id}`;
  return isTextSlide(row) ? `${row.kind} ${shortHash(row.title)}` : row.kind;
}

const isTextSlide = ({ kind }: AgendaRow): boolean => kind === 'say' || kind === 'markdown';

export const isCustomQuestion = (row: AgendaRow): boolean =>
  row.kind === 'question' && isCustom(row.question);

/** Whether rewording could turn one row into the other. That's never true for the book's own content. */
const isRewordable = (...rows: [AgendaRow, AgendaRow]): boolean =>
  rows.every(isTextSlide) || rows.every(isCustomQuestion);

/** Makes names unique by numbering their repeats: `a`, `b`, `a #2`. */
function numberRepeats(names: readonly string[]): string[] {
  const counts = new Map<string, number>();
  return names.map((name) => {
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return count === 1 ? name : `${name} #${count}`;
  });
}

export function withRowKeys(rows: readonly AgendaRow[]): AgendaRow[] {
  const keys = numberRepeats(rows.map(subjectOf));
  return rows.map((row, index) => ({ ...row, key: keys[index] as string }));
}

/** Returns the keys of a row's slides, such as `stop 2` or `votes`. Omitting `stop 1` renumbers nothing. */
export const listSlideKeys = (slides: readonly Slide[]): string[] => numberRepeats(slides.map(slideNameOf));

function slideNameOf(slide: Slide): string {
  if ('stop' in slide) return `${slide.kind} ${slide.stop}`;
  if ('passage' in slide) return `${slide.kind} ${slide.passage.id}`;
  if ('whatIf' in slide) return `${slide.kind} ${slide.whatIf - (PREPENDED_WHAT_IFS[slide.step.id] ?? 0)}`;
  return 'scene' in slide ? `${slide.kind} ${slide.scene.id}` : slide.kind;
}

const fingerprintOf = ({ key, start, ...content }: AgendaRow): string => JSON.stringify(content);

/**
 * Follows the rows through an edit, as a diff would. Maps each old key to the edited row, unless that row was
 * deleted. Keys alone can't do this: deleting the first of two coffee breaks renumbers the second.
 */
export function matchRows(before: readonly AgendaRow[], after: readonly AgendaRow[]): Map<string, AgendaRow> {
  const matches = new Map<string, AgendaRow>();
  const unmatched = new Set(after);
  const match = (old: AgendaRow | undefined, edited: AgendaRow | undefined): void => {
    if (old && edited && !matches.has(old.key) && unmatched.delete(edited)) matches.set(old.key, edited);
  };

  // First match the unchanged rows in order, and then the rows that have moved or have other settings.
  const [oldRows, newRows] = [[...before], [...after]];
  for (const { added, removed, count } of diffArrays(before.map(fingerprintOf), after.map(fingerprintOf)))
    for (let row = 0; row < count; row++)
      match(added ? undefined : oldRows.shift(), removed ? undefined : newRows.shift());
  for (const identify of [fingerprintOf, subjectOf]) {
    const candidates = [...unmatched].map((row) => ({ row, identity: identify(row) }));
    for (const old of before) {
      const oldIdentity = identify(old);
      for (const { row, identity } of candidates) if (identity === oldIdentity) match(old, row);
    }
  }

  // An unmatched text slide or custom question counts as reworded if a new one is in its place.
  let nextIndex = 0;
  for (const old of before) {
    const candidate = after[nextIndex];
    if (candidate && isRewordable(old, candidate)) match(old, candidate);
    const edited = matches.get(old.key);
    if (edited) nextIndex = after.indexOf(edited) + 1;
  }
  return matches;
}
