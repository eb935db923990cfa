/**
 * Warms up the engine by running a step's program once in the background. Loading and compiling for a first
 * run can take seconds.
 */
import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import type { Cell } from '../cell/cell.ts';
import { buildCardProgram } from '../cell/source.ts';

export async function warmProgram({ source, store }: Cell): Promise<void> {
  if (store.latest.peek()) return;
  const run = store.runtimes.sandbox.run(buildCardProgram(source, source.original), {
    timeoutMs: BOOK_RUN_TIMEOUT_MS,
    reusesWorker: true,
    onMessage: () => {},
  });
  await run.exit;
  run.kill();
}
