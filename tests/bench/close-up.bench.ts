/**
 * Times a step's picture, from moving a control or pressing a key until it's painted. Each result is a
 * median. With `--against`, the two builds alternate every few changes.
 */
import { type Workbench, workbenches } from '../../src/explain/workbenches.ts';
import { bookSteps } from '../../src/generator/content/steps.ts';
import type { Bench, BenchEnvironment, Measures } from './bench.ts';
import { type Change, formatComparison, takeTurns } from './take-turns.ts';
import { TimedStep, type Timing, type VisitOptions } from './timed-step.ts';

const QUICK_STEP = 14;
const STEP_WITH_MOST_PARTS = 27;
/** The steps measured by default: those with a workbench, the slowest, and those that draw the most. */
const DEFAULT_STEPS = [7, 9, 13, 14, 17, 21, 22, 26, 27, 28];
/** Rounds per build. With fewer, the median varies by a third from run to run. */
const TURNS = 6;
/** Visits per build to time a first change, which can take twice as long on one visit as on another. */
const VISITS = 5;

type Report = (what: string, timings: readonly Timing[][]) => void;

const move: Change = (step) => step.move();
const type: Change = (step, count) => step.type(9 - (count % 9));

export const bench: Bench = {
  name: 'close-up',
  async run(environment) {
    const measures: Measures = {};
    for (const { number, name: step, path } of bookSteps()) {
      if (!(environment.steps ?? DEFAULT_STEPS).includes(number)) continue;
      const report = (what: string, timings: readonly Timing[][]): void => {
        // The workbench “Filter” has no controls.
        if (!timings[0]?.length) return;
        const name = `step ${number}, ${what}`;
        measures[name] = formatComparison(timings);
        console.error(`${name}: ${measures[name]}`);
      };
      await measureStep(environment, number, path, report);
      const workbench = workbenches.find((each) => each.step === step);
      if (workbench) await measureWorkbench(environment, workbench, report);
    }
    return measures;
  },
};

async function measureStep(
  environment: BenchEnvironment,
  number: number,
  path: string,
  report: Report,
): Promise<void> {
  report('first change', await timeFirstChanges(environment, path));
  const steps: TimedStep[] = [];
  for (const { url } of await environment.books()) {
    const step = await TimedStep.open(await environment.browser(), new URL(path, url).href, {});
    await step.move();
    steps.push(step);
  }
  report('control', await takeTurns(steps, TURNS, move));
  if (number === QUICK_STEP) {
    for (const step of steps) await step.openEditor();
    report('typing', await takeTurns(steps, TURNS, type));
  }
  for (const { page } of steps) await page.close();
  if (number !== STEP_WITH_MOST_PARTS) return;
  report('first change at 10 Mbit/s', await timeFirstChanges(environment, path, { megabits: 10 }));
  report(
    'first change while the book is being saved',
    await timeFirstChanges(environment, path, { savesBook: true }),
  );
}

async function measureWorkbench(
  { books, browser }: BenchEnvironment,
  workbench: Workbench,
  report: Report,
): Promise<void> {
  const steps: TimedStep[] = [];
  for (const { url } of await books()) {
    const step = await TimedStep.openWorkbench(await browser(), url, workbench);
    await step.move();
    steps.push(step);
  }
  report('control on the workbench', await takeTurns(steps, TURNS / 2, move));
  if (workbench.name === 'score') {
    for (const step of steps) await step.openEditor();
    report('typing on the workbench', await takeTurns(steps, 2, type));
  }
  for (const { page } of steps) await page.close();
}

/** Visits a step in each build in turn, and returns a list of timings per build. */
async function timeFirstChanges(
  { books, browser }: BenchEnvironment,
  path: string,
  visit: VisitOptions = {},
): Promise<Timing[][]> {
  const all = (await books()).map(({ url }) => ({ url, timings: [] as Timing[] }));
  for (let count = 0; count < VISITS; count++)
    for (const { url, timings } of all) {
      const step = await TimedStep.open(await browser(), new URL(path, url).href, visit);
      const timing = await step.move();
      if (timing) timings.push(timing);
      await step.page.close();
    }
  return all.map(({ timings }) => timings);
}
