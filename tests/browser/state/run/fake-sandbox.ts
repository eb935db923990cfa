/** A sandbox whose programs do nothing until a test sends their messages. */
import type { CellRuntime, RunOptions } from '../../../../src/runtime/protocol.ts';
import { createRunState, type RunState } from '../../../../src/runtime/run/run-state.ts';

export interface FakeRuntime extends CellRuntime {
  readonly started: { readonly realm: RunState; readonly options: RunOptions }[];
}

/** @param play is called with each program's realm. By default, the program ends at once. */
export function createFakeRuntime(
  play = (realm: RunState): void => realm.message({ type: 'ended', exitCode: 0 }),
  kind: CellRuntime['kind'] = 'sandbox',
): FakeRuntime {
  const started: FakeRuntime['started'] = [];
  return {
    kind,
    started,
    async boot() {},
    dispose() {},
    run(program, options) {
      const command = (id: number): void => realm.message({ type: 'answer', id, answer: { events: [] } });
      const realm = createRunState(program, options, { command, stop() {}, end() {} });
      started.push({ realm, options });
      queueMicrotask(() => play(realm));
      return realm.run;
    },
  };
}
