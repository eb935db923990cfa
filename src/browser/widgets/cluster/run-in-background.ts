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

export async function runInBackground(sandbox: CellRuntime, program: Program): Promise<LogOrError> {
  const outputs: Output[] = [];
  const run = sandbox.run(program, {
    // Double the time limit, because the reader has no button to retry these runs with more time.
    timeoutMs: 2 * runLimitMs(),
    reusesWorker: true,
    onMessage: (message) => message.type === 'output' && outputs.push(message.output),
  });
  await run.exit;
  run.kill();
  return readLogOrError(outputs);
}
