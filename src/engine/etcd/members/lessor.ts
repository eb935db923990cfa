import { seconds } from '../../sim/time.ts';
import { ELECTION_TICKS, TICK } from './settings.ts';

const ticksOf = (ttlSeconds: number): number => seconds(ttlSeconds) / TICK;
/** If a lease is still there this long after it has expired, the leader proposes to revoke it again. */
const RETRY_TICKS = ticksOf(3);

/** Counts down the leases. Only the leader has one. Source: etcd server/lease/lessor.go. */
export class Lessor {
  readonly #leases: ReadonlyMap<number, number>;
  readonly #ticksLeft = new Map<number, number>();

  /** A new leader doesn't know when the leases were last renewed, so they start over, plus an election timeout. */
  constructor(leases: ReadonlyMap<number, number>) {
    this.#leases = leases;
    for (const [lease, ttl] of leases) this.#ticksLeft.set(lease, ticksOf(ttl) + ELECTION_TICKS);
  }

  /** Returns the time to live, or undefined if it's too late. */
  renew(lease: number): number | undefined {
    if ((this.#ticksLeft.get(lease) ?? 1) <= 0) return undefined;
    this.#ticksLeft.delete(lease);
    return this.#leases.get(lease);
  }

  /** Returns the leases to revoke. */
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
