/** A sandbox that runs programs as the build does, each only once. Its clusters take no commands. */

import { runAtBuild } from '../../../../src/generator/programs/prerender.ts';
import type { Prerendered } from '../../../../src/generator/programs/saved-run.ts';
import type { CellRuntime, Program } from '../../../../src/runtime/protocol.ts';
import { createRunState, floodError, type RunState } from '../../../../src/runtime/run/run-state.ts';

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

/** The ways in which a run can end before its program does. */
export const earlyEndings = {
  'a timeout': (state) => state.stopped('simulating'),
  Stop: (state) => state.run.kill(),
  'a crash': (state) => state.message({ type: 'ended', exitCode: 1 }),
  'a limit': (state) => state.failed(floodError),
} satisfies Record<string, Interruption['end']>;

export interface Interruption {
  /** How far the run gets: from 0 to 1, it sends its trace. Above 1, it also sends all of its outputs. */
  readonly moment: number;
  end(state: RunState): void;
}

/** @param interrupt says whether a program's run ends early, and how */
export const createBuiltSandbox = (
  interrupt?: (program: Program) => Interruption | undefined,
): CellRuntime => ({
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
      const { moment = 2, end } = interrupt?.(program) ?? {};
      const events = trace.slice(0, trace.length * moment);
      for (const output of moment > 1 ? outputs : []) state.message({ type: 'output', output });
      if (events.length > 0) state.message({ type: 'trace', events, reset: true, clusters: 1 });
      if (end) return end(state);
      state.message({ type: 'ended', exitCode: outputs.some(({ kind }) => kind === 'error') ? 1 : 0 });
    });
    return state.run;
  },
});

export const builtSandbox: CellRuntime = createBuiltSandbox();
