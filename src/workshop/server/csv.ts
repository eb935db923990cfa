/**
 * The class as a table for a spreadsheet. A participant gets a line for each task that they solved, sent code for, or
 * whose solution they used, or one line if there's none. Each of their lines says how they did in the contest.
 */
import { rankedVerdict, sumOfBills, totalOf } from '../protocol/bill.ts';
import { contestEntries, isForContest } from '../protocol/contest-entries.ts';
import type { Participant } from '../protocol/participant.ts';
import { placeOf, type SavedRanking, type SavedRankings } from '../protocol/saved-ranking.ts';
import type { Submission } from '../protocol/shared-code.ts';
import type { Task } from '../protocol/tasks.ts';

const COLUMNS = [
  ...(['number', 'name', 'joined', 'exercise', 'solved', 'used_solution', 'title', 'kind'] as const),
  ...([
    'round',
    'place',
    'bill',
    'bill_1',
    'bill_2',
    'bill_3',
    'verdict',
    'books_solution',
    'stuck',
  ] as const),
];
type Line = Partial<Record<(typeof COLUMNS)[number], string | undefined>>;

/** Once there's a finale, nothing but the next finale changes the contest's columns. */
export function csvOf(
  participants: readonly Participant[],
  tasks: ReadonlyMap<string, Task>,
  submissions: readonly Submission[],
  { practice, finale }: SavedRankings,
): string {
  const ranking = finale.round ? finale : practice;
  const entries = ranking.entries ?? contestEntries(submissions);
  const lines = participants.flatMap((participant): Line[] => {
    const { number, name, joined } = participant;
    const isTheirs = (submission: Submission): boolean => submission.participant === number;
    const entry = entries.find(isTheirs);
    const who = { number: String(number), name: asText(name), joined: timeOf(joined) };
    const own = taskLines(participant, tasks, submissions.filter(isTheirs));
    return (own.length > 0 ? own : [{}]).map((line) => ({
      ...who,
      ...line,
      ...(entry && contestLine(entry, ranking)),
    }));
  });
  const rows = [COLUMNS, ...lines.map((line) => COLUMNS.map((column) => line[column] ?? ''))];
  // The mark at the beginning tells Excel that this is UTF-8.
  return `\uFEFF${rows.map((cells) => cells.map(quoted).join(',')).join('\r\n')}\r\n`;
}

/** Someone is stuck if they've sent code for a task, and haven't solved it. The contest has nothing to solve. */
function taskLines(
  { solved, usedSolutions }: Participant,
  tasks: ReadonlyMap<string, Task>,
  sent: readonly Submission[],
): Line[] {
  const solvedAt = new Map(solved.map(({ cell, at }) => [cell, timeOf(at)]));
  const stuck = new Map(
    sent
      .filter((each) => each.task && !solvedAt.has(each.task) && !isForContest(each))
      .map(({ task, verdict }) => [task, verdict || 'The code doesn’t solve it yet.']),
  );
  return [...new Set([...solvedAt.keys(), ...usedSolutions, ...stuck.keys()])].map((cell) => ({
    exercise: asText(cell),
    solved: solvedAt.get(cell),
    used_solution: yesOrNo(usedSolutions.includes(cell)),
    title: asText(tasks.get(cell)?.title ?? ''),
    kind: tasks.get(cell)?.kind,
    stuck: asText(stuck.get(cell) ?? ''),
  }));
}

/** If a plugin got no bill, its verdict is the error. */
function contestLine(entry: Submission, { round, results }: SavedRanking): Line {
  const result = results[entry.id];
  const verdict = asText((result?.error ?? entry.verdict).replace(/[\s\p{Cc}]+/gu, ' '));
  if (!result) return { verdict };
  const ranked = { round: round?.isFinale ? 'finale' : 'practice', verdict };
  const { bills, place, isBooksSolution = false } = result;
  if (!bills) return ranked;
  const [bill, bill_1, bill_2, bill_3] = [sumOfBills(bills), ...bills].map((each) =>
    totalOf(each).toFixed(2),
  );
  return {
    ...ranked,
    verdict: `${result.isUnrepeatable ? 'Day 1 doesn’t repeat. ' : ''}${rankedVerdict(verdict, bills)}`,
    ...{ bill, bill_1, bill_2, bill_3 },
    place: String(place ?? placeOf(bills, Object.values(results))),
    books_solution: yesOrNo(isBooksSolution),
  };
}

const timeOf = (at: number): string => new Date(at).toISOString();
const yesOrNo = (isTrue: boolean): string => (isTrue ? 'yes' : 'no');

/** With `;` or a space as the separator, a cell can start in the middle of a name, even one in quotes. */
const formula = /(?<![\p{L}\p{M}\p{N}]\+*)(?=[=+\-@＝＋－＠])/u;
/** The sign in "Ada + Bo" can only become a cell by itself, which isn't a formula. */
const signBetweenWords = /(?<=[^\s,;|:"'] +). /u;
const numberOrTruth = /^(?=[.,($€]?\d|(?:true|false)$)/u;
const misread = RegExp(`(?!${signBetweenWords.source})${formula.source}|${numberOrTruth.source}`, 'giu');

/** An apostrophe keeps a spreadsheet from reading a name, title or verdict as anything but text. */
const asText = (text: string): string => text.replace(misread, "'");

const quoted = (text: string): string =>
  /[",;\t\r\n']/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
