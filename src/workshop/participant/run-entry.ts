/** Runs one entry of the contest in a sandbox of its own, and reads the comparisons from its traces. */
import type { Comparison, TraceEvent } from '#engine';
import { comparisonOf } from '../../explain/questions/comparison.ts';
import { programOfText } from '../../runtime/card-text.ts';
import { FROZEN_HINT, isFrozenWrite } from '../../runtime/errors/frozen-write.ts';
import { type CellError, type CellRuntime, exitCodes } from '../../runtime/protocol.ts';
import { withSeed } from '../../runtime/replay/seed.ts';

export interface Failure {
  readonly error: string;
}

/** Each day restarts the sandbox's time limit, so a whole run may take this many times as long. */
const WHOLE_RUN_FACTOR = 6;

export const NO_BUSY_DAY: Failure = { error: 'It doesn’t run the busy day.' };

export interface EntryOptions {
  /** Decides the 30 days. */
  readonly seed: number;
  readonly timeoutMs: number;
  readonly stop: AbortSignal;
}

/** A plugin's error ends the comparison, but not the program. */
export function failureIn(result: Comparison | Failure): Failure | undefined {
  if ('error' in result) return result;
  const error = result.days.at(-1)?.with.error;
  return error ? { error: `Day ${result.days.length}: ${error}` } : undefined;
}

/** Runs the texts in order, until one fails or `stop` aborts. It then disposes of the sandbox. */
export async function runEntry(
  sandbox: CellRuntime,
  texts: readonly string[],
  options: EntryOptions,
): Promise<(Comparison | Failure)[]> {
  const results: (Comparison | Failure)[] = [];
  try {
    for (const text of texts) {
      if (options.stop.aborted || results.some((result) => 'error' in result)) break;
      results.push(await runText(sandbox, text, options));
    }
    return results;
  } finally {
    sandbox.dispose();
  }
}

export async function runText(
  sandbox: CellRuntime,
  text: string,
  { seed, timeoutMs, stop }: EntryOptions,
): Promise<Comparison | Failure> {
  let events: TraceEvent[] = [];
  let error: CellError | undefined;
  const run = sandbox.run(withSeed(programOfText(text, 'score.ts'), seed), {
    timeoutMs,
    reusesWorker: true,
    onMessage(message) {
      if (message.type === 'trace') events = [...(message.reset ? [] : events), ...message.events];
      if (message.type === 'output' && message.output.kind === 'error') error ??= message.output.error;
    },
  });
  const kill = (): void => run.kill();
  const timer = setTimeout(kill, WHOLE_RUN_FACTOR * timeoutMs);
  stop.addEventListener('abort', kill);
  const exitCode = await run.exit;
  clearTimeout(timer);
  stop.removeEventListener('abort', kill);
  // That frees its worker for the next text.
  run.kill();
  if (exitCode === exitCodes.timedOut || exitCode === exitCodes.killed)
    return { error: 'It took too long, so it may have an endless loop.' };
  if (error) {
    const place = error.line ? `${error.file ?? 'score.ts'}, line ${error.line}: ` : '';
    // The ranking has no room for both the browser's message and the hint.
    return { error: place + (isFrozenWrite(error) ? FROZEN_HINT.replaceAll('`', '') : error.message) };
  }
  return comparisonOf({ events }) ?? NO_BUSY_DAY;
}
