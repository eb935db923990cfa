/** Turns what other pages have left in localStorage, in the journal and the mirrors, into revisions. */
import { marksOf } from '../file-origins.ts';
import { FROM_OUTSIDE, OWN } from '../origin.ts';
import {
  mergeHistories,
  type OldRevision,
  type Revision,
  revise,
  revisionKeyOf,
  savedTextOf,
} from '../revision.ts';
import { isStoryKey } from '../text-keys.ts';
import { convertRevisions, convertText } from './convert.ts';

/** The tab ID of a revision that has a mirror's text. */
export const MIRROR_TAB = 'mirror';

interface Leftovers {
  readonly journal: readonly OldRevision[];
  readonly mirrors: readonly (readonly [key: string, text: string])[];
}

/**
 * Returns the revisions that `stored` lacks.
 * @param isComplete false if the database couldn't be read. Code of unknown origin then waits for Run.
 */
export function revisionsFrom(
  { journal, mirrors }: Leftovers,
  stored: readonly Revision[],
  isComplete: boolean,
): Revision[] {
  const entries = journal
    // An open tab that still uses the mirrors mistakes their removal for a Reset.
    .filter(({ reason, tab }) => !(reason === 'reset' && tab.endsWith(' mirror')))
    .map((entry) =>
      convertText(isComplete || 'waitsForRun' in entry ? entry : { ...entry, ...marksOf(FROM_OUTSIDE) }),
    );
  const merged = mergeHistories<OldRevision>(stored, entries);
  const added = merged.filter((each) => entries.includes(each));
  const all = convertRevisions(merged);
  const fromMirrors = mirrors.flatMap(([cell, text]) => {
    const history = all.filter((each) => each.cell === cell);
    // The title page's mirrors only hold the reader's own code.
    const current = history.findLast(({ isFromOutside }) => !(isStoryKey(cell) && isFromOutside));
    if ([current, ...entries].some((each) => each?.cell === cell && savedTextOf(each) === text)) return [];
    const first = history.find((each) => each.text === text);
    const isOwn = isStoryKey(cell) || (first ? !first.isFromOutside : isComplete);
    const marks = marksOf(isOwn ? OWN : FROM_OUTSIDE);
    return revise(
      history.at(-1),
      { cell, text, tab: MIRROR_TAB, reason: 'typed', ...marks },
      Date.now(),
      true,
    );
  });
  const keys = new Set(added.map(revisionKeyOf));
  return [...all.filter((each) => keys.has(revisionKeyOf(each))), ...fromMirrors];
}
