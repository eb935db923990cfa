/** Everything that a participant can solve. The CSV and the class view count by its kind. */
import { progressKey } from '../../explain/mystery-keys.ts';
import type { ClassMystery, Contents } from './contents.ts';

export interface Task {
  readonly kind: 'goal' | 'exercise' | 'question' | 'mystery';
  readonly title: string;
}

/** By the name under which a result is saved. `own` has the instructor's mysteries. */
export function tasksOf(book: Contents, own: readonly ClassMystery[]): Map<string, Task> {
  const tasks = new Map<string, Task>();
  for (const kind of ['goal', 'exercise', 'question'] as const)
    for (const { cell, title } of book[`${kind}s`]) tasks.set(cell, { kind, title });
  for (const { id, title } of [...book.mysteries, ...own])
    tasks.set(progressKey(id), { kind: 'mystery', title });
  return tasks;
}
