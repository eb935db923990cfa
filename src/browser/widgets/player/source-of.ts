/** Where an event comes from in the engine's source. */
import type { TraceEvent } from '#engine';
import type { EmitCall } from '../../../explain/emit-call.ts';

/**
 * The call that emitted an event, with the lines of the function around it. Undefined if a program emitted the event itself.
 * The first question loads the list of all calls.
 */
export async function sourceOf({
  source,
  kind,
  call = 0,
}: Pick<TraceEvent, 'source' | 'kind' | 'call'>): Promise<EmitCall | undefined> {
  const { default: calls } = await import('virtual:emit-calls');
  return calls.find((each) => each.file === source && each.kind === kind && each.call === call);
}
