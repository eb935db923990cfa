/** Lists everything that a participant can solve or vote on, for the CSV export and the Results tab. */
import { progressKey } from '../../explain/mystery-keys.ts';
import type { ClassContents, ClassMystery, CustomVote } from './contents.ts';

export interface ClassTask {
  readonly kind: 'goal' | 'exercise' | 'question' | 'poll' | 'mystery';
  readonly title: string;
}

/** Returns all tasks, indexed by the key under which their results are saved. */
export function indexTasks(
  book: ClassContents,
  instructorMysteries: readonly ClassMystery[],
  customVotes: readonly CustomVote[] = [],
): Map<string, ClassTask> {
  const tasks = new Map<string, ClassTask>();
  for (const kind of ['goal', 'exercise', 'question'] as const)
    for (const { cell, title } of book[`${kind}s`]) tasks.set(cell, { kind, title });
  for (const { id, title } of [...book.mysteries, ...instructorMysteries])
    tasks.set(progressKey(id), { kind: 'mystery', title });
  for (const { cell, title, right } of customVotes)
    tasks.set(cell, { kind: right === undefined ? 'poll' : 'question', title });
  return tasks;
}
