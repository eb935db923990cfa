/**
 * Compares a run after an edit with a run of the same commands on the book's version of the edited file.
 *
 * 1. history.ts splits both runs by Pod.
 * 2. outcomes.ts compares how each Pod ends up, rank by rank.
 * 3. causes.ts finds the event that led to each of those outcomes.
 * 4. describe-cause.ts and describe-outcome.ts put one difference into words.
 * 5. If there's no new difference, probe.ts finds out why.
 */
import type { ChapterLog, ChapterRow } from '../../../compact/chapters/chapter-log.ts';
import { rowsOf } from '../cluster-at.ts';
import { type EditCause, findCloserCause, findFirstCause, findRefusalCause } from './causes.ts';
import {
  type ComparedRun,
  fingerprintOf,
  type Histories,
  type History,
  type HistoryEntry,
  listEntries,
  pairHistories,
} from './history.ts';
import { isDamage, type Outcome, RANKS, readDetour } from './outcomes.ts';

export interface Difference {
  readonly pod: Histories;
  readonly outcome: Outcome;
  readonly cause: EditCause;
  /** The event that settles the outcome. It's missing if the outcome is that nothing more happens. */
  readonly entry: HistoryEntry | undefined;
  /** The moment by which both the cause and the outcome have happened. */
  readonly moment: number;
  /** An index into `RANKS`. */
  readonly rank: number;
}

/** Lists all differences, the most important first. Within a rank, the earliest cause comes first. */
export function findDifferences(now: ComparedRun, book: ComparedRun): Difference[] {
  // Damage goes right behind the ranks for a Pod's existence and its node.
  const orderOf = ({ rank, outcome }: Difference): number => (isDamage(outcome) ? 1.5 : rank);
  return pairHistories(now, book)
    .flatMap(comparePod)
    .sort((a, b) => orderOf(a) - orderOf(b) || a.cause.moment - b.cause.moment);
}

function comparePod(pod: Histories): Difference[] {
  const first = findFirstCause(pod);
  if (!first) return [];
  const differences = RANKS.flatMap(({ compare, settle }, rank): Difference[] => {
    const outcome = compare(pod);
    if (!outcome) return [];
    const entry = settle(pod.now, pod.book);
    const suspects = isRuntimesWork(outcome) ? withoutRefusedCalls(pod) : pod;
    const earliest = (suspects !== pod && findFirstCause(suspects)) || first;
    const cause =
      (entry && outcome.type === 'refusal' && findRefusalCause(pod, first, entry)) ||
      (findCloserCause(suspects, earliest, entry, settle(pod.book, pod.now)) ?? earliest);
    // A write goes on without its dropped status, so its outcome comes one entry later.
    const last =
      entry?.event.type === 'status-dropped' ? pod.now.entries[pod.now.entries.indexOf(entry) + 1] : entry;
    return [{ pod, outcome, cause, entry, moment: Math.max(cause.moment, last?.moment ?? 0), rank }];
  });
  if (differences.length > 0) return differences;
  // A detour ends with the last thing that its command does to the Pod.
  const entry = pod.now.entries.findLast(({ command }) => command === first.entry.command);
  const moment = Math.max(first.moment, entry?.moment ?? 0);
  return [{ pod, outcome: readDetour(pod), cause: first, entry, moment, rank: RANKS.length }];
}

/** Whether an outcome takes a call that the runtime has carried out, so that a refused call can't be its cause. */
const isRuntimesWork = (outcome: Outcome): boolean =>
  outcome.type === 'removed' ||
  (outcome.type === 'container' &&
    (outcome.state === 'running' || outcome.restarts > 0 || !!outcome.newAddress));

function withoutRefusedCalls({ now, book }: Histories): Histories {
  const strip = (history: History): History => ({
    ...history,
    entries: history.entries.filter(({ event }) => event.type !== 'runtime' || !event.refusal),
  });
  return { now: strip(now), book: strip(book) };
}

/** Returns a text that's equal for the same difference in two versions of the reader's file. */
export function identify({ pod, outcome, cause }: Difference): string {
  return JSON.stringify([
    pod.now.name,
    outcome,
    outcome.type === 'detour' && fingerprintOf(cause.entry.event),
  ]);
}

/** Whether two runs have the same events in the same order, apart from the lines that caused them. */
export function haveSameEvents(a: ChapterLog, b: ChapterLog): boolean {
  const [first, second] = [a, b].map((log) =>
    listEntries(log)
      .map(({ event, command }) => `${command} ${fingerprintOf(event)}`)
      .join('\n'),
  );
  return first === second;
}

/** Returns the rows that stand out in the log: the causes, and those that read differently in the book's run. */
export function findDifferingRows(
  log: ChapterLog,
  book: ChapterLog,
  differences: readonly Difference[],
): Set<ChapterRow> {
  const rows = new Set(rowsOf(log));
  for (const [at, command] of book.commands.entries())
    for (const { words } of command.rows) {
      const match = log.commands[at]?.rows.find((row) => rows.has(row) && row.words === words);
      if (match) rows.delete(match);
    }
  for (const { cause } of differences) if (cause.type !== 'missing') rows.add(cause.entry.row);
  return rows;
}
