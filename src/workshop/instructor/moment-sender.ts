/** Tells the class's server the current row. Requests go one at a time, so that quick Nexts can't overtake each other. */
import { signal } from '@preact/signals';
import type { RoomMoment } from '../protocol/room.ts';

export class MomentSender {
  readonly #put: (moment: RoomMoment) => Promise<Response | undefined>;
  readonly #wanted = signal<RoomMoment | undefined>(undefined);
  #confirmed: RoomMoment | undefined;
  #isSending = false;

  constructor(put: (moment: RoomMoment) => Promise<Response | undefined>) {
    this.#put = put;
  }

  send(moment: RoomMoment): void {
    // Opening the class view in a second browser mustn't take the room away from its row.
    if (!this.#wanted.peek() && moment.kind === 'pause') this.#confirmed = moment;
    this.#wanted.value = moment;
    this.retry();
  }

  /** Sends the newest moment, unless the server has confirmed it. */
  retry(): void {
    const moment = this.#wanted.peek();
    if (this.#isSending || !moment || moment === this.#confirmed) return;
    this.#isSending = true;
    void this.#put(moment).then((response) => {
      this.#isSending = false;
      if (response?.ok) this.#confirmed = moment;
      if (moment !== this.#wanted.peek()) this.retry();
    });
  }

  /** Whether the server's moment is in the row that was sent last. */
  isSameRow(moment: RoomMoment): boolean {
    const rowOf = (each?: RoomMoment): string => `${each?.kind} ${each && 'id' in each ? each.id : ''}`;
    return rowOf(moment) === rowOf(this.#wanted.value);
  }
}
