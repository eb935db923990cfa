/** A program as the book has it, run next to the reader's version so that the two can be compared. */
import type { TraceEvent, UntracedWrite } from '#engine';
import {
  BOOK_RUN_TIMEOUT_MS,
  type CellRuntime,
  type Output,
  PATIENCE_MS,
  type Program,
  type RunningProgram,
} from '../../../runtime/protocol.ts';

export interface BookRun {
  readonly outputs: readonly Output[];
  readonly events: readonly TraceEvent[];
  readonly untraced: readonly UntracedWrite[];
  /** Answers commands that only read. */
  readonly realm: RunningProgram;
}

/** Keeps the last one, because a reader tries several changes on the same program. */
export class BookRuns {
  #last:
    | { readonly key: string; readonly realm: RunningProgram; readonly run: Promise<BookRun | undefined> }
    | undefined;

  /** Undefined if the run didn't answer. */
  of(original: Program, runtime: CellRuntime): Promise<BookRun | undefined> {
    const key = JSON.stringify([runtime.kind, original]);
    if (this.#last?.key === key) return this.#last.run;
    this.#last?.realm.kill();
    const outputs: Output[] = [];
    const realm = runtime.run(original, {
      timeoutMs: BOOK_RUN_TIMEOUT_MS,
      patienceMs: PATIENCE_MS,
      isBeside: true,
      onMessage: (message) => message.type === 'output' && outputs.push(message.output),
    });
    const run = realm.ask({ from: 0, to: Number.MAX_SAFE_INTEGER, untraced: true }).then((trace) => {
      if (trace) return { events: trace.events, untraced: trace.untraced ?? [], outputs, realm };
      // The next comparison tries again.
      if (this.#last?.realm === realm) this.#last = undefined;
      return undefined;
    });
    this.#last = { key, realm, run };
    return run;
  }
}
