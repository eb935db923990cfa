/**
 * Fetches a card's recorded plugin and hook calls from the realm (the isolated JavaScript environment) that
 * ran its program. There's no such realm if the run happened at build time, or if another card has run since.
 * The program then runs again in the sandbox, without changing the page.
 */
import { validateCallAnswer } from '../../../../runtime/calls/received-calls.ts';
import { needsNode } from '../../../../runtime/needs-node.ts';
import {
  BOOK_RUN_TIMEOUT_MS,
  type CallAnswer,
  type CallQuestion,
  type RunningProgram,
} from '../../../../runtime/protocol.ts';
import { withSeed } from '../../../../runtime/replay/seed.ts';
import type { Cell } from '../cell.ts';
import { buildCardProgram } from '../source.ts';

export class CallSource {
  readonly #cell: Cell;
  #repeated: { readonly key: string; readonly realm: RunningProgram } | undefined;

  constructor(cell: Cell) {
    this.#cell = cell;
  }

  /**
   * Fetches a run's list of calls, or the details of one call.
   * @param code the card's text for that run, in case it has to run again
   * @param run the run's ID in the page store
   */
  async ask(code: string, run: number | undefined, call: CallQuestion): Promise<CallAnswer> {
    const question = { from: 0, to: 0, call };
    const answer =
      (await this.#cell.store.realmOf(run)?.ask(question)) ?? (await this.#rerun(code)?.ask(question));
    return validateCallAnswer(answer?.call);
  }

  #rerun(code: string): RunningProgram | undefined {
    const { source, store, origin, runs, playback } = this.#cell;
    const program = buildCardProgram(source, code);
    const mayRun = code === source.original || !origin.peek().waitsForRun;
    if (!mayRun || playback.calledRun.peek()?.isCutShort || needsNode(program.files)) return undefined;
    const seed = runs.seed.peek();
    const key = `${seed} ${code}`;
    if (this.#repeated?.key === key) return this.#repeated.realm;
    // Don't rerun old code while a new run is in progress, because its calls will replace these.
    if (runs.running.peek()) return undefined;
    this.dispose();
    void store.runtimes.warmParts(source.key);
    const realm = store.runtimes.sandbox.run(seed === undefined ? program : withSeed(program, seed), {
      timeoutMs: BOOK_RUN_TIMEOUT_MS,
      onMessage() {},
    });
    this.#repeated = { key, realm };
    return realm;
  }

  dispose(): void {
    this.#repeated?.realm.kill();
    this.#repeated = undefined;
  }
}
