/**
 * Sends the current agenda row (a `RoomMoment`) to the class server. Requests go one at a time, so that they
 * can't arrive out of order when the instructor clicks quickly.
 */
import { signal } from '@preact/signals';
import type { RoomMoment } from '../protocol/room.ts';

export class MomentSender {
  readonly #put: (moment: RoomMoment) => Promise<Response | undefined>;
  readonly #latest = signal<RoomMoment | undefined>(undefined);
  #confirmed: RoomMoment | undefined;
  #isSending = false;

  constructor(put: (moment: RoomMoment) => Promise<Response | undefined>) {
    this.#put = put;
  }

  send(moment: RoomMoment): void {
    // Don't send an initial `pause`. Otherwise, opening the presenter in a second browser would reset the
    // class.
    if (!this.#latest.peek() && moment.kind === 'pause') this.#confirmed = moment;
    this.#latest.value = moment;
    this.retry();
  }

  /** Sends the newest moment, unless the server has confirmed it. */
  retry(): void {
    const moment = this.#latest.peek();
    if (this.#isSending || !moment || moment === this.#confirmed) return;
    this.#isSending = true;
    void this.#put(moment).then((response) => {
      this.#isSending = false;
      if (response?.ok) this.#confirmed = moment;
      if (moment !== this.#latest.peek()) this.retry();
    });
  }

  /** Whether `moment` is for the same agenda row as the last one passed to `send`. */
  isSameRow(moment: RoomMoment): boolean {
    const rowOf = (each?: RoomMoment): string => `${each?.kind} ${each && 'id' in each ? each.id : ''}`;
    return rowOf(moment) === rowOf(this.#latest.value);
  }
}
