/**
 * Times a keystroke in the scheduler's score until the picture is painted, in chapters 3 and 5. The goal is at
 * most the time of a keystroke on step 14.
 */
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { cell } from '../e2e/cell-card.ts';
import type { Bench } from './bench.ts';
import { TimedStep, timeTypingInTurns } from './timed-step.ts';

export const bench: Bench = {
  name: 'chapters',
  async run({ site, browser }) {
    const open = async (path: string) => TimedStep.open(await browser(), (await site()).url + path);
    const step = await open('3-handoff/score/');
    await step.openEditor();
    const pages = [step];
    for (const path of ['3-handoff/', '5-first-breath/']) {
      const chapter = await open(path);
      const card = cell(chapter.page, CHAPTERS_KEY);
      await card.getByRole('tab', { name: 'scheduler.ts' }).click();
      await chapter.openEditorAt('let points', card);
      // The last digit switches between spreading and packing, so that each keystroke moves Pods.
      await chapter.page.keyboard.insertText(' points *= (-1) ** 0');
      pages.push(chapter);
    }
    const [step14Ms = 0, chapter3Ms = 0, chapter5Ms = 0] = await timeTypingInTurns(pages);
    for (const { page } of pages) await page.close();
    const ratio = Number((Math.max(chapter3Ms, chapter5Ms) / step14Ms).toFixed(2));
    return { chapter3Ms, chapter5Ms, step14Ms, ratio, goal: 'at most 1' };
  },
};
