/** The columns of the class view's table, and its summary. */
import type { Participant } from '../../../cli/workshop/class/class-store.ts';
import type { ClassMystery, Plan } from '../../../cli/workshop/class/contents.ts';
import { progressKey } from '../../../explain/mystery/mystery-progress.ts';
import { counted } from '../../base/words/count-words.ts';

export interface Column {
  /** The name under which results are saved. */
  readonly cell: string;
  readonly title: string;
}

export interface ColumnGroup {
  readonly title: string;
  readonly columns: readonly Column[];
}

export const hasSolved = ({ solved }: Participant, cell: string): boolean =>
  solved.some((each) => each.cell === cell);

const columnOf = ({ id, title }: ClassMystery): Column => ({ cell: progressKey(id), title });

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
      .map(({ number }) => ({
        title: `Step ${number}`,
        columns: plan.exercises.filter(({ step }) => step === number),
      }))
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
  const solved = participants.flatMap((participant) => participant.solved);
  const exercises = solved.filter(({ cell }) => plan.exercises.some((each) => each.cell === cell)).length;
  const mysteries = solved.length - exercises;
  const andMysteries =
    mysteries === 0 ? '' : ` and ${mysteries} ${mysteries === 1 ? 'mystery' : 'mysteries'}`;
  return `${counted(participants.length, 'participant')}, ${counted(exercises, 'exercise')}${andMysteries} solved`;
}
