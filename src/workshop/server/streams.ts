/** The responses that stay open, one for each visible tab of a participant. They carry server-sent events. */
import type { ServerResponse } from 'node:http';
import { HEARTBEAT_MS, type Seat } from '../protocol/room.ts';

/** A phone that loses its network doesn't close its stream, so the oldest makes way. */
const STREAMS_OF_A_PARTICIPANT_MAX = 6;

interface Stream {
  readonly number: number;
  readonly response: ServerResponse;
  /** The last event. */
  sent: string;
}

export class Streams {
  readonly #open = new Set<Stream>();

  add(number: number, response: ServerResponse, seat: Seat): void {
    if (response.destroyed) return;
    const stream = { number, response, sent: '' };
    const heartbeat = setInterval(() => this.#open.has(stream) && response.write(':\n\n'), HEARTBEAT_MS);
    response.on('close', () => {
      clearInterval(heartbeat);
      this.#open.delete(stream);
    });
    this.#open.add(stream);
    for (const old of this.#of(number).slice(0, -STREAMS_OF_A_PARTICIPANT_MAX)) this.#end(old);
    send(stream, seat);
  }

  /** Sends each seat that has changed. Without a `number`, that's for everyone. */
  tell(seatOf: (number: number) => Seat, number?: number): void {
    for (const stream of this.#of(number)) send(stream, seatOf(stream.number));
  }

  /** Without a `number`, it ends everyone's. */
  end(number?: number): void {
    for (const stream of this.#of(number)) this.#end(stream);
  }

  #of(number: number | undefined): Stream[] {
    return [...this.#open].filter((stream) => number === undefined || stream.number === number);
  }

  #end(stream: Stream): void {
    this.#open.delete(stream);
    stream.response.end();
  }
}

function send(stream: Stream, seat: Seat): void {
  const event = `data: ${JSON.stringify(seat)}\n\n`;
  if (event !== stream.sent) stream.response.write(event);
  stream.sent = event;
}
