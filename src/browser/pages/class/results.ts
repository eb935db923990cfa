/** The columns of the class view's table, and its summary. */
import type { Participant } from '../../../cli/workshop/class/class-store.ts';
import type { ClassMystery, Plan } from '../../../cli/workshop/class/contents.ts';
import { tasksOf } from '../../../cli/workshop/class/tasks.ts';
import { progressKey } from '../../../explain/mystery/mystery-progress.ts';
import { counted } from '../../base/words/count-words.ts';

export interface Column {
  /** The name under which results are saved. */
  readonly cell: string;
  readonly title: string;
  /** Takes the place of a title that's a whole sentence. */
  readonly heading?: string;
}

export interface ColumnGroup {
  readonly title: string;
  readonly columns: readonly Column[];
}

export const hasSolved = ({ solved }: Participant, cell: string): boolean =>
  solved.some((each) => each.cell === cell);

const columnOf = ({ id, title }: ClassMystery): Column => ({ cell: progressKey(id), title });

const numbered = (word: string, columns: readonly Column[]): Column[] =>
  columns.map((column, index) => ({ ...column, heading: `${word} ${index + 1}` }));

/** All of the book is wider than a projector, so only the parts with a result get columns. */
export function columnGroups(plan: Plan, participants: readonly Participant[]): ColumnGroup[] {
  const cells = new Set(
    participants.flatMap(({ solved, usedSolutions }) => [
      ...solved.map(({ cell }) => cell),
      ...usedSolutions,
    ]),
  );
  const hasResult = ({ cell }: Column): boolean => cells.has(cell);
  const own = plan.own.filter(
    (mystery) => !plan.choice.hiddenMysteries.includes(mystery.id) || hasResult(columnOf(mystery)),
  );
  const groups = [
    ...plan.steps
      .flatMap(({ number, chapter }) => {
        const isHere = ({ step }: { step: number }): boolean => step === number;
        return [
          {
            title: `Step ${number}`,
            columns: [...numbered('Goal', plan.goals.filter(isHere)), ...plan.exercises.filter(isHere)],
          },
          { title: chapter, columns: numbered('Question', plan.questions.filter(isHere)) },
        ];
      })
      .filter(({ columns }) => columns.some(hasResult)),
    { title: 'Mysteries', columns: plan.mysteries.map(columnOf).filter(hasResult) },
    { title: 'Your mysteries', columns: own.map(columnOf) },
  ];
  for (const { cell } of groups.flatMap(({ columns }) => columns)) cells.delete(cell);
  const removed = [...cells].sort().map((cell) => ({ cell, title: cell.replace(/^mysteries\//, '') }));
  return [...groups, { title: 'Removed', columns: removed }].filter(({ columns }) => columns.length > 0);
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
