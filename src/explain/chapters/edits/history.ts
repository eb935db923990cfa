/** Splits two runs of the same commands into each Pod's events, so that they can be compared Pod by Pod. */
import type { ChapterEvent, ChapterLog, ChapterRow } from '../../../compact/chapters/chapter-log.ts';
import { clusterAt } from '../cluster-at.ts';
import type { ChapterFiles } from '../files.ts';
import { type PodFacts, readPodFacts, subjectOf } from '../pod-facts.ts';

export interface ComparedRun {
  readonly log: ChapterLog;
  readonly files: ChapterFiles;
}

/** An entry of the log that has an event, with its place in the run. */
export interface HistoryEntry {
  readonly event: ChapterEvent;
  readonly row: ChapterRow;
  readonly moment: number;
  /** The name of the event's Pod. A Pod that's on its way in already has the name that it will get. */
  readonly pod: string;
  /** The index of the command that led to the event. */
  readonly command: number;
  /** Is equal for events in which the same part does the same thing, whatever the values are. */
  readonly kind: string;
}

/** One Pod's events in one run, and what has become of it at the end. */
export interface History extends ComparedRun {
  readonly name: string;
  readonly entries: readonly HistoryEntry[];
  readonly facts: PodFacts;
}

/** One Pod in the edited run and in the book's. */
export interface Histories {
  readonly now: History;
  readonly book: History;
}

export function pairHistories(now: ComparedRun, book: ComparedRun): Histories[] {
  const [nowEntries, bookEntries] = [listEntries(now.log), listEntries(book.log)];
  const renamed = findRenamedPods(nowEntries, bookEntries);
  const names = new Set([...bookEntries, ...nowEntries].map(({ pod }) => pod));
  for (const name of ['', ...renamed.values()]) names.delete(name);
  const [nowEnd, bookEnd] = [clusterAt(now.log), clusterAt(book.log)];
  return [...names].map((name) => {
    const newName = renamed.get(name) ?? name;
    const isOwn = ({ pod }: HistoryEntry): boolean => pod === name || pod === newName;
    return {
      now: { ...now, name: newName, entries: nowEntries.filter(isOwn), facts: readPodFacts(nowEnd, newName) },
      book: { ...book, name, entries: bookEntries.filter(isOwn), facts: readPodFacts(bookEnd, name) },
    };
  });
}

export function listEntries({ commands }: ChapterLog): HistoryEntry[] {
  const rows = commands.flatMap((each, command) => each.rows.map((row) => ({ row, command })));
  return rows.flatMap(({ row, command }, at) => {
    const { event } = row;
    if (!event) return [];
    const isArriving = ['sent', 'mutated', 'status-dropped'].includes(event.type);
    const arrival = rows.slice(at).find((each) => each.command === command && isArrival(each.row.event));
    const pod = subjectOf((isArriving && arrival?.row.event) || event);
    return { event, row, moment: at + 1, pod, command, kind: kindOf(event) };
  });
}

const isArrival = (event: ChapterEvent | undefined): boolean =>
  event?.type === 'stored' || event?.type === 'rejected';

/** Maps a Pod's name in the book's run to the other name that the same command now gives it. */
function findRenamedPods(now: readonly HistoryEntry[], book: readonly HistoryEntry[]): Map<string, string> {
  const renamed = new Map<string, string>();
  for (const { event, pod, command } of book) {
    if (event.type !== 'sent') continue;
    const names = now.flatMap((entry) =>
      entry.command === command && entry.event.type === 'sent' ? entry.pod : [],
    );
    const isKnown = book.some((entry) => entry.pod === names[0]);
    if (names[0] && !names.includes(pod) && !isKnown) renamed.set(pod, names[0]);
  }
  return renamed;
}

function kindOf(event: ChapterEvent): string {
  switch (event.type) {
    case 'runtime':
      return [event.action, event.node, event.refusal ? 'refused' : 'done'].join();
    case 'watched':
      return [event.type, event.to.node, event.change === 'DELETED', event.isRepeat ?? false].join();
    case 'rejected':
      return [event.type, event.by.node ?? event.by.part, event.request].join();
    case 'stored':
      return [event.type, event.by.node ?? event.by.part].join();
    default:
      return event.type;
  }
}

/** The server's counters, and a runtime's list of all its Pods, change with other Pods' events. */
const IGNORED_KEYS = ['uid', 'resourceVersion', 'contents'];

/** Returns a text that's equal for two events that only differ in the ignored keys, or in their keys' order. */
export const fingerprintOf = (event: ChapterEvent): string =>
  JSON.stringify(event, (key, value: unknown) => {
    if (IGNORED_KEYS.includes(key)) return undefined;
    if (value?.constructor !== Object) return value;
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });

/** Whether a part has turned something down, or has ignored a part of a request. */
export const isRefusal = ({ event }: HistoryEntry): boolean =>
  event.type === 'rejected' ||
  event.type === 'status-dropped' ||
  (event.type === 'runtime' && !!event.refusal);

/** Counts the earlier entries of the same kind. */
export const countRepeats = (entry: HistoryEntry, { entries }: History): number =>
  entries.filter(({ kind }) => kind === entry.kind).indexOf(entry);

/** Returns the entry in the other run that corresponds to one: a second report for a second report. */
export const findCounterpart = (
  entry: HistoryEntry,
  own: History,
  other: History,
): HistoryEntry | undefined =>
  other.entries.filter(({ kind }) => kind === entry.kind)[countRepeats(entry, own)];
