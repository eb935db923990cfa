/**
 * The bar above a card's task, with the task's name and a Next button. The first task is the warm-up, and the
 * others are goals.
 */
import type { VNode } from 'preact';

interface Props {
  readonly task: number;
  /** For each task, whether it's done. */
  readonly done: readonly boolean[];
  /** Whether screen readers announce a change. Leave it off while the page loads and restores the progress. */
  readonly isLive?: boolean;
  readonly choose?: (task: number) => void;
}

const nameOfTask = (task: number): string => (task === 0 ? 'Warm-up' : `Goal ${task}`);

export function TaskBar({ task, done, isLive, choose }: Props): VNode {
  const [next, count] = [(task + 1) % done.length, done.filter(Boolean).length];
  return (
    <div class="task-bar">
      <p aria-live={isLive ? 'polite' : 'off'} aria-atomic="true">
        <b data-done={done[task] || undefined}>{nameOfTask(task)}</b>
        {done[task] && <span class="visually-hidden">, done.</span>}
        {count > 0 && ` · ${count} of ${done.length} tasks done`}
      </p>
      <button
        type="button"
        data-due={(done[task] && count < done.length) || undefined}
        onClick={() => choose?.(next)}
      >
        {next === 0 ? 'Back to the warm-up' : `Next: ${nameOfTask(next)} →`}
      </button>
    </div>
  );
}
