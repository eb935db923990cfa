/** Shows one task at a time at the top of a step's card. On a phone, the picture's controls are there too. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { narrow } from '../../base/dom/narrow.ts';
import { Controls } from '../../pictures/close-ups/frame.tsx';
import { GoalRow, useAttempt } from '../../pictures/close-ups/goal.tsx';
import type { Playback } from '../../pictures/close-ups/playback.ts';
import { meetsGoal } from '../../pictures/close-ups/scene.ts';
import { type Setting, settingsIn } from '../../pictures/close-ups/settings.ts';
import type { StepRuns } from '../../pictures/close-ups/step-runs.ts';
import { takeOver } from '../../pictures/close-ups/take-over.ts';
import type { Cell } from '../cell/cell.ts';
import { hasSuggestedChange } from '../cell/source.ts';
import { TaskTabs } from './task-tabs.tsx';
import { withoutSuggestedChange } from './without-suggestion.ts';

const WARM_UP = 0;
/** The second goal is the busy day's. */
const BUSY_DAY_TASK = 2;

/** @param reached for each goal, whether the reader has ever reached it */
export function showTasks(
  element: HTMLElement,
  cell: Cell,
  runs: StepRuns,
  playback: Playback,
  reached: ReadonlySignal<readonly boolean[]>,
): void {
  const { card } = runs;
  const { closeUp } = card;
  const task = signal(WARM_UP);
  const isWarm = signal(false);
  const isNarrow = signal(narrow.matches);
  narrow.addEventListener('change', () => (isNarrow.value = narrow.matches));
  const isJudged = computed(
    () =>
      !card.isPending.value &&
      !card.label.value?.isElsewhere &&
      (runs.state.value !== card || playback.hasEnded.value),
  );
  const met = computed(() =>
    closeUp.goals.map((goal) => isJudged.value && meetsGoal(goal, card.scene.value)),
  );

  cell.text.subscribe((text) => hasSuggestedChange(cell.source, text) && (isWarm.value = true));
  let beforeBusyDay = WARM_UP;
  computed(() => settingsIn(card.program.value, closeUp.settings)['busyDay'] === true).subscribe(
    (isBusyDay) => {
      if (isBusyDay) [beforeBusyDay, task.value] = [task.peek(), BUSY_DAY_TASK];
      else if (task.peek() === BUSY_DAY_TASK) task.value = beforeBusyDay;
    },
  );
  // Tasks can be done in any order, so a goal appears if the reader meets it before they've picked one.
  let hasPicked = false;
  met.subscribe((goals) => {
    if (!hasPicked && task.peek() === WARM_UP && goals.includes(true)) task.value = goals.indexOf(true) + 1;
  });

  const set = (name: string, value: Setting): void => void card.set({ [name]: value }).then(playback.finish);
  const code = element.parentElement?.querySelector('.card');

  function Tasks(): VNode {
    const [index, program] = [task.value, card.program.value];
    const { isAttempt, startOver } = useAttempt(closeUp, card.original, program);
    const choose = async (next: number): Promise<void> => {
      // The suggested change may stand in a goal's way. Everything else in the card is the reader's, and stays.
      const text = cell.text.peek();
      const undone = index === WARM_UP && next !== WARM_UP ? withoutSuggestedChange(cell.source, text) : text;
      hasPicked = true;
      task.value = next;
      startOver(undone);
      if (undone !== text) await cell.change(undone, 'typed');
    };
    // A longer hint mustn't move the code while the reader is typing in it.
    const top = code?.querySelector('.text:focus-within') && code.getBoundingClientRect().top;
    useLayoutEffect(() => {
      element.toggleAttribute('data-goal', index !== WARM_UP);
      if (code && typeof top === 'number') scrollBy(0, code.getBoundingClientRect().top - top);
    });
    const done = reached.value.map(
      (was, goal) => met.value[goal] || (was && (isJudged.value || !card.isGoalMet.value)),
    );
    return (
      <>
        <TaskTabs task={index} done={[isWarm.value, ...done]} choose={(next) => void choose(next)} />
        {index !== WARM_UP && (
          <GoalRow
            goal={closeUp.goals[index - 1]}
            scene={card.scene.value}
            isAttempt={isAttempt}
            wasReached={reached.value[index - 1]}
            isJudged={isJudged.value}
          />
        )}
      </>
    );
  }
  takeOver(<Tasks />, element);

  // A wide window hides these controls, so there they needn't follow the card.
  const CardControls = (): VNode => (
    <Controls closeUp={closeUp} program={isNarrow.value ? card.program.value : card.original} set={set} />
  );
  takeOver(<CardControls />, document.querySelector('.card-controls') as HTMLElement);
}
