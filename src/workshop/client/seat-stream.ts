/**
 * Parses a participant's server-sent events. We can't use `EventSource`, which can't send a token in a
 * header.
 */
import type { Seat } from '../protocol/room.ts';

/** Yields the `Seat` in each event, and undefined for each heartbeat, until the stream ends. */
export async function* readSeatStream({ body }: Response): AsyncGenerator<Seat | undefined> {
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
    const events = (rest + part.value).split('\n\n');
    rest = events.pop() ?? '';
    for (const event of events)
      yield event.startsWith('data:') ? JSON.parse(event.slice('data:'.length)) : undefined;
  }
}
