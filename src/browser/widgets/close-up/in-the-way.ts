/** Finds out whether the reader's changes are in a goal's way: the book's answer no longer reaches it on top of them. */
import { effect, type ReadonlySignal, signal } from '@preact/signals';
import type { Run } from '../../../explain/questions/run.ts';
import { needsNode } from '../../../runtime/needs-node.ts';
import type { CloseUpState } from '../../pictures/close-ups/close-up-state.ts';
import { meetsGoal, sceneOf } from '../../pictures/close-ups/scene.ts';
import { type Settings, withSettings } from '../../pictures/close-ups/settings.ts';
import { BookRuns } from '../../state/run/book-run.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import type { Cell } from '../cell/cell.ts';
import { programWith } from '../cell/source.ts';

/**
 * Returns the index of the goal that the card shows, for as long as something is in its way.
 * @param goal negative while the card shows none
 * @param answers for each goal, the settings that reach it from the book's text, or null if it takes code
 * @param pauseMs the trial run waits until the reader pauses, so that it doesn't slow down a control
 */
export function watchForObstacle(
  { source, store, origin }: Pick<Cell, 'source' | 'store' | 'origin'>,
  { closeUp, judgedText, metGoals }: CloseUpState,
  goal: ReadonlySignal<number>,
  answers: readonly (Settings | null)[],
  pauseMs = 500,
): ReadonlySignal<number | undefined> {
  const blocked = signal<number | undefined>(undefined);
  const trials = new BookRuns();
  const misses = (index: number, run: Run): boolean =>
    !meetsGoal(closeUp.goals[index], sceneOf(closeUp, run));

  effect(() => {
    const [index, text] = [goal.value, judgedText.value];
    // The last finding stays while the next run is pending.
    if (text === undefined) return undefined;
    const answered = (each: string): string => withSettings(each, answers[index] ?? {}, closeUp.settings);
    const isOpen = answers[index] && !metGoals.value[index] && !isForeign(origin.value);
    const program =
      isOpen && answered(text) !== answered(source.original) && programWith(source, answered(text));
    if (!program || needsNode(program.files)) return void (blocked.value = undefined);

    let isCurrent = true;
    const pause = setTimeout(async () => {
      const run = await trials.of(program, store.runtimes.sandbox);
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
