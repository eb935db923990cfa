/** The workbench's comparison: from a change or a dropped export until the first day is painted, and until all 30 are. */
import { chooseStarter } from '../e2e/workbench.ts';
import { cloudExport } from '../engine/workbench/comparison/clusters.ts';
import { type Bench, median } from './bench.ts';
import { TimedStep } from './timed-step.ts';

interface Times {
  readonly first: number;
  readonly all: number;
  /** The longest time between two frames, which is how long a key could have to wait. */
  readonly frame: number;
}

export const bench: Bench = {
  name: 'busy-day',
  async run({ books, browser }) {
    const [book] = await books();
    const { page } = await TimedStep.open(await browser(), `${book?.url}workbench/score/`);
    await chooseStarter(page, 'Pack tightly');
    await page.getByText('days meet the goal').waitFor();
    const moves: Times[] = [];
    for (const position of [0, 1, 3, 0, 2, 1, 3]) {
      await page.waitForTimeout(600);
      moves.push(await page.evaluate(timeChange, position));
    }
    const large = await page.evaluate(timeChange, cloudExport(100, 2_000));
    // This only has to run the reader's side.
    await page.waitForTimeout(3_000);
    const again = await page.evaluate(timeChange, 1);
    await page.close();
    const words = (times: readonly Times[]): string => {
      const ms = (key: keyof Times): number => Math.round(median(times.map((each) => each[key])));
      return `first day ${ms('first')} ms, all days ${ms('all')} ms, longest frame ${ms('frame')} ms`;
    };
    return {
      'another weight': words(moves),
      '100 nodes and 2,000 Pods': words([large]),
      'another weight on those': words([again]),
    };
  },
};

/** Runs in the page. A number is a position of the slider, and a text is dropped onto the card. */
async function timeChange(change: number | string): Promise<Times> {
  const dataTransfer = new DataTransfer();
  dataTransfer.items.add(new File([`${change}`], 'export.yaml'));
  const start = performance.now();
  const slider = document.querySelector('[data-setting="yourWeight"] input') as HTMLInputElement;
  if (typeof change === 'number') {
    slider.valueAsNumber = change;
    slider.dispatchEvent(new Event('input', { bubbles: true }));
  } else document.querySelector('.file-tabs')?.dispatchEvent(new DragEvent('drop', { dataTransfer }));
  for (let first = 0, frame = 0, last = 0; last < 180_000; ) {
    await new Promise(requestAnimationFrame);
    const isFull = document.querySelector('#picture [data-days="30"]') !== null;
    // A task that's posted in a frame's callback runs after that frame's paint.
    await new Promise((resolve) => setTimeout(resolve));
    const now = performance.now() - start;
    [frame, last] = [Math.max(frame, now - last), now];
    if (!isFull) first ||= now;
    else if (first) return { first, all: now, frame };
  }
  throw new Error('The days didn’t fill in within three minutes.');
}
