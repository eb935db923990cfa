/**
 * Times a keystroke until the step's picture is painted, and until the row that shows the edit's effect on
 * later steps is up to date. With `--against`, two builds alternate. The picture should take at most 10%
 * longer than in a build without the row, and the row at most four times as long as the picture.
 */
import { setTimeout } from 'node:timers/promises';
import { cell, pageOf, rewrite } from '../e2e/cell-card.ts';
import { type Bench, type BenchEnvironment, type Measures, median } from './bench.ts';
import { TimedStep } from './timed-step.ts';

/** A line that each edit below inserts. The benchmark types over its last digit. */
const DIGIT = 'const digit = 1';
const edits = [
  {
    number: 7,
    file: 'steps/mutating-admission.ts',
    text: "team: 'web' };",
    replacement: `team: 'web' };\n${DIGIT}\nspec.containers[0].resources = { limits: { cpu: '1.' + digit } };`,
  },
  {
    number: 14,
    file: 'steps/score.ts',
    text: "const favorite = 'none';",
    replacement: `${DIGIT}\nconst favorite = 'node-' + (1 + (digit % 2));`,
  },
] as const;

const TURNS = 6;
/** The pause before each keystroke of a turn. After a short one, the later steps are still running. */
const PAUSES_MS = [600, 50, 150, 250];

export const bench: Bench = {
  name: 'later-steps',
  async run(environment) {
    const measures: Measures = {};
    for (const edit of edits) {
      const {
        pictureMs: [current = 0, other],
        rowMs,
      } = await measure(environment, edit);
      const against = other
        ? `, against ${Math.round(other)} ms: ${(current / other).toFixed(2)} times as long`
        : '';
      measures[`step ${edit.number}, picture`] = `${Math.round(current)} ms${against}`;
      measures[`step ${edit.number}, row`] =
        `${Math.round(rowMs)} ms: ${(rowMs / current).toFixed(2)} times the picture’s time`;
    }
    return measures;
  },
};

/** Returns the median time of the picture in each book, and of the row in this checkout's book. */
async function measure(
  { books, browser }: BenchEnvironment,
  { file, text, replacement }: (typeof edits)[number],
): Promise<{ pictureMs: number[]; rowMs: number }> {
  const visits: { step: TimedStep; hasRow: boolean; times: number[] }[] = [];
  for (const { name, url } of await books()) {
    const step = await TimedStep.open(await browser(), new URL(pageOf(file), url).href);
    const card = cell(step.page, file);
    await rewrite(card, (code) => code.replace(text, replacement));
    await step.openEditorAt(DIGIT, card);
    visits.push({ step, hasRow: name === 'this', times: [] });
  }
  const rowTimes: number[] = [];
  for (let turn = 0; turn < TURNS; turn++)
    for (const { step, hasRow, times } of visits) {
      const stopwatch = hasRow ? await step.page.evaluateHandle(startRowStopwatch) : undefined;
      for (const pause of PAUSES_MS) {
        await setTimeout(pause);
        times.push((await step.type(9 - (times.length % 8))).ms);
      }
      if (stopwatch) rowTimes.push(await stopwatch.evaluate((read) => read()));
    }
  for (const { step } of visits) await step.page.close();
  return { pictureMs: visits.map(({ times }) => median(times)), rowMs: median(rowTimes) };
}

/**
 * Runs in the page. The returned function waits until the row is up to date, and returns the milliseconds
 * since the last keystroke.
 */
function startRowStopwatch(): () => Promise<number> {
  let pressedAt = 0;
  addEventListener('keydown', ({ timeStamp }) => (pressedAt = timeStamp), true);
  return async () => {
    while (!document.querySelector('#picture .step-row:not([data-stale])')) {
      if (performance.now() - pressedAt > 60_000) throw new Error('The row didn’t appear within a minute.');
      await new Promise(requestAnimationFrame);
    }
    return performance.now() - pressedAt;
  };
}
