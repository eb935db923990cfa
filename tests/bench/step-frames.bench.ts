/**
 * Times the frames of a step's close-up on a laptop, for the default run and then for the step's first
 * what-if (a preset edit). The goal is that 95% of the frames take less than 20 ms.
 */
import type { Browser } from '@playwright/test';
import { bookSteps } from '../../src/generator/content/steps.ts';
import { whatIfsIn } from '../../src/generator/content/what-ifs.ts';
import type { Bench, Measures } from './bench.ts';
import { computeFrameStats, FRAME_MS, installFixedStepClock } from './frames.ts';

const DEFAULT_STEPS = [17, 21, 22];
const GOAL_MS = 20;

export const bench: Bench = {
  name: 'step-frames',
  async run({ steps = DEFAULT_STEPS, books, browser }) {
    const measures: Measures = { percentInTimeGoal: 95, goalMs: GOAL_MS };
    for (const { number, path, text } of bookSteps().filter((step) => steps.includes(step.number)))
      for (const book of await books()) {
        const frames = await playStep(
          await browser(),
          new URL(path, book.url).href,
          whatIfsIn(text)[0]?.button,
        );
        for (const [name, value] of Object.entries({
          Frames: frames.length,
          ...computeFrameStats(frames, GOAL_MS),
        }))
          measures[`${book.name}.step${number}${name}`] = Math.round(value * 10) / 10;
      }
    return measures;
  },
};

async function playStep(browser: Browser, address: string, whatIf: string | undefined): Promise<number[]> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  await page.addInitScript(installFixedStepClock, FRAME_MS);
  // Block the engine's download, a one-time cost that would distort the frame times.
  await page.route('**/runtime/**', () => {});
  await page.goto(address);
  await page.keyboard.press('Shift');
  const play = page.locator('one-pod-close-up[data-ready] .clock-play');
  await play.waitFor();
  await page.waitForTimeout(400);
  const frames = await play.evaluate(playToEnd);
  const button = page.locator('main').getByText(whatIf ?? '', { exact: true });
  if (whatIf && (await button.isVisible())) {
    await button.click();
    await page.waitForTimeout(400);
    frames.push(...(await play.evaluate(playToEnd)));
  }
  await page.close();
  return frames;
}

/** Runs in the page. Plays the close-up to its end, and returns the real times between frames. */
async function playToEnd(play: HTMLElement): Promise<number[]> {
  const isPlaying = (): boolean => play.textContent === 'Pause';
  const frames: number[] = [];
  await new Promise(requestAnimationFrame);
  let last = Number(document.timeline.currentTime);
  if (!isPlaying()) play.click();
  do {
    await new Promise(requestAnimationFrame);
    const now = Number(document.timeline.currentTime);
    frames.push(now - last);
    last = now;
  } while (isPlaying());
  if (frames.length === 1) throw new Error('The close-up didn’t play.');
  return frames;
}
