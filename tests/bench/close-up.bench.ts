/**
 * From a control to its new picture, in each of the close-ups. A control goes back and forth between two values. The goal
 * for step 14 is at most four times the `headline` benchmark, which this one runs too.
 */
import type { Browser } from '@playwright/test';
import { bookSteps } from '../../src/build/book/steps.ts';
import { solutions } from '../close-ups/solutions.ts';
import { type Bench, median } from './bench.ts';
import { bench as headline } from './headline.bench.ts';

const STEP_WITH_GOAL = 14;
/** The first moves start the workers, so that step gets many more. */
const movesOf = (step: number): number => (step === STEP_WITH_GOAL ? 60 : 6);

export const bench: Bench = {
  name: 'close-up',
  async run(surroundings) {
    const { url } = await surroundings.site();
    const steps = [];
    for (const { name, number, path } of bookSteps()) {
      const [setting = ''] = Object.keys(solutions[name]?.[0] ?? {});
      const times = await timesOf(
        await surroundings.browser(),
        new URL(path, url).href,
        setting,
        movesOf(number),
      );
      steps.push({ number, first: Math.round(times[0] ?? 0), later: median(times.slice(times.length / 3)) });
    }
    const headlineMs = Number((await headline.run(surroundings))['medianMs']);
    const slowest = steps.toSorted((a, b) => b.later - a.later).slice(0, 3);
    const controlToPictureMs = steps.find(({ number }) => number === STEP_WITH_GOAL)?.later ?? 0;
    return {
      ...Object.fromEntries(
        steps.map(({ number, first, later }) => [`step ${number}`, `${first} ms at first, then ${later}`]),
      ),
      slowestSteps: slowest.map(({ number }) => number).join(', '),
      controlToPictureMs,
      headlineMs,
      ratio: Math.round((controlToPictureMs / headlineMs) * 10) / 10,
      ratioGoal: 4,
    };
  },
};

/** How long each move took, in ms. */
async function timesOf(browser: Browser, address: string, setting: string, moves: number): Promise<number[]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, reducedMotion: 'reduce' });
  await page.goto(address, { waitUntil: 'networkidle' });
  await page.keyboard.press('Shift');
  const control = page.locator(`one-pod-close-up[data-ready] [data-setting="${setting}"]`).first();
  await control.hover();
  await page.waitForTimeout(2_000);
  const times = await control.evaluate(async (element: HTMLElement, count) => {
    const figure = element.closest('figure') as HTMLElement;
    const slider = element.querySelector('input');
    const ends = [...element.querySelectorAll('button')].slice(0, 2);
    const milliseconds: number[] = [];
    for (let move = 0; move < count; move++) {
      const drawn = new Promise((resolve) => {
        const observer = new MutationObserver(() => figure.ariaBusy || resolve(observer.disconnect()));
        observer.observe(figure, { attributeFilter: ['aria-busy'] });
      });
      const started = performance.now();
      if (slider) {
        slider.valueAsNumber = slider.valueAsNumber === 1 ? 0 : 1;
        slider.dispatchEvent(new Event('input', { bubbles: true }));
      } else (ends.find(({ ariaPressed }) => ariaPressed === 'false') ?? element).click();
      await drawn;
      milliseconds.push(performance.now() - started);
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    return milliseconds;
  }, moves);
  await page.close();
  return times;
}
