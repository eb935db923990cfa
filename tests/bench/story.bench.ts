/**
 * Times the frames of the title page's animated story in Chromium, from a click on Next to the end of a
 * scene. Simulates a laptop, and a phone with a four times slower CPU. The goal is that 95% of the frames
 * take less than the device's `goalMs`.
 */
import type { Browser, Page } from '@playwright/test';
import type { Bench, Measures } from './bench.ts';
import { computeFrameStats, FRAME_MS, installFixedStepClock } from './frames.ts';

const DEVICES = {
  normal: { viewport: { width: 1440, height: 900 }, rate: 1, goalMs: 20 },
  slowed: { viewport: { width: 390, height: 844 }, rate: 4, goalMs: 36 },
};
/**
 * The scenes to time, which `STORY_SCENES=send,check` overrides. The defaults play for 20 seconds, and each
 * begins with a long zoom.
 */
const SCENES = (process.env['STORY_SCENES'] ?? 'schedule,bind,sandbox').split(',');
const GLIDE_MS = 950;

type Device = (typeof DEVICES)[keyof typeof DEVICES];

/** Measurements for one phase of a scene: the opening camera move ("glide"), or the rest. */
interface Sample {
  readonly phase: 'Glide' | 'Rest';
  /** The time from each frame to the next, in ms. */
  readonly frames: readonly number[];
  /** The CPU time of the page's thread, and of the browser's other threads, which mostly raster and composite. */
  readonly pageMs: number;
  readonly rasterMs: number;
}

export const bench: Bench = {
  name: 'story',
  async run(environment) {
    const measures: Measures = { percentInTimeGoal: 95 };
    for (const [deviceName, device] of Object.entries(DEVICES)) {
      measures[`${deviceName}GoalMs`] = device.goalMs;
      const samples = new Map<string, Sample[]>();
      for (const scene of SCENES)
        for (const { name, url } of await environment.books()) {
          const played = await playScene(await environment.browser(), url, device, scene);
          samples.set(name, [...(samples.get(name) ?? []), ...played]);
        }
      for (const [book, played] of samples)
        for (const [name, value] of Object.entries(computeStats(played, device)))
          measures[`${book}.${deviceName}${name}`] = Math.round(value * 10) / 10;
    }
    return measures;
  },
};

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

function computeStats(samples: readonly Sample[], { rate, goalMs }: Device): Record<string, number> {
  const figures = computeFrameStats(
    samples.flatMap(({ frames }) => frames),
    goalMs,
  );
  // Skip CPU times when throttled: Chromium throttles by busy-waiting, which counts as CPU time.
  if (rate > 1) return figures;
  for (const phase of ['Glide', 'Rest']) {
    const phaseSamples = samples.filter((sample) => sample.phase === phase);
    const count = sum(phaseSamples.map((sample) => sample.frames.length));
    figures[`${phase}CpuMsPerFrame`] = sum(phaseSamples.map(({ pageMs }) => pageMs)) / count;
    figures[`${phase}RasterMsPerFrame`] = sum(phaseSamples.map(({ rasterMs }) => rasterMs)) / count;
  }
  return figures;
}

async function playScene(
  browser: Browser,
  url: string,
  { viewport, rate }: Device,
  scene: string,
): Promise<Sample[]> {
  const page = await browser.newPage({ viewport, reducedMotion: 'reduce', serviceWorkers: 'block' });
  if (rate === 1) await page.addInitScript(installFixedStepClock, FRAME_MS);
  await openSceneBefore(page, url, scene);
  const [tab, system] = [await page.context().newCDPSession(page), await browser.newBrowserCDPSession()];
  await tab.send('Performance.enable');
  await tab.send('Emulation.setCPUThrottlingRate', { rate });
  const cpuTimes = async (): Promise<Pick<Sample, 'pageMs' | 'rasterMs'>> => {
    const [{ metrics }, { processInfo }] = await Promise.all([
      tab.send('Performance.getMetrics'),
      system.send('SystemInfo.getProcessInfo'),
    ]);
    const pageMs = 1000 * (metrics.find(({ name }) => name === 'ThreadTime')?.value ?? Number.NaN);
    return { pageMs, rasterMs: 1000 * sum(processInfo.map(({ cpuTime }) => cpuTime)) - pageMs };
  };
  const start = await cpuTimes();
  const arrival = page.waitForEvent('console', (message) => message.text() === 'arrived').then(cpuTimes);
  const { glide, rest } = await page.evaluate(playNextScene, { scene, glideMs: GLIDE_MS });
  const [middle, end] = [await arrival, await cpuTimes()];
  await page.close();
  return [
    {
      phase: 'Glide',
      frames: glide,
      pageMs: middle.pageMs - start.pageMs,
      rasterMs: middle.rasterMs - start.rasterMs,
    },
    {
      phase: 'Rest',
      frames: rest,
      pageMs: end.pageMs - middle.pageMs,
      rasterMs: end.rasterMs - middle.rasterMs,
    },
  ];
}

/**
 * Opens the story at the last frame of the scene before `scene`. Blocks the engine's download, a one-time
 * cost that would distort the frame times.
 */
async function openSceneBefore(page: Page, url: string, scene: string): Promise<void> {
  await page.route('**/runtime/**', () => {});
  await page.goto(url);
  const ids = await page
    .locator('section[data-scene]:visible')
    .evaluateAll((all) => all.map((each) => each.dataset['scene']));
  const before = ids[ids.indexOf(scene) - 1];
  if (!before)
    throw new Error(`The story has no scene before "${scene}". Its scenes are: ${ids.join(', ')}.`);
  await page.locator(`#scene-${before}`).evaluate((section) => section.scrollIntoView());
  await page.locator(`.world-box[data-scene="${before}"] .world`).waitFor();
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.waitForTimeout(400);
}

/** Runs in the page. Plays the next scene, and returns the real times between frames. */
async function playNextScene({
  scene,
  glideMs,
}: {
  scene: string;
  glideMs: number;
}): Promise<{ glide: number[]; rest: number[] }> {
  const [picture, play, next] = ['.world-box', '.clock-play', '[data-next]'].map((selector) =>
    document.querySelector<HTMLElement>(selector),
  );
  const [glide, rest]: [number[], number[]] = [[], []];
  const began = await new Promise<number>(requestAnimationFrame);
  let last = Number(document.timeline.currentTime);
  next?.click();
  while (picture?.dataset['scene'] !== scene || play?.textContent === 'Pause') {
    const isGliding = (await new Promise<number>(requestAnimationFrame)) - began < glideMs;
    const now = Number(document.timeline.currentTime);
    (isGliding ? glide : rest).push(now - last);
    last = now;
    if (rest.length === 1) console.info('arrived');
    if (rest.length > 2_000) throw new Error(`The scene "${scene}" never ends.`);
  }
  return { glide, rest };
}
