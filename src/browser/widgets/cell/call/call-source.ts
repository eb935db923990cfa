/**
 * Fetches a card's recorded plugin and hook calls from the realm (the isolated JavaScript environment) that
 * ran its program. There's no such realm if the run happened at build time, or if another card has run since.
 * The program then runs again in the sandbox, without changing the page.
 */

import { validateCallAnswer } from '../../../../runtime/calls/received-calls.ts';
import { needsNode } from '../../../../runtime/needs-node.ts';
import type { CallAnswer, CallQuestion } from '../../../../runtime/protocol.ts';
import { withSeed } from '../../../../runtime/replay/seed.ts';
import type { LiveRun } from '../../../state/run/live-run.ts';
import { APPROVED } from '../../../state/run/run.ts';
import type { Cell } from '../cell.ts';
import { buildCardProgram } from '../source.ts';

/**
 * Fetches a run's list of calls, or the details of one call.
 * @param code the card's text for that run, in case it has to run again
 * @param run the run's ID in the page store
 */
export async function askForCalls(
  cell: Cell,
  code: string,
  run: number | undefined,
  call: CallQuestion,
): Promise<CallAnswer> {
  const question = { from: 0, to: 0, call };
  const answer =
    (await cell.store.realmOf(run)?.ask(question)) ?? (await (await rerun(cell, code))?.realm.ask(question));
  return validateCallAnswer(answer?.call);
}

function rerun({ source, store, origin, runs, playback }: Cell, code: string): Promise<LiveRun> | undefined {
  const [program, seed] = [buildCardProgram(source, code), runs.seed.peek()];
  // Don't rerun old code while a new run is in progress, because its calls will replace these.
  if (runs.running.peek() || playback.calledRun.peek()?.isCutShort || needsNode(program.files))
    return undefined;
  void store.runtimes.warmParts(source.key);
  return store.runner.runLive({
    program: seed === undefined ? program : withSeed(program, seed),
    purpose: 'reference',
    origin: code === source.original ? APPROVED : origin.peek(),
  });
}
