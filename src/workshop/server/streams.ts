/** Manages the open server-sent event streams, one for each visible tab of a participant. */
import type { ServerResponse } from 'node:http';
import { HEARTBEAT_MS, type Seat } from '../protocol/room.ts';

/**
 * Above this limit, a participant's oldest stream is closed. A phone that loses its network never closes its
 * own.
 */
const STREAMS_PER_PARTICIPANT_MAX = 6;

interface Stream {
  readonly number: number;
  readonly response: ServerResponse;
  /** The last event that was sent, for skipping duplicates. */
  lastEvent: string;
}

export class SeatStreams {
  readonly #open = new Set<Stream>();

  add(number: number, response: ServerResponse, seat: Seat): void {
    if (response.destroyed) return;
    const stream = { number, response, lastEvent: '' };
    const heartbeat = setInterval(() => this.#open.has(stream) && response.write(':\n\n'), HEARTBEAT_MS);
    response.on('close', () => {
      clearInterval(heartbeat);
      this.#open.delete(stream);
    });
    this.#open.add(stream);
    for (const old of this.#streamsOf(number).slice(0, -STREAMS_PER_PARTICIPANT_MAX)) this.#end(old);
    send(stream, seat);
  }

  /** Sends participant `number` (by default, everyone) their `Seat`, if it has changed. */
  sendUpdates(seatOf: (number: number) => Seat, number?: number): void {
    for (const stream of this.#streamsOf(number)) send(stream, seatOf(stream.number));
  }

  /** Closes the streams of participant `number`, or by default everyone's. */
  end(number?: number): void {
    for (const stream of this.#streamsOf(number)) this.#end(stream);
  }

  #streamsOf(number: number | undefined): Stream[] {
    return [...this.#open].filter((stream) => number === undefined || stream.number === number);
  }

  #end(stream: Stream): void {
    this.#open.delete(stream);
    stream.response.end();
  }
}

function send(stream: Stream, seat: Seat): void {
  const event = `data: ${JSON.stringify(seat)}\n\n`;
  if (event !== stream.lastEvent) stream.response.write(event);
  stream.lastEvent = event;
}
