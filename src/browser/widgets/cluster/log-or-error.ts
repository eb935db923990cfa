/** Reads the result of a run on the compact cluster. */

import { storeLogIn } from '../../../compact/driver/check.ts';
import type { StoreLog } from '../../../compact/driver/store-log.ts';
import type { CellError } from '../../../runtime/protocol.ts';
import type { PageRun } from '../../state/run/run.ts';

export interface LogOrError {
  readonly log: StoreLog | undefined;
  readonly error: CellError | undefined;
}

export function readLogOrError({ outputs, ranIn }: Pick<PageRun, 'outputs' | 'ranIn'>): LogOrError {
  const log = outputs.flatMap((output) => storeLogIn(output) ?? []).at(-1);
  return {
    log: log && ranIn ? { ...log, ranIn } : log,
    error: outputs.find((output) => output.kind === 'error')?.error,
  };
}

/** Reads a run that a verdict depends on. If it ended early, its log only counts as the report of a bug. */
export function readFinishedLog(run: PageRun): LogOrError {
  const { log, error } = readLogOrError(run);
  return { log: run.status === 'done' || log?.bug ? log : undefined, error };
}
