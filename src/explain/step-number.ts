import { steps } from '@one-pod/simulator/trace/steps.ts';

/** Returns the number of one of the steps 1 to 23, by its name, such as `score`. Only formats and the trace hold numbers. */
export function stepNumber(name: string): number {
  const step = steps.find(({ id, number }) => id === `step-${number}-${name}`);
  if (!step) throw new Error(`No step is called ${name}.`);
  return step.number;
}
