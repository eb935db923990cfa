/** A token bucket rate limiter, with one bucket per sender (a participant or an IP address). */

/** The burst size and the refill rate. They're enough for a hundred people who join from one IP address. */
const BUCKET_CAPACITY = 200;
const REFILL_PER_SECOND = 50;
/** The most buckets to keep. Beyond this, the least recently used one is evicted. */
const SENDERS_MAX = 2_000;

export class RateLimiter {
  readonly #buckets = new Map<string, { left: number; at: number }>();

  /**
   * Counts a request, and returns whether it's within the limit. `now` is a monotonic time in milliseconds.
   */
  allows(sender: string, now: number): boolean {
    const { left, at } = this.#buckets.get(sender) ?? { left: BUCKET_CAPACITY, at: now };
    const available = Math.min(BUCKET_CAPACITY, left + ((now - at) / 1_000) * REFILL_PER_SECOND);
    const isAllowed = available >= 1;
    // Reinsert the sender, so that the Map stays ordered by last use.
    this.#buckets.delete(sender);
    this.#buckets.set(sender, { left: isAllowed ? available - 1 : available, at: now });
    const [leastRecent] = this.#buckets.keys();
    if (this.#buckets.size > SENDERS_MAX && leastRecent !== undefined) this.#buckets.delete(leastRecent);
    return isAllowed;
  }
}
