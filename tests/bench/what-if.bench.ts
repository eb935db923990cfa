/** Times every what-if button (a preset edit), from the click to its run's first frame. The goal is 50 ms. */
import { setTimeout } from 'node:timers/promises';
import { bookSteps } from '../../src/generator/content/steps.ts';
import { type Bench, median } from './bench.ts';

/** How long a reader looks at the page before the first press. */
const LOOKING_MS = 1_500;

export const bench: Bench = {
  name: 'what-if',
  async run({ site, browser, steps }) {
    const times: { step: number; ms: number }[] = [];
    for (const { number, path } of bookSteps().filter(({ number }) => steps?.includes(number) ?? true)) {
      const page = await (await browser()).newPage({
        viewport: { width: 1366, height: 768 },
        serviceWorkers: 'block',
      });
      await page.goto(new URL(path, (await site()).url).href);
      await page.keyboard.press('Shift');
      await page.locator('one-pod-close-up[data-ready]').waitFor();
      await setTimeout(LOOKING_MS);
      for (const button of await page.locator('.what-if .ask button:visible').all()) {
        // Keep the button at the bottom. Further up, an open what-if would show its run before the click.
        await button.evaluate((element) => element.scrollIntoView({ block: 'end' }));
        await setTimeout(100);
        times.push({ step: number, ms: await button.evaluate(timePress) });
      }
      await page.close();
    }
    const [slowest] = times.toSorted((a, b) => b.ms - a.ms);
    return {
      'what-ifs': times.length,
      'median ms': median(times.map(({ ms }) => ms)),
      'slowest ms': Math.round(slowest?.ms ?? Number.NaN),
      'slowest step': slowest?.step ?? Number.NaN,
    };
  },
};

/** Runs in the page. Clicks the button, and returns the ms until its run is painted. */
async function timePress(button: HTMLElement): Promise<number> {
  const startedAt = performance.now();
  button.click();
  // A task that's posted in a frame's callback runs after that frame's paint.
  do await new Promise((resolve) => requestAnimationFrame(() => window.setTimeout(resolve)));
  while (document.querySelector('.close-up-name p')?.textContent !== button.closest('.what-if')?.ariaLabel);
  return performance.now() - startedAt;
}
