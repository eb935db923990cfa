/**
 * Times a keystroke in the scheduler's score until the picture and its caption show the result, in chapters 3
 * and 5. With `--against`, the two builds alternate every few keystrokes. The goal is at most the time of a
 * keystroke on step 14. It also times an edit that needs the full cluster, whose goal is 500 ms.
 */
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { cell } from '../e2e/cell-card.ts';
import type { Bench } from './bench.ts';
import { type Change, formatComparison, takeTurns } from './take-turns.ts';
import { TimedStep } from './timed-step.ts';

/** Rounds per build. */
const TURNS = 4;

/** Code to add to a file, at the end of the line that has `at`. The cursor ends up between `before` and `after`. */
interface Insertion {
  readonly file: string;
  readonly at: string;
  readonly before: string;
  readonly after: string;
}

/** Gives one node extra points. Each keystroke replaces the node's number. */
const BONUS: Insertion = {
  file: 'scheduler.ts',
  at: 'let points',
  before: " if (node.name === 'node-1",
  after: "') points += 100;",
};
/** Asks for one node. Each keystroke adds a digit, so that no run comes from the cache. */
const SELECTOR: Insertion = {
  file: 'admission.ts',
  at: 'function mutate',
  before: " pod.spec.nodeSelector = { 'kubernetes.io/hostname': 'node-' + '3",
  after: "'.at(-1) };",
};

/** Sends the Pods to node-2 and node-3 in turn, so that each keystroke changes the caption. */
const movePods: Change = (chapter, count) => {
  const node = 2 + (count % 2);
  return chapter.type(node, `node-${node}`);
};

const selectNode: Change = (chapter, count) => chapter.append(2 + (count % 2), `node-${2 + (count % 2)}`);

export const bench: Bench = {
  name: 'chapters',
  async run({ books, browser }) {
    const measure = async (
      path: string,
      prepare: (step: TimedStep) => Promise<void>,
      change: Change,
      bookCount?: number,
    ): Promise<string> => {
      const steps: TimedStep[] = [];
      for (const { url } of (await books()).slice(0, bookCount)) {
        const step = await TimedStep.open(await browser(), url + path);
        await prepare(step);
        steps.push(step);
      }
      const timings = await takeTurns(steps, TURNS, change);
      for (const { page } of steps) await page.close();
      return formatComparison(timings);
    };
    const addBonus = (chapter: TimedStep): Promise<void> => insert(chapter, BONUS);
    return {
      'chapter 3': await measure('3-handoff/', addBonus, movePods),
      'chapter 3, with a quarter of the CPU': await measure(
        '3-handoff/',
        (chapter) => addBonus(chapter).then(() => chapter.slowDown(4)),
        movePods,
      ),
      'chapter 3, on the full cluster': await measure(
        '3-handoff/',
        (chapter) => insert(chapter, SELECTOR),
        selectNode,
        1,
      ),
      'chapter 5': await measure('5-first-breath/', addBonus, movePods),
      'step 14': await measure(
        '3-handoff/score/',
        (step) => step.openEditor(),
        (step, count) => step.type(9 - (count % 9)),
      ),
    };
  },
};

async function insert(chapter: TimedStep, { file, at, before, after }: Insertion): Promise<void> {
  const card = cell(chapter.page, CHAPTERS_KEY);
  await card.getByRole('tab', { name: file }).click();
  await chapter.openEditorAt(at, card);
  await chapter.page.keyboard.insertText(before + after);
  for (const _ of after) await chapter.page.keyboard.press('ArrowLeft');
}
