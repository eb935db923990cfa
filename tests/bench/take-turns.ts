/** Times a change on several builds in turn, so that a drift in the machine's speed affects them all alike. */
import { setTimeout } from 'node:timers/promises';
import { formatRatio, median } from './bench.ts';
import type { TimedStep, Timing } from './timed-step.ts';

const CHANGES_PER_TURN = 5;
/** A pause that lets one build finish its background work before the other is timed. */
const REST_MS = 600;

/** Makes a change and times it. `count` is the number of changes that the page has had so far. */
export type Change = (step: TimedStep, count: number) => Promise<Timing | undefined>;

/** Applies `change` to each build in turn, and returns a list of timings per build. */
export async function takeTurns(
  steps: readonly TimedStep[],
  turns: number,
  change: Change,
): Promise<Timing[][]> {
  const books = steps.map((step) => ({ step, timings: [] as Timing[] }));
  for (let turn = 0; turn < turns; turn++)
    for (const { step, timings } of books) {
      await setTimeout(REST_MS);
      for (let count = 0; count < CHANGES_PER_TURN; count++) {
        const timing = await change(step, timings.length);
        if (timing) timings.push(timing);
        await setTimeout(50);
      }
    }
  return books.map(({ timings }) => timings);
}

/** Formats timings like `48 ms (page CPU 21), against 96 ms (page CPU 50): 50% of the time`. */
export function formatComparison(books: readonly Timing[][]): string {
  const [current, other] = books.map((timings) => {
    const [ms, cpu] = [
      median(timings.map(({ ms }) => ms)),
      median(timings.map(({ pageCpuMs }) => pageCpuMs)),
    ];
    return { ms, text: `${Math.round(ms)} ms (page CPU ${Math.round(cpu)})` };
  });
  if (!current || !other) return current?.text ?? '';
  return `${current.text}, against ${other.text}: ${formatRatio(current.ms, other.ms)}`;
}
