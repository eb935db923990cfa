/**
 * Detects when the reader's edits block a goal, by applying the goal's known solution on top of them and
 * running the result.
 */
import { effect, type ReadonlySignal, signal } from '@preact/signals';
import type { Run } from '../../../explain/questions/run.ts';
import { needsNode } from '../../../runtime/needs-node.ts';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { buildScene, meetsGoal } from '../../pictures/close-ups/scene.ts';
import { type Settings, withSettings } from '../../pictures/close-ups/settings.ts';
import { BookRunCache } from '../../state/run/book-run.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import type { Cell } from '../cell/cell.ts';
import { buildCardProgram } from '../cell/source.ts';

/**
 * Returns a signal with the current goal's index while that goal is blocked, and undefined otherwise.
 * @param goal the index of the goal that the card shows, or a negative number for none
 * @param answers for each goal, the settings that solve it in the original program, or null if it takes code
 * @param pauseMs the debounce delay for the test run, so that it doesn't slow down the picture's controls
 */
export function watchForBlockedGoal(
  { source, store, origin }: Pick<Cell, 'source' | 'store' | 'origin'>,
  { closeUp, judgedText, metGoals }: CloseUpState,
  goal: ReadonlySignal<number>,
  answers: readonly (Settings | null)[],
  pauseMs = 500,
): ReadonlySignal<number | undefined> {
  const blocked = signal<number | undefined>(undefined);
  const trials = new BookRunCache();
  const misses = (index: number, run: Run): boolean =>
    !meetsGoal(closeUp.goals[index], buildScene(closeUp, run));

  effect(() => {
    const [index, text] = [goal.value, judgedText.value];
    // Keep the previous result while the next run is pending.
    if (text === undefined) return undefined;
    const withSolution = (each: string): string => withSettings(each, answers[index] ?? {}, closeUp.settings);
    const isOpen = answers[index] && !metGoals.value[index] && !isForeign(origin.value);
    const program =
      isOpen &&
      withSolution(text) !== withSolution(source.original) &&
      buildCardProgram(source, withSolution(text));
    if (!program || needsNode(program.files)) return void (blocked.value = undefined);

    let isCurrent = true;
    const pause = setTimeout(async () => {
      const run = await trials.getOrRun(program, store.runtimes.sandbox);
      run?.realm.kill();
      if (isCurrent) blocked.value = run && misses(index, run) ? index : undefined;
    }, pauseMs);
    return () => {
      isCurrent = false;
      clearTimeout(pause);
    };
  });
  return blocked;
}
