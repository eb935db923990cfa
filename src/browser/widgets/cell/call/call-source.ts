/**
 * Finds the realm that has a card's calls. The book's own run was made by the build, and another card's run may have
 * replaced this card's. In both cases, the program runs again in the sandbox, without changing the page.
 */
import { receivedCalls } from '../../../../runtime/calls/received-calls.ts';
import { needsNode } from '../../../../runtime/needs-node.ts';
import {
  BOOK_RUN_TIMEOUT_MS,
  type CallAnswer,
  type CallQuestion,
  type RunningProgram,
} from '../../../../runtime/protocol.ts';
import { withSeed } from '../../../../runtime/replay/seed.ts';
import type { Cell } from '../cell.ts';
import { programWith } from '../source.ts';

export class CallSource {
  readonly #cell: Cell;
  #repeated: { readonly key: string; readonly realm: RunningProgram } | undefined;

  constructor(cell: Cell) {
    this.#cell = cell;
  }

  /** @param code the text that made the calls, in the store's run with the ID `run` */
  async ask(code: string, run: number | undefined, call: CallQuestion): Promise<CallAnswer> {
    const question = { from: 0, to: 0, call };
    const answer =
      (await this.#cell.store.realmOf(run)?.ask(question)) ?? (await this.#repeat(code)?.ask(question));
    return receivedCalls(answer?.call);
  }

  #repeat(code: string): RunningProgram | undefined {
    const { source, store, origin, runs, playback } = this.#cell;
    const program = programWith(source, code);
    const mayRun = code === source.original || !origin.peek().waitsForRun;
    if (!mayRun || playback.calledRun.peek()?.isCutShort || needsNode(program.files)) return undefined;
    const seed = runs.seed.peek();
    const key = `${seed} ${code}`;
    if (this.#repeated?.key === key) return this.#repeated.realm;
    // The next run is about to bring its own calls.
    if (runs.running.peek()) return undefined;
    this.end();
    void store.runtimes.warmParts(source.key);
    const realm = store.runtimes.sandbox.run(seed === undefined ? program : withSeed(program, seed), {
      timeoutMs: BOOK_RUN_TIMEOUT_MS,
      onMessage() {},
    });
    this.#repeated = { key, realm };
    return realm;
  }

  end(): void {
    this.#repeated?.realm.kill();
    this.#repeated = undefined;
  }
}
