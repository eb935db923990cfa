/** Runs the book's unedited version of a program, so that the reader's version can be compared with it. */
import type { TraceEvent, UntracedWrite } from '#engine';
import {
  BOOK_RUN_TIMEOUT_MS,
  type CellRuntime,
  type Output,
  PATIENCE_MS,
  type Program,
  type RunningProgram,
} from '../../../runtime/protocol.ts';
import { wasNotRun } from './outcome.ts';

export interface BookRun {
  readonly outputs: readonly Output[];
  readonly events: readonly TraceEvent[];
  readonly untraced: readonly UntracedWrite[];
  /** The handle to the program, which stays alive to answer read-only commands. */
  readonly realm: RunningProgram;
}

/** Caches the last run of an unedited program, because a reader tries several changes on the same program. */
export class BookRunCache {
  #last:
    | { readonly key: string; readonly realm: RunningProgram; readonly run: Promise<BookRun | undefined> }
    | undefined;

  /** Runs the program, or returns the cached run. Resolves to undefined if we couldn't run it, or no trace came back. */
  getOrRun(original: Program, runtime: CellRuntime, reusesWorker = false): Promise<BookRun | undefined> {
    const key = JSON.stringify([runtime.kind, original]);
    if (this.#last?.key === key) return this.#last.run;
    this.#last?.realm.kill();
    const outputs: Output[] = [];
    const realm = runtime.run(original, {
      timeoutMs: BOOK_RUN_TIMEOUT_MS,
      patienceMs: PATIENCE_MS,
      isBeside: true,
      reusesWorker,
      onMessage: (message) => message.type === 'output' && outputs.push(message.output),
    });
    const run = realm.ask({ from: 0, to: Number.MAX_SAFE_INTEGER, untraced: true }).then((trace) => {
      if (trace && !wasNotRun({ outputs }))
        return { events: trace.events, untraced: trace.untraced ?? [], outputs, realm };
      realm.kill();
      // Don't cache a failure, so that the next comparison tries again.
      if (this.#last?.realm === realm) this.#last = undefined;
      return undefined;
    });
    this.#last = { key, realm, run };
    return run;
  }
}
