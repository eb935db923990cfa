/** Connects the slider of a chapter's `<Experiment>`, and the row that names the experiment on the card. */
import { batch } from '@preact/signals';
import { render, type VNode } from 'preact';
import { type ChapterFile, taskWithId } from '../../../explain/chapters/chapters.ts';
import type { ExperimentRun } from './experiment-run.ts';
import { ExperimentSlider } from './experiment-slider.tsx';
import type { ChapterReading } from './follow-chapter.ts';

/** @param openFile shows one of the card's files */
export function connectExperiment(
  run: ExperimentRun,
  reading: ChapterReading,
  openFile: (file: ChapterFile) => void,
): void {
  const { definition } = run;
  const box = document.querySelector('.chapter-experiment') as HTMLElement;
  const move = (position: number): void =>
    batch(() => {
      run.position.value = position;
      run.isInUse.value = true;
    });
  const Slider = (): VNode => (
    <ExperimentSlider
      experiment={definition}
      position={run.position.value}
      onMove={(position) => {
        reading.use(box);
        move(position);
      }}
    />
  );
  box.replaceChildren();
  render(<Slider />, box);

  const { id, position: taskPosition } = definition.task;
  if (taskPosition !== undefined)
    for (const button of document.querySelectorAll<HTMLElement>(`#${id} button`))
      button.addEventListener('click', () => {
        move(taskPosition);
        if (button.dataset['action'] === 'edit') openFile(taskWithId(id).file);
      });

  const leave = (): void => {
    // The pressed button is about to disappear, so move the focus to the card's tabs.
    document
      .querySelector<HTMLElement>('one-pod-cell[data-chapter] [role="tab"][aria-selected="true"]')
      ?.focus();
    run.isInUse.value = false;
  };
  const Row = (): VNode | false =>
    run.isInUse.value && (
      <div class="change experiment-row">
        <div>
          <b>{definition.title}</b> is in the picture, and runs again after each edit.
        </div>
        <button type="button" onClick={leave}>
          Leave it
        </button>
        <ExperimentSlider experiment={definition} position={run.position.value} onMove={move} />
      </div>
    );
  const place = document.createElement('div');
  document.querySelector('one-pod-cell[data-chapter] > .change')?.after(place);
  render(<Row />, place);
}
