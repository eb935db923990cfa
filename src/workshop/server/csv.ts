/**
 * Exports a class's results as CSV. A participant gets a line for each task that the class was given, and for any
 * other that they worked on, or one line if there's none. Each line repeats their contest result.
 */
import { kindOfKey } from '../../explain/progress-keys.ts';
import { sumOfBills, totalOf } from '../protocol/bill.ts';
import type { ClassPlan } from '../protocol/contents.ts';
import { isContestGoal, isForContest, selectContestEntries } from '../protocol/contest-entries.ts';
import type { Participant } from '../protocol/participant.ts';
import { placeOf, rankedVerdict, type SavedRanking, type SavedRankings } from '../protocol/saved-ranking.ts';
import type { Submission } from '../protocol/shared-code.ts';
import { type ClassTask, indexTasks } from '../protocol/tasks.ts';

const CONTEST_COLUMNS = [
  'round',
  'place',
  'bill',
  'bill_1',
  'bill_2',
  'bill_3',
  'verdict',
  'books_solution',
] as const;
/** The columns that are left out if no line has a value for them. */
const OPTIONAL_COLUMNS = ['vote', 'first_answer_wrong', 'state'] as const;
const COLUMNS = [
  ...(['number', 'name', 'joined', 'exercise', 'solved', 'used_solution', 'title', 'kind'] as const),
  ...CONTEST_COLUMNS,
  'stuck' as const,
  ...OPTIONAL_COLUMNS,
];
type Line = Partial<Record<(typeof COLUMNS)[number], string | undefined>>;

/**
 * Builds the CSV text. The contest's columns come from the finale if there is one, and otherwise from
 * practice. They're left out if no one has entered.
 * @param statesOf returns a participant's last state in each task, by the task's key
 */
export function buildResultsCsv(
  participants: readonly Participant[],
  plan: ClassPlan,
  submissions: readonly Submission[],
  { practice, finale }: SavedRankings,
  statesOf: (participant: number) => ReadonlyMap<string, string>,
): string {
  const tasks = indexTasks(plan, plan.own, plan.customVotes);
  const ranking = finale.round ? finale : practice;
  const entries = ranking.entries ?? selectContestEntries(submissions);
  const lines = participants.flatMap((participant): Line[] => {
    const { number, name, joined } = participant;
    const isTheirs = (submission: Submission): boolean => submission.participant === number;
    const entry = entries.find(isTheirs);
    const who = { number: String(number), name: escapeText(name), joined: formatTime(joined) };
    const participantLines = buildTaskLines(
      participant,
      tasks,
      submissions.filter(isTheirs),
      plan,
      statesOf(number),
    );
    return (participantLines.length > 0 ? participantLines : [{}]).map((line) => ({
      ...who,
      ...line,
      ...(entry && buildContestColumns(entry, ranking)),
    }));
  });
  const unused: readonly string[] = [
    ...(entries.length > 0 ? [] : CONTEST_COLUMNS),
    ...OPTIONAL_COLUMNS.filter((column) => !lines.some((line) => line[column])),
  ];
  const columns = COLUMNS.filter((column) => !unused.includes(column));
  const rows = [columns, ...lines.map((line) => columns.map((column) => line[column] ?? ''))];
  // The byte order mark tells Excel that this is UTF-8.
  return `\uFEFF${rows.map((cells) => cells.map(quoteField).join(',')).join('\r\n')}\r\n`;
}

/**
 * Builds one participant's lines. A task is `stuck` if they've sent code for it and haven't solved it.
 * The contest never is, because it can't be solved.
 */
function buildTaskLines(
  { number, solved, usedSolutions }: Participant,
  tasks: ReadonlyMap<string, ClassTask>,
  sent: readonly Submission[],
  { customVotes, assigned }: ClassPlan,
  states: ReadonlyMap<string, string>,
): Line[] {
  const solvedAt = new Map(solved.map(({ cell, at }) => [cell, formatTime(at)]));
  const stuck = new Map(
    sent
      .filter(
        (each) => each.task && !solvedAt.has(each.task) && !isForContest(each) && !isContestGoal(each.task),
      )
      .map(({ task, verdict }) => [task, verdict || 'The code doesn’t solve it yet.']),
  );
  const chosen = new Map(
    customVotes.flatMap(({ cell, choices, votes }) => {
      const choice = votes[number];
      return choice === undefined ? [] : [[cell, choices[choice]]];
    }),
  );
  const workedOn = [
    ...solvedAt.keys(),
    ...usedSolutions,
    ...stuck.keys(),
    ...chosen.keys(),
    ...states.keys(),
  ];
  return [...new Set([...Object.keys(assigned), ...workedOn])].map((cell) => {
    // For a question, `usedSolutions` records a wrong first answer.
    const isMarked = usedSolutions.includes(cell);
    const isQuiz = kindOfKey(cell) === 'question' && tasks.get(cell)?.kind !== 'poll';
    return {
      exercise: escapeText(cell),
      solved: solvedAt.get(cell),
      used_solution: yesOrNo(isMarked && !isQuiz),
      title: escapeText(tasks.get(cell)?.title ?? assigned[cell] ?? ''),
      kind: tasks.get(cell)?.kind,
      stuck: escapeText(stuck.get(cell) ?? ''),
      vote: escapeText(chosen.get(cell) ?? ''),
      first_answer_wrong: isQuiz && workedOn.includes(cell) ? yesOrNo(isMarked) : undefined,
      state: solvedAt.has(cell) ? undefined : states.get(cell),
    };
  });
}

/** Builds the contest's columns for one plugin. If the plugin failed, `verdict` has the error. */
function buildContestColumns(entry: Submission, { round, results }: SavedRanking): Line {
  const result = results[entry.id];
  const verdict = escapeText((result?.error ?? entry.verdict).replace(/[\s\p{Cc}]+/gu, ' '));
  if (!result) return { verdict };
  const ranked = { round: round?.isFinale ? 'finale' : 'practice', verdict };
  const { bills, place, isBooksSolution = false } = result;
  if (!bills) return ranked;
  const [bill, bill_1, bill_2, bill_3] = [sumOfBills(bills), ...bills].map((each) =>
    totalOf(each).toFixed(2),
  );
  return {
    ...ranked,
    verdict: `${result.isUnrepeatable ? 'Day 1 doesn’t repeat. ' : ''}${rankedVerdict(verdict, result)}`,
    ...{ bill, bill_1, bill_2, bill_3 },
    place: (place ?? placeOf(result, Object.values(results)))?.toString(),
    books_solution: yesOrNo(isBooksSolution),
  };
}

const formatTime = (at: number): string => new Date(at).toISOString();
const yesOrNo = (isTrue: boolean): string => (isTrue ? 'yes' : 'no');

/**
 * Matches where a spreadsheet formula could start. That can be in the middle of a name, even a quoted one, if
 * the file is imported with `;` or a space as the separator.
 */
const formula = /(?<![\p{L}\p{M}\p{N}]\+*)(?=[=+\-@＝＋－＠])/u;
/**
 * Matches a lone sign between words, as in "Ada + Bo". It needs no escaping, as a sign alone isn't a formula.
 */
const signBetweenWords = /(?<=[^\s,;|:"'] +). /u;
const numberOrBoolean = /^(?=[.,($€]?\d|(?:true|false)$)/u;
const needsEscape = RegExp(
  `(?!${signBetweenWords.source})${formula.source}|${numberOrBoolean.source}`,
  'giu',
);

/** Inserts apostrophes, so that a spreadsheet doesn't read the text as a formula, a number or a boolean. */
export const escapeText = (text: string): string => text.replace(needsEscape, "'");

const quoteField = (text: string): string =>
  /[",;\t\r\n']/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
