/**
 * Runs a test program on the reader's cluster in the background, without affecting the run that the page
 * shows.
 */

import { storeLogIn } from '../../../compact/driver/check.ts';
import type { StoreLog } from '../../../compact/driver/store-log.ts';
import type { CellError, CellRuntime, Output, Program, RunningProgram } from '../../../runtime/protocol.ts';
import { runLimitMs } from '../../state/run/run-limit.ts';

export interface LogOrError {
  readonly log: StoreLog | undefined;
  readonly error: CellError | undefined;
}

export function readLogOrError(outputs: readonly Output[], ranIn?: CellRuntime['kind']): LogOrError {
  const log = outputs.flatMap((output) => storeLogIn(output) ?? []).at(-1);
  return {
    log: log && ranIn ? { ...log, ranIn } : log,
    error: outputs.find((output) => output.kind === 'error')?.error,
  };
}

/**
 * Resolves with the program's first log. A chapter may pause at a checkpoint, and then output that log again
 * with notes on what real Kubernetes would do. The program only goes on for those if there's an `onNotes`.
 */
export function runInBackground<Log extends StoreLog>(
  runtime: CellRuntime,
  program: Program,
  signal?: AbortSignal,
  onNotes?: (log: Log) => void,
): Promise<LogOrError & { readonly outputs: readonly Output[] }> {
  const outputs: Output[] = [];
  let awaitsNotes = false;
  return new Promise((resolve) => {
    const readResult = () => ({ outputs, ...readLogOrError(outputs, run.ranIn ?? runtime.kind) });
    const run: RunningProgram = runtime.run(program, {
      // Double the time limit, because the reader has no button to retry these runs with more time.
      timeoutMs: 2 * runLimitMs(),
      reusesWorker: true,
      onMessage(message) {
        if (message.type === 'output') outputs.push(message.output);
        if (message.type !== 'checkpoint') return;
        resolve(readResult());
        awaitsNotes = true;
        if (!onNotes) run.kill();
      },
    });
    signal?.addEventListener('abort', run.kill);
    void run.exit.then(() => {
      run.kill();
      const result = readResult();
      resolve(result);
      if (awaitsNotes && result.log) onNotes?.(result.log as Log);
    });
  });
}
