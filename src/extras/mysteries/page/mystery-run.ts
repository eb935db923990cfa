/**
 * Runs a mystery in the sandbox: the cluster for the reader's terminal, and background runs for checks and
 * pictures.
 */

import type { PageStore } from '../../../browser/state/run/page-store.ts';
import { APPROVED, type PageRun } from '../../../browser/state/run/run.ts';
import type { Run } from '../../../explain/questions/run.ts';
import type { Program } from '../../../runtime/protocol.ts';
import type { TypedCommand } from '../../../runtime/replay/typed-commands.ts';
import type { MysteryVerdict } from '../core/check.ts';
import { MYSTERY_TIMEOUT_MS, TOO_MUCH_WORK } from '../core/limits.ts';
import { buildCheckProgram, buildMysteryProgram, parseTranscript, parseVerdict } from '../core/program.ts';
import type { ExecutedCommand } from '../core/run.ts';
import type { MysteryVariant } from '../core/variant.ts';

/**
 * Sets the cluster up, replays the commands, and returns the transcript. Rejects with a message for the
 * reader.
 */
export async function startCluster(
  store: PageStore,
  variant: MysteryVariant,
  commands: readonly TypedCommand[],
): Promise<ExecutedCommand[]> {
  const { status, outputs } = await store.start({
    program: buildMysteryProgram(variant, commands),
    purpose: 'page',
    title: 'the mystery',
    origin: APPROVED,
    // The saved attempt already has the commands.
    isTemporary: true,
    timeoutMs: MYSTERY_TIMEOUT_MS,
  });
  if (status === 'done') return parseTranscript(outputs);
  const failure = outputs.find((output) => output.kind === 'error');
  if (['TimedOut', 'StillRunning'].includes(failure?.error.name ?? ''))
    throw new Error(`Setting up was stopped after ${MYSTERY_TIMEOUT_MS / 1000} seconds. ${TOO_MUCH_WORK}`);
  throw new Error(failure?.error.message ?? 'The cluster didn’t start.');
}

/** Checks the goals in a background run. Returns undefined if the check didn't finish. */
export async function checkGoal(
  store: PageStore,
  variant: MysteryVariant,
  commands: readonly TypedCommand[],
): Promise<MysteryVerdict | undefined> {
  const { status, outputs } = await runInBackground(store, buildCheckProgram(variant, commands));
  return status === 'done' ? parseVerdict(outputs) : undefined;
}

/**
 * Returns the trace up to the reader's first command, while the fault was still there. Runs are
 * deterministic, so it just runs the setup again.
 */
export async function runUntilSymptom(store: PageStore, variant: MysteryVariant): Promise<Run | undefined> {
  const run = await runInBackground(store, buildMysteryProgram(variant));
  return run.status === 'done' ? run : undefined;
}

/** A mystery and its commands are data, so they need no consent. */
const runInBackground = ({ runner }: PageStore, program: Program): Promise<PageRun> =>
  runner.run({ program, purpose: 'test', origin: APPROVED, timeoutMs: MYSTERY_TIMEOUT_MS });
