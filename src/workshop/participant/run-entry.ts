/** Runs one entry of the contest in a sandbox of its own, and reads the comparisons from its traces. */

import type { Comparison } from '#engine';
import { APPROVED, firstError } from '../../browser/state/run/run.ts';
import type { Runner } from '../../browser/state/run/runner.ts';
import { readComparison } from '../../explain/questions/comparison.ts';
import { programOfText } from '../../runtime/card-text.ts';
import { FROZEN_HINT, isFrozenWrite } from '../../runtime/errors/frozen-write.ts';
import type { SandboxFailure } from '../../runtime/failure.ts';
import { exitCodes } from '../../runtime/protocol.ts';
import { withSeed } from '../../runtime/replay/seed.ts';

export interface EntryFailure {
  readonly error: string;
  /** Set if we couldn't run the program, which says nothing about the plugin. */
  readonly failure?: SandboxFailure;
}

/**
 * The time limit for a whole run, as a multiple of `timeoutMs`. The sandbox's own limit restarts each
 * simulated day.
 */
const WHOLE_RUN_FACTOR = 6;

export const NO_BUSY_DAY: EntryFailure = { error: 'It doesn’t run the busy day.' };

export interface EntryOptions {
  /** The random seed that generates the 30 days. */
  readonly seed: number;
  readonly timeoutMs: number;
  readonly stop: AbortSignal;
}

/**
 * Returns the program's or the plugin's error, if any. A plugin's error doesn't fail the program, and is
 * recorded in the comparison's last day.
 */
export function findFailure(result: Comparison | EntryFailure): EntryFailure | undefined {
  if ('error' in result) return result;
  const error = result.days.at(-1)?.with.error;
  return error ? { error: `Day ${result.days.length}: ${error}` } : undefined;
}

/** Runs the programs in order, until one fails or `stop` aborts, and then disposes of the runner. */
export async function runEntry(
  runner: Runner,
  texts: readonly string[],
  options: EntryOptions,
): Promise<(Comparison | EntryFailure)[]> {
  const results: (Comparison | EntryFailure)[] = [];
  try {
    for (const text of texts) {
      if (options.stop.aborted || results.some((result) => 'error' in result)) break;
      results.push(await runContestProgram(runner, text, options));
    }
    return results;
  } finally {
    runner.dispose();
  }
}

export async function runContestProgram(
  runner: Runner,
  text: string,
  { seed, timeoutMs, stop }: EntryOptions,
): Promise<Comparison | EntryFailure> {
  const overdue = new AbortController();
  let timer: ReturnType<typeof setTimeout> | undefined;
  const abort = (): void => overdue.abort();
  stop.addEventListener('abort', abort);
  const run = await runner.run({
    program: withSeed(programOfText(text, 'score.ts'), seed),
    purpose: 'entry',
    origin: APPROVED,
    signal: overdue.signal,
    timeoutMs,
    // Start the whole run's time limit at the program's first message, so that loading the sandbox doesn't count.
    onMessage: () => void (timer ??= setTimeout(abort, WHOLE_RUN_FACTOR * timeoutMs)),
  });
  clearTimeout(timer);
  stop.removeEventListener('abort', abort);
  const [{ exitCode, events }, error] = [run, firstError(run)];
  if (exitCode === exitCodes.timedOut || exitCode === exitCodes.killed)
    return { error: 'It took too long, so it may have an endless loop.' };
  if (error?.failure) return { error: error.message, failure: error.failure };
  if (error) {
    const place = error.line ? `${error.file ?? 'score.ts'}, line ${error.line}: ` : '';
    // For a write to a frozen object, show only our hint. The ranking has no room for the browser's message
    // too.
    return { error: place + (isFrozenWrite(error) ? FROZEN_HINT.replaceAll('`', '') : error.message) };
  }
  return readComparison({ events }) ?? NO_BUSY_DAY;
}
