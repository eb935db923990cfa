/** Finds the event with which an edit has sent a Pod another way. */
import { readCause } from '../cause.ts';
import { momentAfter } from '../cluster-at.ts';
import { editedFiles } from '../files.ts';
import {
  countRepeats,
  findCounterpart,
  fingerprintOf,
  type Histories,
  type History,
  type HistoryEntry,
  isRefusal,
} from './history.ts';

/** `moment` is the place in the edited run. */
export type EditCause = { readonly moment: number } & (
  | { readonly type: 'extra'; readonly entry: HistoryEntry; readonly repeats: number }
  /** `entry` is from the book's run. */
  | { readonly type: 'missing'; readonly entry: HistoryEntry }
  | { readonly type: 'changed'; readonly entry: HistoryEntry; readonly was: HistoryEntry }
  /** `entry` has overtaken `late`. */
  | { readonly type: 'early'; readonly entry: HistoryEntry; readonly late: HistoryEntry }
);

/** Returns the Pod's earliest event that differs, or undefined if there's none. */
export function findFirstCause(pod: Histories): EditCause | undefined {
  const { now, book } = pod;
  for (let at = 0; at < Math.max(now.entries.length, book.entries.length); at++) {
    const [entry, was] = [now.entries[at], book.entries[at]];
    if (entry && was && isSameEntry(entry, was)) continue;
    const [added, dropped] = [entry && compareEntry(entry, pod), was && findMissing(was, pod)];
    if (added && (!dropped || comesFirst(added.entry, dropped.entry))) return added;
    const late = was && findCounterpart(was, book, now);
    return dropped ?? (entry && late && { type: 'early', entry, late, moment: entry.moment });
  }
  return undefined;
}

/**
 * Looks for a cause that's closer to an outcome than the first difference, which may come from another edit in
 * the same file, such as a new label before a new rejection. That's the first differing entry of the outcome's
 * type whose code the reader has changed.
 * @param entry settles the outcome in the edited run
 * @param was settles it in the book's run
 */
export function findCloserCause(
  pod: Histories,
  first: EditCause,
  entry: HistoryEntry | undefined,
  was: HistoryEntry | undefined,
): EditCause | undefined {
  const { now, book } = pod;
  const candidates = now.entries
    .filter(({ event, moment }) => event.type === entry?.event.type && moment <= entry.moment)
    .flatMap((each) => (hasEditedCode(each, now, book) && compareEntry(each, pod)) || []);
  const closer = candidates[0] ?? (was && hasEditedCode(was, book, now) ? findMissing(was, pod) : undefined);
  const [place, firstPlace] = [closer?.entry.row, first.entry.row];
  return place?.file === firstPlace.file && place?.line === firstPlace.line && place?.line
    ? undefined
    : closer;
}

/** Returns the repeated request that has led to a refusal, or else the refusal, if its message says more than `first`. */
export function findRefusalCause(
  pod: Histories,
  first: EditCause,
  refusal: HistoryEntry,
): EditCause | undefined {
  let repeat: EditCause | undefined;
  for (const entry of pod.now.entries.slice(0, pod.now.entries.indexOf(refusal)).reverse()) {
    const cause = compareEntry(entry, pod);
    if (cause?.type !== 'extra' || cause.repeats === 0) break;
    repeat = cause;
  }
  // That two entries have swapped places explains little.
  return repeat ?? (first.type === 'early' ? compareEntry(refusal, pod) : undefined);
}

const STAGES = ['sent', 'mutated', 'watched', 'scored', 'runtime', 'refusal', 'stored'];

/** If one entry takes the place of another, the one from the earlier command or stage has led to the other. */
const comesFirst = (a: HistoryEntry, b: HistoryEntry): boolean =>
  (a.command - b.command || stageOf(a) - stageOf(b)) <= 0;

function stageOf(entry: HistoryEntry): number {
  const stage = STAGES.indexOf(isRefusal(entry) ? 'refusal' : entry.event.type);
  return stage < 0 ? STAGES.length : stage;
}

const isSameEntry = (a: HistoryEntry, b: HistoryEntry): boolean =>
  a.command === b.command && fingerprintOf(a.event) === fingerprintOf(b.event);

function compareEntry(entry: HistoryEntry, { now, book }: Histories): EditCause | undefined {
  const { moment } = entry;
  const was = findCounterpart(entry, now, book);
  if (was?.command !== entry.command)
    return { type: 'extra', entry, moment, repeats: was ? 0 : countEarlier(entry, now) };
  return isSameEntry(entry, was) ? undefined : { type: 'changed', entry, was, moment };
}

/** Counts how often the same thing has happened before. Two writes by one part may do different things. */
function countEarlier(entry: HistoryEntry, history: History): number {
  if (entry.event.type !== 'stored') return countRepeats(entry, history);
  return history.entries.filter(({ row, moment }) => moment < entry.moment && row.words === entry.row.words)
    .length;
}

function findMissing(entry: HistoryEntry, { now, book }: Histories): EditCause | undefined {
  if (findCounterpart(entry, book, now)?.command === entry.command) return undefined;
  const previous = now.entries[book.entries.indexOf(entry) - 1];
  const moment =
    previous?.command === entry.command ? previous.moment : momentAfter(now.log, entry.command + 1);
  return { type: 'missing', entry, moment };
}

/** Whether one of the lines that caused an entry is missing from the other run's version of that file. */
function hasEditedCode({ row }: HistoryEntry, own: History, other: History): boolean {
  // Finding a row's lines is slow, and most rows come from a file that's the same in both runs.
  if (!editedFiles(own.files, other.files).some((file) => file === row.file)) return false;
  const { file, lines } = readCause(row, own.files) ?? {};
  if (!file || !lines) return false;
  const [ownLines = [], otherLines = []] = [own, other].map(({ files }) =>
    (files[file] ?? '').split('\n').map((line) => line.trim()),
  );
  return ownLines.slice(lines.from - 1, lines.to).some((line) => !otherLines.includes(line));
}
