/**
 * Runs random schedules (timed lists of faults and requests) against etcd, and turns a failing one into a
 * short program that reproduces it. See packages/simulator/docs/etcd.md.
 */
import { encodeLink } from '../../../../src/browser/widgets/permalink/link.ts';
import { PLAYGROUND } from '../../../../src/explain/playground.ts';
import type { Violation } from './invariants.ts';
import { Nemesis } from './nemesis.ts';
import { generateProgram, type Schedule, shrink } from './schedule.ts';
import { catchViolation, type Implementation, replay } from './trial.ts';

export interface Failure {
  readonly violation: Violation;
  readonly schedule: Schedule;
}

export const seeds = (first: number, count: number): number[] =>
  Array.from({ length: count }, (_, index) => first + index);

export function* findFailures(
  implementation: Implementation,
  seeds: readonly number[],
): Generator<Failure, undefined> {
  for (const seed of seeds) {
    const nemesis = new Nemesis(implementation, seed);
    const violation = catchViolation(() => nemesis.run());
    if (violation) yield { violation, schedule: nemesis.schedule };
  }
}

/** Minimizes a failure's schedule, by removing steps for as long as it violates the same property. */
export async function shrinkFailure(implementation: Implementation, failure: Failure): Promise<Failure> {
  const { property } = failure.violation;
  const violationOf = (schedule: Schedule): Violation | undefined =>
    catchViolation(() => {
      const trial = replay(implementation, schedule);
      if (property !== 'recovery') return;
      for (const call of trial.repairs()) trial.perform(call);
      trial.awaitRecovery();
    });
  const schedule = await shrink(failure.schedule, (fewer) => violationOf(fewer)?.property === property);
  return { schedule, violation: violationOf(schedule) ?? failure.violation };
}

export async function describeFailure({ violation, schedule }: Failure): Promise<string> {
  const code = generateProgram(schedule);
  const link = PLAYGROUND.path + (await encodeLink({ cell: PLAYGROUND.key, code }));
  return `Seed ${schedule.seed} violates ${violation.message}\n\n${code}\nTo open it, add this to the book's address:\n${link}`;
}
