/** A PageStore for tests, which runs programs on the real engine in this process, without a browser. */

import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import type { ClusterStorage } from '../../../../src/browser/state/run/saved-cluster.ts';
import { TraceSender } from '../../../../src/runtime/host/trace-sender.ts';
import type { CellRuntime, RunOptions } from '../../../../src/runtime/protocol.ts';
import { createRunState } from '../../../../src/runtime/run/run-state.ts';
import { type CellRun, runText, textOf } from '../../../content/run-cell.ts';

/** Creates the store. `started` collects the options of each run that the store starts. */
export function nodeStore(storage?: ClusterStorage): { store: PageStore; started: RunOptions[] } {
  const started: RunOptions[] = [];
  /** The last queued run. Programs share the engine's global `host`, so only one may run at a time. */
  let turn: Promise<unknown> = Promise.resolve();
  const sandbox: CellRuntime = {
    kind: 'sandbox',
    boot: async () => {},
    dispose() {},
    run(program, options) {
      started.push(options);
      const ran = (turn = turn.then(() => runText(textOf(program), options.rewound))) as Promise<CellRun>;
      const trace = new TraceSender(
        (message) => state.message(JSON.parse(JSON.stringify(message))),
        () => 0,
      );
      // The first command waits for Vitest to compile kubectl, so leave timeouts to the test runner.
      const unlimited = { ...options, timeoutMs: 600_000 };
      const state = createRunState(program, unlimited, {
        async command(id, request) {
          const run = await ran;
          if (request.kind === 'pace') return;
          if (request.kind === 'trace') {
            const answer = { events: run.events.slice(request.from, request.to), untraced: run.untraced };
            return state.message(JSON.parse(JSON.stringify({ type: 'answer', id, answer })));
          }
          const result = await run.cluster?.prompt(request, async () => 'go on');
          trace.flush();
          if (request.kind === 'complete') state.message({ type: 'completions', id, completions: result });
          else state.message({ type: 'command-result', id, result });
        },
        stop: () => state.stopped('waiting'),
        end() {},
      });
      void ran.then((run) => {
        for (const text of run.shown)
          state.message({ type: 'output', output: { kind: 'log', level: 'log', text } });
        for (const { name, message } of run.readerErrors ?? [])
          state.message({ type: 'output', output: { kind: 'error', error: { name, message } } });
        const error = run.error && { name: run.error.name, message: run.error.message };
        if (error) state.message({ type: 'output', output: { kind: 'error', error } });
        if (run.cluster) trace.follow(run.cluster.trace);
        trace.end();
        state.message({ type: 'ended', exitCode: error ? 1 : 0 });
      });
      return state.run;
    },
  };
  return { store: new PageStore(new Runtimes(async () => '', 'sandbox', sandbox), storage), started };
}
