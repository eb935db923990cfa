/** How many requests a sender may make: a store of them that fills again with time. A sender is a token or an address. */

/** A hundred people who join from one address reach neither of these. */
const STORED_MAX = 200;
const FILLED_A_SECOND = 50;
/** Beyond these, the one that was quiet for longest is forgotten. */
const SENDERS_MAX = 2_000;

export class RequestLimit {
  readonly #stores = new Map<string, { left: number; at: number }>();

  /** Whether the sender may make one more request now, in milliseconds of any clock that only goes on. */
  allows(sender: string, now: number): boolean {
    const { left, at } = this.#stores.get(sender) ?? { left: STORED_MAX, at: now };
    const filled = Math.min(STORED_MAX, left + ((now - at) / 1_000) * FILLED_A_SECOND);
    const isAllowed = filled >= 1;
    this.#stores.delete(sender);
    this.#stores.set(sender, { left: isAllowed ? filled - 1 : filled, at: now });
    const [quietest] = this.#stores.keys();
    if (this.#stores.size > SENDERS_MAX && quietest !== undefined) this.#stores.delete(quietest);
    return isAllowed;
  }
}
