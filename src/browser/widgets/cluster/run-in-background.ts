/**
 * Runs a test program on the reader's cluster in the background, without affecting the run that the page
 * shows.
 */

import { storeLogIn } from '../../../compact/driver/check.ts';
import type { StoreLog } from '../../../compact/driver/store-log.ts';
import type { CellError, CellRuntime, Output, Program } from '../../../runtime/protocol.ts';
import { runLimitMs } from '../../state/run/run-limit.ts';

export interface LogOrError {
  readonly log: StoreLog | undefined;
  readonly error: CellError | undefined;
}

export const readLogOrError = (outputs: readonly Output[]): LogOrError => ({
  log: outputs.flatMap((output) => storeLogIn(output) ?? []).at(-1),
  error: outputs.find((output) => output.kind === 'error')?.error,
});

/**
 * Resolves with the program's first log. A chapter may pause at a checkpoint, and then output that log again
 * with the referee's notes. The program only goes on for those if there's an `onNotes`.
 */
export function runInBackground<Log extends StoreLog>(
  sandbox: CellRuntime,
  program: Program,
  onNotes?: (log: Log) => void,
): Promise<LogOrError> {
  const outputs: Output[] = [];
  let awaitsNotes = false;
  return new Promise((resolve) => {
    const run = sandbox.run(program, {
      // Double the time limit, because the reader has no button to retry these runs with more time.
      timeoutMs: 2 * runLimitMs(),
      reusesWorker: true,
      onMessage(message) {
        if (message.type === 'output') outputs.push(message.output);
        if (message.type !== 'checkpoint') return;
        resolve(readLogOrError(outputs));
        awaitsNotes = true;
        if (!onNotes) run.kill();
      },
    });
    void run.exit.then(() => {
      run.kill();
      const result = readLogOrError(outputs);
      resolve(result);
      if (awaitsNotes && result.log) onNotes?.(result.log as Log);
    });
  });
}
