import { seconds } from '../../sim/time.ts';
import { ELECTION_TICKS, TICK } from './settings.ts';

const ticksOf = (ttlSeconds: number): number => seconds(ttlSeconds) / TICK;
/** If a lease is still there this long after it has expired, the leader proposes to revoke it again. */
const RETRY_TICKS = ticksOf(3);

/** Tracks when leases expire. Only the leader has a Lessor. Source: etcd server/lease/lessor.go. */
export class Lessor {
  readonly #leases: ReadonlyMap<number, number>;
  readonly #ticksLeft = new Map<number, number>();

  /**
   * Gives each lease its full TTL plus an election timeout, because a new leader doesn't know when it was
   * last renewed.
   */
  constructor(leases: ReadonlyMap<number, number>) {
    this.#leases = leases;
    for (const [lease, ttl] of leases) this.#ticksLeft.set(lease, ticksOf(ttl) + ELECTION_TICKS);
  }

  /** Renews a lease, and returns its TTL in seconds. Returns undefined if it has expired or doesn't exist. */
  renew(lease: number): number | undefined {
    if ((this.#ticksLeft.get(lease) ?? 1) <= 0) return undefined;
    this.#ticksLeft.delete(lease);
    return this.#leases.get(lease);
  }

  /** Counts down by one tick, and returns the ids of the leases to revoke. */
  tick(): number[] {
    const expired: number[] = [];
    for (const lease of this.#ticksLeft.keys()) if (!this.#leases.has(lease)) this.#ticksLeft.delete(lease);
    for (const [lease, ttl] of this.#leases) {
      const left = (this.#ticksLeft.get(lease) ?? ticksOf(ttl) + 1) - 1;
      this.#ticksLeft.set(lease, left);
      if (left <= 0 && left % RETRY_TICKS === 0) expired.push(lease);
    }
    return expired;
  }
}
