/**
 * Sends the current agenda row (a `RoomMoment`) to the class server. Requests go one at a time, so that they
 * can't arrive out of order when the instructor clicks quickly.
 */
import { signal } from '@preact/signals';
import type { MomentSource, RoomMoment } from '../protocol/room.ts';

export interface MomentUpdate extends Omit<MomentSource, 'isMove'> {
  readonly moment: RoomMoment;
}

type Put = (body: RoomMoment & { readonly source: MomentSource }) => Promise<Response | undefined>;

export class MomentSender {
  readonly #put: Put;
  readonly #latest = signal<MomentUpdate | undefined>(undefined);
  /** The last update that the server accepted, or declined because the room follows another browser. */
  #answered: MomentUpdate | undefined;
  /** The `movedAt` of the last move that needs no sending, because it was sent, or made before connecting. */
  #handledMove: number | undefined;
  #isSending = false;

  constructor(put: Put) {
    this.#put = put;
  }

  /** The newest update, if the server has answered it. */
  get settled(): MomentUpdate | undefined {
    return this.#answered === this.#latest.peek() ? this.#answered : undefined;
  }

  send(update: MomentUpdate): void {
    this.#handledMove ??= update.movedAt;
    this.#latest.value = update;
    void this.retry();
  }

  /** Sends the newest update, unless the server has answered it. */
  async retry(): Promise<void> {
    const update = this.#latest.peek();
    if (this.#isSending || !update || this.settled) return;
    const { moment, browserId, movedAt } = update;
    const source = { browserId, movedAt, isMove: movedAt !== this.#handledMove };
    this.#isSending = true;
    const response = await this.#put({ ...moment, source });
    // If the server lacks the row, such as a deleted mystery, at least take the room off the previous one.
    const fallback = response?.status === 400 ? await this.#put({ kind: 'pause', source }) : undefined;
    this.#isSending = false;
    if (response?.ok || fallback?.ok) this.#handledMove = movedAt;
    if (response?.ok || response?.status === 409) this.#answered = update;
    if (update !== this.#latest.peek()) await this.retry();
  }

  /** Whether `moment` is for the same agenda row as the last one passed to `send`. */
  isSameRow(moment: RoomMoment): boolean {
    const rowOf = (each?: RoomMoment): string => `${each?.kind} ${each && 'id' in each ? each.id : ''}`;
    return rowOf(moment) === rowOf(this.#latest.value?.moment);
  }
}
