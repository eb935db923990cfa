/**
 * Limits how long a command waits. By default, it gives up after ten simulated minutes, and says what it was
 * waiting for.
 */
import { type Micros, seconds } from '../../sim/time.ts';
import type { Session } from '../session.ts';
import { CommandError } from './errors.ts';

const WAIT_LIMIT_MINUTES = 10;
export const WAIT_LIMIT_MICROS = seconds(60 * WAIT_LIMIT_MINUTES);

export interface WaitDeadline {
  readonly until: Micros;
  /**
   * Builds the error to throw at the deadline. `timedOut` is the real kubectl's message for an expired
   * `--timeout`. If our own limit came first, the error reports `pending`, such as "pods/web is still there".
   */
  timeoutError(pending: string, timedOut: string): CommandError;
}

/**
 * Returns the deadline for a wait that starts now: after `timeout` microseconds (`--timeout`) or `minutes`,
 * whichever comes first. A `timeout` of zero or less is ignored.
 */
export function createWaitDeadline(
  { environment: { sim } }: Session,
  timeout: number,
  minutes: number = WAIT_LIMIT_MINUTES,
): WaitDeadline {
  const longest = seconds(60 * minutes);
  const isShort = timeout > 0 && timeout <= longest;
  return {
    until: (sim.now + (isShort ? timeout : longest)) as Micros,
    timeoutError: (pending, timedOut) =>
      new CommandError(
        isShort
          ? timedOut
          : `still waiting after ${minutes} minutes: ${pending}. To go on waiting, type the command again.`,
      ),
  };
}
