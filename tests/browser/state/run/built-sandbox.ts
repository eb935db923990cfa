/** A sandbox that runs programs as the build does, each only once. Its clusters take no commands. */

import { runAtBuild } from '../../../../src/generator/programs/prerender.ts';
import type { Prerendered } from '../../../../src/generator/programs/saved-run.ts';
import type { CellRuntime, Program } from '../../../../src/runtime/protocol.ts';
import { createRunState } from '../../../../src/runtime/run/run-state.ts';

type Result = Pick<Prerendered, 'outputs' | 'trace'>;

const results: Record<string, Promise<Result>> = {};

export const resultOf = (program: Program): Promise<Result> =>
  (results[JSON.stringify(program)] ??= runAtBuild(program.entry, { program }).catch(
    ({ message }: Error) => ({
      outputs: [
        {
          kind: 'error',
          error: { name: 'SyntaxError', message, file: /[\w-]+\.ts/.exec(message)?.[0] ?? '' },
        },
      ],
      trace: [],
    }),
  ));

export const builtSandbox: CellRuntime = {
  kind: 'sandbox',
  async boot() {},
  dispose() {},
  run(program, options) {
    const state = createRunState(program, options, {
      command: (id) => state.message({ type: 'answer', id, answer: { events: [] } }),
      stop() {},
      end() {},
    });
    void resultOf(program).then(({ outputs, trace }) => {
      for (const output of outputs) state.message({ type: 'output', output });
      if (trace.length > 0) state.message({ type: 'trace', events: trace, reset: true, clusters: 1 });
      state.message({ type: 'ended', exitCode: outputs.some(({ kind }) => kind === 'error') ? 1 : 0 });
    });
    return state.run;
  },
};
