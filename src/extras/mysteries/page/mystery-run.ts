/** A mystery in the sandbox: the reader's cluster, which the terminal talks to, and the runs beside it. */

import type { PageStore } from '../../../browser/state/run/page-store.ts';
import type { Run } from '../../../explain/questions/run.ts';
import type { Output, Program, RunningProgram } from '../../../runtime/protocol.ts';
import type { TypedCommand } from '../../../runtime/replay/typed-commands.ts';
import type { MysteryVerdict } from '../core/check.ts';
import { MYSTERY_TIMEOUT_MS, TOO_MUCH_WORK } from '../core/limits.ts';
import { checkProgram, mysteryProgram, transcriptIn, verdictIn } from '../core/program.ts';
import type { Ran } from '../core/run.ts';
import type { Variant } from '../core/variant.ts';

/** Sets the cluster up, and repeats the commands. Rejects with an Error for the reader. */
export async function startCluster(
  store: PageStore,
  variant: Variant,
  commands: readonly TypedCommand[],
): Promise<Ran[]> {
  const { status, outputs } = await store.start({
    program: mysteryProgram(variant, commands),
    trigger: 'page',
    title: 'the mystery',
    // The store doesn't save a run with a runtime of its own. The attempt has the commands.
    runtime: store.runtimes.sandbox,
    timeoutMs: MYSTERY_TIMEOUT_MS,
  });
  if (status === 'done') return transcriptIn(outputs);
  const failure = outputs.find((output) => output.kind === 'error');
  if (['TimedOut', 'StillRunning'].includes(failure?.error.name ?? ''))
    throw new Error(`Setting up was stopped after ${MYSTERY_TIMEOUT_MS / 1000} seconds. ${TOO_MUCH_WORK}`);
  throw new Error(failure?.error.message ?? 'The cluster didn’t start.');
}

/** Undefined if the check didn't finish. */
export async function checkGoal(
  store: PageStore,
  variant: Variant,
  commands: readonly TypedCommand[],
): Promise<MysteryVerdict | undefined> {
  const outputs: Output[] = [];
  const run = runBeside(store, checkProgram(variant, commands), outputs);
  await run.exit;
  run.kill();
  return verdictIn(outputs);
}

/** The reader's run up to their first command, when the fault was still there. Runs are deterministic, so this repeats it. */
export async function runUntilSymptom(store: PageStore, variant: Variant): Promise<Run | undefined> {
  const run = runBeside(store, mysteryProgram(variant), []);
  const trace = await run.ask({ from: 0, to: Number.MAX_SAFE_INTEGER, untraced: true });
  run.kill();
  return trace && { events: trace.events, untraced: trace.untraced ?? [] };
}

const runBeside = ({ runtimes }: PageStore, program: Program, outputs: Output[]): RunningProgram =>
  runtimes.sandbox.run(program, {
    timeoutMs: MYSTERY_TIMEOUT_MS,
    // A mystery and the reader's commands are data. In a new worker, each check would take several times as long.
    reusesWorker: true,
    onMessage: (message) => message.type === 'output' && outputs.push(message.output),
  });
