/**
 * The top of a chapter's card while a further task is open, or an experiment is in the picture. A task brings its
 * text, hint and answer along. In a wide window, they stay in view with the file tabs and Run.
 */
import { useComputed } from '@preact/signals';
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { ExperimentRow } from './connect-experiment.tsx';
import type { PageAction, PageModel } from './page-model.ts';
import { taskOf } from './page-state.ts';

export function CardTask({ model }: { readonly model: PageModel }): VNode {
  const { warmUp, experiment } = model.book.chapter;
  // The projector needs the room for the code.
  const task = useComputed(() => (model.state.value.isProjected ? warmUp : taskOf(model.state.value))).value;
  const isDone = useComputed(() => model.state.value.runs.tasks?.marked).value?.includes(task.id);
  const isInExperiment = useComputed(() => model.state.value.experiment.isInUse).value;
  const close = (action: PageAction): void => {
    // The pressed button is about to disappear, so move the focus to the card's tabs.
    document
      .querySelector<HTMLElement>('one-pod-cell[data-chapter] [role="tab"][aria-selected="true"]')
      ?.focus();
    model.dispatch(action);
  };
  const leave = (): void => close({ type: 'left the experiment' });
  return (
    <>
      {task !== warmUp && (
        <TaskPrompt
          id={task.id}
          isDone={isDone}
          onClose={() => close({ type: 'opened a task', id: warmUp.id })}
        />
      )}
      {experiment && isInExperiment && (
        <ExperimentRow {...{ model, experiment }} onLeave={task === warmUp ? leave : undefined} />
      )}
    </>
  );
}

interface PromptProps {
  readonly id: string;
  readonly isDone: boolean | undefined;
  onClose(): void;
}

function TaskPrompt({ id, isDone, onClose }: PromptProps): VNode {
  const text = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const parts = document.querySelectorAll(`#${id} > :not(.chapter-button)`);
    text.current?.replaceChildren(...[...parts].map((part) => part.cloneNode(true)));
    for (const details of text.current?.querySelectorAll('details') ?? []) details.open = false;
  }, [id]);
  return (
    <section class="task-prompt" tabIndex={-1} aria-label="Your task">
      <div ref={text} data-task={id} data-done={isDone || undefined} />
      <button type="button" onClick={onClose}>
        Back to the first task
      </button>
    </section>
  );
}
