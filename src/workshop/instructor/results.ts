/**
 * Computes the data for the instructor's Results tab: table columns, a summary, and groups of submissions.
 */

import { formatList } from '@one-pod/simulator/display/listed.ts';
import { clusterChapters } from '../../explain/chapters/chapters.ts';
import { progressKey } from '../../explain/mystery-keys.ts';
import { formatCount } from '../../explain/wording/format-count.ts';
import type { ClassExercise, ClassMystery, ClassPlan, CustomVote } from '../protocol/contents.ts';
import { CONTEST_CELL, isContestGoal } from '../protocol/contest-entries.ts';
import type { Participant } from '../protocol/participant.ts';
import type { Submission } from '../protocol/shared-code.ts';
import { indexTasks } from '../protocol/tasks.ts';

export interface ResultColumn {
  /** The key under which the task's results are saved. */
  readonly cell: string;
  readonly title: string;
  /** A short heading to show instead of the title. */
  readonly heading?: string;
  /** A poll can't be solved, so its column shows the votes. */
  readonly poll?: CustomVote;
}

export interface ColumnGroup {
  readonly title: string;
  readonly columns: readonly ResultColumn[];
}

export const hasSolved = ({ solved }: Participant, cell: string): boolean =>
  solved.some((each) => each.cell === cell);

/**
 * The column with the contest's bills. It replaces the Score workbench's goals, which a class doesn't see.
 */
export const BILL_COLUMN: ResultColumn = { cell: CONTEST_CELL, title: 'Bill' };

const columnOf = ({ id, title }: ClassMystery): ResultColumn => ({ cell: progressKey(id), title });

const columnOfVote = (vote: CustomVote): ResultColumn => ({
  cell: vote.cell,
  title: vote.title,
  ...(vote.right === undefined && { poll: vote }),
});

const numberQuestions = <Question extends ResultColumn>(questions: readonly Question[]): Question[] =>
  questions.map((each, at) => ({
    ...each,
    heading: questions.length > 1 ? `Question ${at + 1}` : 'Question',
  }));

/**
 * Builds the table's columns. The book's tasks wouldn't all fit on a projector, so each only gets a column
 * once it's assigned or has a result.
 * @param assigned the tasks of the handouts and submissions. Those of the agenda are in `plan`.
 */
export function buildColumnGroups(
  plan: ClassPlan,
  participants: readonly Participant[],
  assigned: readonly (string | undefined)[],
): ColumnGroup[] {
  const cells = new Set(
    participants.flatMap(({ solved, usedSolutions }) => [
      ...solved.map(({ cell }) => cell),
      ...usedSolutions,
    ]),
  );
  const hasContest = [...assigned, ...cells].some(isContestGoal);
  for (const cell of cells) if (isContestGoal(cell)) cells.delete(cell);
  const isWanted = ({ cell }: ResultColumn): boolean =>
    (cells.has(cell) || assigned.includes(cell) || cell in plan.assigned) && !isContestGoal(cell);
  const instructorMysteries = plan.own.filter(
    (mystery) => !plan.choice.hiddenMysteries.includes(mystery.id) || isWanted(columnOf(mystery)),
  );
  const stepGroups: ColumnGroup[] = [
    ...plan.steps.flatMap(({ number, chapter }) => {
      const isHere = (task: ClassExercise): boolean => task.step === number && isWanted(task);
      return [
        { title: `Step ${number}`, columns: [...plan.goals, ...plan.exercises].filter(isHere) },
        {
          title: chapter,
          columns: numberQuestions(plan.questions.filter(({ step }) => step === number)).filter(isHere),
        },
      ];
    }),
    ...[...new Set([...plan.goals, ...plan.exercises].flatMap(({ group }) => group ?? []))].map((title) => ({
      title,
      columns: [...plan.exercises, ...plan.goals].filter((task) => task.group === title && isWanted(task)),
    })),
  ];
  const groups = [
    ...clusterChapters.map(({ number }) => ({
      title: `Chapter ${number}`,
      columns: [
        ...numberQuestions(plan.questions.filter(({ chapter }) => chapter === number)),
        ...plan.goals,
      ].filter((task) => task.chapter === number && isWanted(task)),
    })),
    ...stepGroups,
    { title: 'The contest', columns: hasContest ? [BILL_COLUMN] : [] },
    { title: 'Your questions', columns: plan.customVotes.filter(isWanted).map(columnOfVote) },
    { title: 'Mysteries', columns: plan.mysteries.map(columnOf).filter(isWanted) },
    { title: 'Your mysteries', columns: instructorMysteries.map(columnOf) },
  ];
  for (const { cell } of groups.flatMap(({ columns }) => columns)) cells.delete(cell);
  const removed = [...cells].sort().map((cell) => ({ cell, title: cell.replace(/^mysteries\//, '') }));
  return [...groups, { title: 'Removed', columns: removed }].filter(({ columns }) => columns.length > 0);
}

export interface VerdictGroup {
  readonly verdict: string;
  /** Whether everyone in the group has solved the task, with this code or earlier. */
  readonly isSolved: boolean;
  readonly submissions: readonly Submission[];
}

/** Groups submissions by their verdict. Unsolved groups come first, and larger groups before smaller ones. */
export function groupByVerdict(
  submissions: readonly Submission[],
  participants: readonly Participant[],
): VerdictGroup[] {
  const isSolved = ({ participant, task }: Submission): boolean =>
    participants.some((each) => each.number === participant && hasSolved(each, task));
  return [...new Set(submissions.map(({ verdict }) => verdict))]
    .map((verdict) => {
      const same = submissions.filter((each) => each.verdict === verdict);
      return { verdict, isSolved: same.every(isSolved), submissions: same };
    })
    .sort((a, b) => Number(a.isSolved) - Number(b.isSolved) || b.submissions.length - a.submissions.length);
}

export function describeResults(plan: ClassPlan, participants: readonly Participant[]): string {
  if (participants.length === 0) return 'No one has joined yet.';
  const tasks = indexTasks(plan, plan.own, plan.customVotes);
  // An unknown task must be one of the instructor's mysteries, whose file has been removed.
  const kinds = participants.flatMap(({ solved }) =>
    solved.map(({ cell }) => tasks.get(cell)?.kind ?? 'mystery'),
  );
  const counts = ['goal', 'exercise', 'question', 'mystery'].flatMap((kind) => {
    const count = kinds.filter((each) => each === kind).length;
    if (count === 0) return [];
    return kind === 'mystery' && count > 1 ? `${count} mysteries` : formatCount(count, kind);
  });
  const solved = counts.length > 0 ? `${formatList(counts)} solved` : 'nothing solved yet';
  return `${formatCount(participants.length, 'participant')}, ${solved}`;
}

export function formatParticipantName(
  { name, number }: Pick<Participant, 'name' | 'number'>,
  all: readonly Participant[],
): string {
  if (!name) return `Participant ${number}`;
  return all.some((other) => other.name === name && other.number !== number) ? `${name} (${number})` : name;
}

/**
 * Drops the submissions whose authors have left the class. Also compares times, because someone who joins
 * later can get the same number.
 */
export const filterStillInClass = (
  entries: readonly Submission[],
  all: readonly Participant[],
): Submission[] =>
  entries.flatMap((entry) => {
    const author = all.find(({ number, joined }) => number === entry.participant && joined <= entry.at);
    return author ? { ...entry, name: formatParticipantName(author, all) } : [];
  });
