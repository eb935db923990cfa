/**
 * Tracks the creations and deletions that a controller has requested but hasn't seen in its cache yet. Until it sees
 * them, the controller doesn't count its Pods again, because it would create too many.
 * Source: pkg/controller/controller_utils.go, `UIDTrackingControllerExpectations`, 1.36.4.
 */
import type { Simulation } from '../sim/simulation.ts';
import { type Micros, seconds } from '../sim/time.ts';

/** After this long, the controller stops waiting for its cache to catch up. */
const TIMEOUT = seconds(300);

interface Expected {
  creations: number;
  readonly deletions: Set<string>;
  readonly since: Micros;
}

/** The pending Pod creations and deletions of each `owner`, such as the ReplicaSet `default/web`. */
export class Expectations {
  readonly #sim: Simulation;
  readonly #expected = new Map<string, Expected>();

  constructor(sim: Simulation) {
    this.#sim = sim;
  }

  expect(owner: string, creations: number, deletions: readonly string[] = []): void {
    this.#expected.set(owner, { creations, deletions: new Set(deletions), since: this.#sim.now });
  }

  creationObserved(owner: string, count = 1): void {
    const expected = this.#expected.get(owner);
    if (expected) expected.creations -= count;
  }

  deletionObserved(owner: string, pod: string): void {
    this.#expected.get(owner)?.deletions.delete(pod);
  }

  areMet(owner: string): boolean {
    const expected = this.#expected.get(owner);
    if (!expected || this.#sim.now - expected.since > TIMEOUT) return true;
    return expected.creations <= 0 && expected.deletions.size === 0;
  }

  forget(owner: string): void {
    this.#expected.delete(owner);
  }
}
