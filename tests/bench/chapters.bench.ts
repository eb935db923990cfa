/**
 * Times a keystroke in the scheduler's score until the picture and its caption show the result, in chapters 3
 * and 5. With `--against`, the two builds alternate every few keystrokes. The goal is at most the time of a
 * keystroke on step 14.
 */
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { cell } from '../e2e/cell-card.ts';
import type { Bench } from './bench.ts';
import { type Change, formatComparison, takeTurns } from './take-turns.ts';
import { TimedStep } from './timed-step.ts';

/** Rounds per build. */
const TURNS = 8;
/** The code to add to `score`, before and after the cursor. Each keystroke replaces the node's number. */
const [BEFORE_CURSOR, AFTER_CURSOR] = [" if (node.name === 'node-1", "') points += 100;"];

/** Sends the Pods to node-2 and node-3 in turn, so that each keystroke changes the caption. */
const movePods: Change = (chapter, count) => {
  const node = 2 + (count % 2);
  return chapter.type(node, `node-${node}`);
};

export const bench: Bench = {
  name: 'chapters',
  async run({ books, browser }) {
    const measure = async (
      path: string,
      prepare: (step: TimedStep) => Promise<void>,
      change: Change,
    ): Promise<string> => {
      const steps: TimedStep[] = [];
      for (const { url } of await books()) {
        const step = await TimedStep.open(await browser(), url + path);
        await prepare(step);
        steps.push(step);
      }
      const timings = await takeTurns(steps, TURNS, change);
      for (const { page } of steps) await page.close();
      return formatComparison(timings);
    };
    return {
      'chapter 3': await measure('3-handoff/', addBonus, movePods),
      'chapter 5': await measure('5-first-breath/', addBonus, movePods),
      'step 14': await measure(
        '3-handoff/score/',
        (step) => step.openEditor(),
        (step, count) => step.type(9 - (count % 9)),
      ),
    };
  },
};

/** Gives one node extra points, and leaves the cursor after that node's number. */
async function addBonus(chapter: TimedStep): Promise<void> {
  const card = cell(chapter.page, CHAPTERS_KEY);
  await card.getByRole('tab', { name: 'scheduler.ts' }).click();
  await chapter.openEditorAt('let points', card);
  await chapter.page.keyboard.insertText(BEFORE_CURSOR + AFTER_CURSOR);
  for (const _ of AFTER_CURSOR) await chapter.page.keyboard.press('ArrowLeft');
}
