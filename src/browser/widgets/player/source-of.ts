/** Where an event comes from in the engine's source. */
import type { TraceEvent } from '#engine';
import type { EmitCall } from '../../../explain/emit-call.ts';
import { loadQuietly } from '../../base/loading/load.ts';

/**
 * Finds the call in the engine that emitted an event, or undefined if a program emitted it. The index of
 * calls is loaded on first use.
 */
export async function sourceOf({
  source,
  kind,
  call = 0,
}: Pick<TraceEvent, 'source' | 'kind' | 'call'>): Promise<EmitCall | undefined> {
  const { default: calls } = await loadQuietly(() => import('virtual:emit-calls'));
  return calls.find((each) => each.file === source && each.kind === kind && each.call === call);
}
