/**
 * Shows a failed plugin or hook call on the card. The trace has no event for a failing plugin's calls, so
 * they're fetched from the runtime.
 */

import type { ReaderCall } from '../../../explain/questions/calls.ts';
import { validateCallAnswer } from '../../../runtime/calls/received-calls.ts';
import { CHECKPOINTS_MAX, type RecordedCall } from '../../../runtime/protocol.ts';
import { narrow } from '../../base/dom/narrow.ts';
import { loadForAction } from '../../base/loading/load.ts';
import type { PageRun } from '../../state/run/run.ts';
import type { Cell } from './cell.ts';

/** How many calls before the failed one to list in the card's "Calls" row. */
const CALLS_BEFORE = 4;

/**
 * Lists the first call that failed. If the reader pressed Run, also opens it, except in a narrow window,
 * where it would push the code off the screen, or on a step's own card, where it would cover the picture.
 */
export async function showFailedCall(cell: Cell, run: PageRun): Promise<void> {
  // Ask for the last busy day, because a scheduler comparison stops on the day that fails.
  const answer = await cell.store.realmOf(run.id)?.ask({ from: 0, to: 0, call: { day: CHECKPOINTS_MAX } });
  const { calls = [], day } = validateCallAnswer(answer?.call).list ?? {};
  const at = calls.findIndex(({ result }) => result === 'failed');
  const failed = calls[at];
  if (!failed || cell.state.result.peek()?.run !== run.id) return;
  const round = calls
    .slice(0, at + 1)
    .filter(({ method, object }) => method === failed.method && object === failed.object);
  const isInTrace = failed.method === 'review' && cell.state.shown.peek()?.id === run.id;
  cell.playback.setCalledRun({
    id: run.id,
    code: run.cell?.code ?? '',
    failedDay: day,
    calls: isInTrace ? undefined : round.slice(-CALLS_BEFORE - 1).map(toListedCall),
  });
  const hasRoom = !narrow.matches && !cell.kind.callCovers;
  if (run.purpose === 'button' && run.cell?.original && hasRoom)
    (await loadForAction('the call', () => import('./call/open-call.tsx')))?.openCall(cell);
}

function toListedCall({ method, position, ...call }: RecordedCall, id: number): ReaderCall {
  const isRefusal = call.result === 'failed' || call.result === 'rejected';
  if (method === 'review') return { ...call, id, isRefusal, kind: 'webhook', event: position };
  return { ...call, id, isRefusal, kind: method === 'filter' ? 'filter' : 'score', event: position + 1 };
}
