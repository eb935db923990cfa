import { beginsIdleWork } from '@one-pod/simulator/trace/idle.ts';
import type { TraceEvent } from '#engine';
import type { BookStep } from '../content/steps.ts';
import { positionOfStep } from './headline.ts';

/**
 * Returns the start and end of a phase (one chapter) of the headline run, in milliseconds after Enter. It
 * starts with its first step's first event. It ends when the next phase starts, or at its last step's key
 * event (`moment` in the frontmatter) if that's later.
 */
export function phaseTimes(
  trace: readonly TraceEvent[],
  steps: readonly BookStep[],
): { readonly from: number; readonly to: number } {
  const [first, last] = [steps[0], steps.at(-1)];
  if (!first || !last) return { from: 0, to: 0 };
  const startTimeOf = (number: number): number =>
    trace.find((event) => event.step === number && !beginsIdleWork(event))?.at ?? 0;
  const lastMoment = trace[positionOfStep(trace, last) - 1]?.at ?? 0;
  const ms = (at: number): number => Math.round(at / 1000);
  return { from: ms(startTimeOf(first.number)), to: ms(Math.max(lastMoment, startTimeOf(last.number + 1))) };
}
