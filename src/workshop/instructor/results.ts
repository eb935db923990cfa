/** The columns of the class view's table, its summary, and who's stuck on the same thing. */

import { counted } from '../../browser/base/words/count-words.ts';
import { progressKey } from '../../explain/mystery-keys.ts';
import type { ClassExercise, ClassMystery, Plan } from '../protocol/contents.ts';
import { CONTEST_CELL, isContestGoal } from '../protocol/contest-entries.ts';
import type { Participant } from '../protocol/participant.ts';
import type { Submission } from '../protocol/shared-code.ts';
import { tasksOf } from '../protocol/tasks.ts';

export interface Column {
  /** The name under which results are saved. */
  readonly cell: string;
  readonly title: string;
}

export interface ColumnGroup {
  readonly title: string;
  readonly columns: readonly Column[];
  /** The room is working on these tasks. */
  readonly isAssigned?: boolean;
}

export const hasSolved = ({ solved }: Participant, cell: string): boolean =>
  solved.some((each) => each.cell === cell);

/** It takes the place of the Score workbench's goals, which a class doesn't see. */
export const BILLS: Column = { cell: CONTEST_CELL, title: 'Bill' };

const columnOf = ({ id, title }: ClassMystery): Column => ({ cell: progressKey(id), title });

/**
 * All of the book is wider than a projector, so a task only gets a column once it's assigned or has a result.
 * @param assigned the tasks of the handouts and submissions, which come first
 */
export function columnGroups(
  plan: Plan,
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
  const hasResult = ({ cell }: Column): boolean => cells.has(cell);
  const isAssigned = ({ cell }: Column): boolean => assigned.includes(cell) && !isContestGoal(cell);
  const own = plan.own.filter(
    (mystery) => !plan.choice.hiddenMysteries.includes(mystery.id) || hasResult(columnOf(mystery)),
  );
  const ofSteps = (isWanted: (column: Column) => boolean): ColumnGroup[] => [
    ...plan.steps.flatMap(({ number, chapter }) => {
      const isHere = (task: ClassExercise): boolean => task.step === number && isWanted(task);
      return [
        { title: `Step ${number}`, columns: [...plan.goals, ...plan.exercises].filter(isHere) },
        { title: chapter, columns: plan.questions.filter(isHere) },
      ];
    }),
    {
      title: 'Build your own',
      columns: [...plan.exercises, ...plan.goals].filter((task) => task.step === 0 && isWanted(task)),
    },
  ];
  const groups = [
    ...ofSteps(isAssigned).map((group) => ({ ...group, isAssigned: true })),
    { title: 'The contest', columns: hasContest ? [BILLS] : [], isAssigned: true },
    ...ofSteps((column) => hasResult(column) && !isAssigned(column)),
    { title: 'Mysteries', columns: plan.mysteries.map(columnOf).filter(hasResult) },
    { title: 'Your mysteries', columns: own.map(columnOf) },
  ];
  for (const { cell } of groups.flatMap(({ columns }) => columns)) cells.delete(cell);
  const removed = [...cells].sort().map((cell) => ({ cell, title: cell.replace(/^mysteries\//, '') }));
  return [...groups, { title: 'Removed', columns: removed }].filter(({ columns }) => columns.length > 0);
}

export interface VerdictGroup {
  readonly verdict: string;
  /** All of them have solved the task, with this code or before. */
  readonly isSolved: boolean;
  readonly submissions: readonly Submission[];
}

/** The largest group that's stuck comes first. */
export function verdictGroups(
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

export function summaryOf(plan: Plan, participants: readonly Participant[]): string {
  if (participants.length === 0) return 'No one has joined yet.';
  const tasks = tasksOf(plan, plan.own);
  // Only an instructor's mystery can have been removed.
  const kinds = participants.flatMap(({ solved }) =>
    solved.map(({ cell }) => tasks.get(cell)?.kind ?? 'mystery'),
  );
  const counts = ['goal', 'exercise', 'question', 'mystery'].flatMap((kind) => {
    const count = kinds.filter((each) => each === kind).length;
    if (count === 0) return [];
    return kind === 'mystery' && count > 1 ? `${count} mysteries` : counted(count, kind);
  });
  const solved =
    counts.length > 0 ? `${new Intl.ListFormat('en').format(counts)} solved` : 'nothing solved yet';
  return `${counted(participants.length, 'participant')}, ${solved}`;
}

export function labelOf(
  { name, number }: Pick<Participant, 'name' | 'number'>,
  all: readonly Participant[],
): string {
  if (!name) return `Participant ${number}`;
  return all.some((other) => other.name === name && other.number !== number) ? `${name} (${number})` : name;
}

/** The finale's plugins without those whose authors have left. Someone who joins later can get the same number. */
export const stillInClass = (entries: readonly Submission[], all: readonly Participant[]): Submission[] =>
  entries.flatMap((entry) => {
    const author = all.find(({ number, joined }) => number === entry.participant && joined <= entry.at);
    return author ? { ...entry, name: labelOf(author, all) } : [];
  });
