/** Shows one task at a time at the top of a step's card. Choosing one never changes the code. On a phone, the picture's controls are there too. */
import { computed, effect, signal } from '@preact/signals';
import type { VNode } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { tickedRulesOf } from '../../../explain/step-rules.ts';
import { narrow } from '../../base/dom/narrow.ts';
import { Controls } from '../../pictures/close-ups/frame.tsx';
import { GoalRow, useAttempt } from '../../pictures/close-ups/goal.tsx';
import type { Playback } from '../../pictures/close-ups/playback.ts';
import type { Setting, Settings } from '../../pictures/close-ups/settings.ts';
import { renderOverStaticHtml } from '../../pictures/close-ups/take-over.ts';
import { noteWarmUp } from '../../state/saved-work/note-progress.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import type { Cell } from '../cell/cell.ts';
import { hasSuggestedChange } from '../cell/source.ts';
import { watchForBlockedGoal } from './blocked-goal.ts';
import { saveGoals } from './save-goals.ts';
import type { StepRuns } from './step-runs.ts';
import { TaskBar } from './task-bar.tsx';

/** The goal index that stands for the warm-up task. */
const WARM_UP = -1;
const IN_THE_WAY = 'One of your changes may be in this goal’s way. You can reset the program below.';

/** Renders the tasks into the card element `host`. `name` is the step's ID, such as `score`. */
export function showTasks(
  host: HTMLElement,
  name: string,
  cell: Cell,
  runs: StepRuns,
  playback: Playback,
): void {
  const [{ card }, element] = [runs, host.querySelector('.tasks') as HTMLElement];
  const { closeUp, judgedText, metGoals } = card;
  // For each goal, the build provides the settings that solve it, or null if it takes code.
  const answers: readonly (Settings | null)[] = JSON.parse(element.dataset['answers'] ?? '[]');
  const goal = signal(WARM_UP);
  const blocked = watchForBlockedGoal(cell, card, goal, answers);
  const saved = saveGoals(name, card, cell.origin);
  judgedText.subscribe((text) => {
    if (text && hasSuggestedChange(cell.source, text) && !isForeign(cell.origin.peek()))
      noteWarmUp(cell.step);
  });
  const isWarmUpDone = computed(() => pageProgress().marker.value.warmUps?.includes(cell.step) ?? false);
  const isPaused = computed(() => tickedRulesOf(cell.source.key, cell.text.value).length > 0);

  // Delay a goal's check mark until the picture has finished playing.
  const hasPlayed = computed(() => runs.state.value !== card || playback.hasEnded.value);
  const reached = signal(saved.peek());
  effect(() => {
    if (hasPlayed.value) reached.value = saved.value;
    document.querySelector('.bar [rel="next"]')?.classList.toggle('earned', reached.value.includes(true));
  });
  // Tasks can be done in any order, so a goal appears if the reader meets it before they've chosen one.
  const stopFollowing = effect(() => {
    const met = metGoals.value.slice(0, answers.length).indexOf(true);
    if (hasPlayed.value && met >= 0 && goal.peek() === WARM_UP) goal.value = met;
  });

  const isUsed = signal(false);
  for (const type of ['focusin', 'click'])
    document.addEventListener(type, () => (isUsed.value = true), { once: true, capture: true });

  function Tasks(): VNode {
    const [index, code] = [goal.value, host.querySelector('.card')];
    const { isAttempt, startOver } = useAttempt(card.original, card.program.value);
    const choose = (task: number): void => {
      stopFollowing();
      goal.value = task - 1;
      startOver();
    };
    // A longer hint mustn't move the code while the reader is typing in it.
    const top = code?.querySelector('.text:focus-within') && code.getBoundingClientRect().top;
    useLayoutEffect(() => {
      element.toggleAttribute('data-goal', index !== WARM_UP);
      if (code && typeof top === 'number') scrollBy(0, code.getBoundingClientRect().top - top);
    });
    const isJudged = hasPlayed.value && judgedText.value !== undefined;
    const done = answers.map((_, each) => !!reached.value[each] || (isJudged && !!metGoals.value[each]));
    return (
      <>
        <TaskBar
          task={index + 1}
          done={[isWarmUpDone.value, ...done]}
          isLive={isUsed.value}
          choose={choose}
        />
        {index !== WARM_UP && (
          <GoalRow
            goal={closeUp.goals[index]}
            scene={card.scene.value}
            isAttempt={isAttempt}
            wasReached={reached.value[index]}
            isJudged={isJudged}
          />
        )}
        {index !== WARM_UP && (
          <div aria-live="polite" aria-atomic="true">
            {blocked.value === index && !done[index] && !isPaused.value && (
              <div class="notice">
                <p>{IN_THE_WAY}</p>
              </div>
            )}
          </div>
        )}
      </>
    );
  }
  renderOverStaticHtml(<Tasks />, element);

  // Only update the card's copy of the controls in a narrow window, because a wide one hides it.
  const isNarrow = signal(narrow.matches);
  narrow.addEventListener('change', () => (isNarrow.value = narrow.matches));
  const set = (setting: string, value: Setting): void =>
    void card.set({ [setting]: value }).then(playback.finish);
  const CardControls = (): VNode => (
    <Controls
      closeUp={closeUp}
      program={isNarrow.value ? card.controlsText.value : card.original}
      set={set}
    />
  );
  renderOverStaticHtml(<CardControls />, host.querySelector('.card-controls') as HTMLElement);
}
