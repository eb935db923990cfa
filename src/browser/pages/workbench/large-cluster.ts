/**
 * Gives runs on a large cluster a longer timeout, and the default scheduler's cached results. Each round of
 * the scheduler comparison takes seconds there, even with a fast plugin.
 */

import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import { load } from '../../base/loading/load.ts';
import type { RunRequest } from '../../state/run/run.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { CLUSTER_FILE } from './files/cluster-file.ts';

const LARGE_CHARS = 30_000;

export async function adaptRunForLargeCluster(cell: Cell, request: RunRequest): Promise<RunRequest> {
  const { program, timeoutMs = BOOK_RUN_TIMEOUT_MS } = request;
  if ((program.files[CLUSTER_FILE]?.length ?? 0) <= LARGE_CHARS) return request;
  const days = await load('the busy day', () => import('./known-days.ts'));
  return { ...request, timeoutMs, program: days.withKnownDays(program, cell.state.shown.peek()) };
}
