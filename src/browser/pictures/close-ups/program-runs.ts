/** Connects a program's state (program-state.ts) to the page's store, and starts the runs that a copy wants. */
import { computed, effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import { BOOK_RUN_TIMEOUT_MS, type Program } from '../../../runtime/protocol.ts';
import { throwIfNotRun } from '../../state/run/outcome.ts';
import { APPROVED } from '../../state/run/run.ts';
import type { RunStore } from '../../state/run/run-store.ts';
import { createProgramState, type ProgramAction, type ProgramState, reduceProgram } from './program-state.ts';

export interface ProgramModel {
  readonly state: ReadonlySignal<ProgramState>;
  dispatch(action: ProgramAction): void;
}

/** The program behind a picture, and what its controls can do to it. Both methods resolve when its run has ended. */
export interface PicturedProgram extends ProgramModel {
  readonly store: RunStore;
  edit(change: (text: string) => string, isReset?: boolean): Promise<void>;
  run(timeoutMs?: number): Promise<void>;
}

/** Creates the model for a page whose picture only has one program. A step's page has one model for all of its own. */
export function createProgramModel(key: string, original: string): ProgramModel {
  const state = signal(createProgramState(key, original));
  return { state, dispatch: (action) => (state.value = reduceProgram(state.peek(), action)) };
}

export function watchStore(
  { dispatch }: ProgramModel,
  store: RunStore,
  isBusy: ReadonlySignal<boolean>,
): void {
  effect(() => {
    const without = store.side.value === 'without' ? store.without.value : undefined;
    const runs = { latest: store.latest.value, shown: store.run.value, without };
    const action = { type: 'ran', isBusy: isBusy.value, ...runs } as const;
    untracked(() => dispatch(action));
  });
}

interface CopySource {
  /** The book's program, such as `steps/score.ts`. */
  readonly name: string;
  readonly title: string;
  build(text: string): Program;
}

/** Makes a model a copy of the book's program, which only the picture's controls change, and which isn't saved. */
export function connectCopy(model: ProgramModel, store: RunStore, source: CopySource): PicturedProgram {
  const { state, dispatch } = model;
  const slot = store.createSlot();
  watchStore(model, store, slot.isBusy);
  computed(() => state.value.wanted).subscribe((wanted) => {
    if (!wanted) return;
    const { text: code, timeoutMs } = wanted;
    const cell = { key: state.peek().key, code };
    async function run(): Promise<void> {
      await store.runner.warmedUp;
      // End the last run, to reuse its warmed-up worker. That's safe, because a copy always creates a cluster.
      store.end();
      void store.runtimes.warmParts(source.name);
      const { title, build } = source;
      throwIfNotRun(
        await store.start({
          program: build(code),
          purpose: 'copy',
          origin: APPROVED,
          title,
          cell,
          timeoutMs,
        }),
      );
    }
    // Let the run before it end, so that a dragged slider skips values, but keeps the warmed-up worker.
    void slot.request({ graceMs: BOOK_RUN_TIMEOUT_MS, run });
  });
  const settle = async (action: ProgramAction): Promise<void> => {
    dispatch(action);
    // Inside a batch, the job is only requested afterward.
    await Promise.resolve();
    await slot.settled();
  };
  return {
    ...model,
    store,
    edit: (change, isReset = false) => settle({ type: 'changed', text: change(state.peek().text), isReset }),
    run: (timeoutMs) => settle({ type: 'changed', text: state.peek().text, timeoutMs }),
  };
}
