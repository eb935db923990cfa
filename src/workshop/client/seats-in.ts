/** Reads a participant's stream. `EventSource` can't send a token in a header, so we read its format ourselves. */
import type { Seat } from '../protocol/room.ts';

/** Yields each seat, and undefined for each heartbeat. It ends when the stream does. */
export async function* seatsIn({ body }: Response): AsyncGenerator<Seat | undefined> {
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  let rest = '';
  for (let part = await reader?.read(); part && !part.done; part = await reader?.read()) {
    const events = (rest + part.value).split('\n\n');
    rest = events.pop() ?? '';
    for (const event of events)
      yield event.startsWith('data:') ? JSON.parse(event.slice('data:'.length)) : undefined;
  }
}
