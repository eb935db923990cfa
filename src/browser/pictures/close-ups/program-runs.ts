/** What a picture's controls can do to its program, and the runs of a copy of the book's program. */
import { batch, type ReadonlySignal, signal } from '@preact/signals';
import { BOOK_RUN_TIMEOUT_MS, type Program } from '../../../runtime/protocol.ts';
import { throwIfNotRun } from '../../state/run/outcome.ts';
import type { ProgramState } from '../../state/run/program-state.ts';
import { APPROVED } from '../../state/run/run.ts';
import type { RunStore } from '../../state/run/run-store.ts';

/** The program behind a picture. Both methods resolve when its run has ended. */
export interface PicturedProgram {
  readonly state: ProgramState;
  readonly store: RunStore;
  /** Whether the text is someone else's. The controls then edit it, but don't run it. */
  waitsForRun?(): boolean;
  /** Whether the next run follows typing. The controls then keep their values until it has ended. */
  isTyped?(): boolean;
  /** A copy's text before Reset, so that it can be undone until the next change. */
  readonly dropped?: ReadonlySignal<string | undefined>;
  edit(change: (text: string) => string, isReset?: boolean): Promise<void>;
  run(timeoutMs?: number): Promise<void>;
}

interface CopySource {
  /** The book's program, such as `steps/score.ts`. */
  readonly name: string;
  readonly title: string;
  build(text: string): Program;
}

/** Creates a copy of the book's program, which only the picture's controls change, and which isn't saved. */
export function createCopy(
  key: string,
  original: string,
  store: RunStore,
  source: CopySource,
): PicturedProgram {
  const slot = store.createSlot();
  const [text, dropped] = [signal(original), signal<string | undefined>(undefined)];
  async function start(code: string, timeoutMs: number | undefined): Promise<void> {
    await store.runner.warmedUp;
    // End the last run, to reuse its warmed-up worker. That's safe, because a copy always creates a cluster.
    store.end();
    void store.runtimes.warmParts(source.name);
    const [program, cell, { title }] = [source.build(code), { key, code }, source];
    throwIfNotRun(await store.start({ program, purpose: 'copy', origin: APPROVED, title, cell, timeoutMs }));
  }
  function change(code: string, isReset?: boolean, timeoutMs?: number): Promise<void> {
    batch(() => {
      dropped.value = isReset ? text.peek() : undefined;
      text.value = code;
      // Let the run before it end, so that a dragged slider skips values, but keeps the warmed-up worker.
      void slot.request({ graceMs: BOOK_RUN_TIMEOUT_MS, run: () => start(code, timeoutMs) });
    });
    return slot.settled();
  }
  return {
    state: store.addProgram({ key, original, text, isBusy: slot.isBusy }),
    store,
    dropped,
    edit: (edit, isReset) => change(edit(text.peek()), isReset),
    run: (timeoutMs) => change(text.peek(), false, timeoutMs),
  };
}
