/** The row that picks a card's task. The first task is the suggested change, and the others are the picture's goals. */
import type { VNode } from 'preact';

interface Props {
  readonly task: number;
  /** For each task, whether it's done. */
  readonly done: readonly boolean[];
  readonly choose?: (task: number) => void;
}

export const TaskTabs = ({ task, done, choose }: Props): VNode => (
  <fieldset class="task-tabs" aria-label="Tasks">
    {done.map((isDone, index) => (
      <button
        key={index}
        type="button"
        aria-pressed={index === task}
        data-done={isDone || undefined}
        data-next={(done[task] && index === task + 1 && !isDone) || undefined}
        onClick={() => choose?.(index)}
      >
        {index === 0 ? 'Warm-up' : `Goal ${index}`}
        {isDone && <span class="visually-hidden">, done</span>}
      </button>
    ))}
  </fieldset>
);
