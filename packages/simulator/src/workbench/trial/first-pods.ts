/**
 * Waits until the controllers have tried to create a Pod for each of a trial's workloads, and have gone idle.
 */
import type { KubeObject } from '../../api/object.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { millis, seconds } from '../../sim/time.ts';
import type { TraceEvent } from '../../trace/events.ts';

/** A workload may never get a Pod, so the wait ends when no new owner has created anything for this long. */
const TIMEOUT_MICROS = seconds(5);
/**
 * The time without new objects after which the controllers count as idle. They're limited to 20 requests a
 * second, and one object can take several.
 */
const QUIET_MICROS = millis(500);

/**
 * Follows the controllers through the trace. Uses UIDs, because an exported Pod names an owner from another
 * cluster.
 */
export class FirstPods {
  readonly #sim: Simulation;
  readonly #expected = new Set<string>();
  /** Maps the UID of a ReplicaSet or Job to the UID of its owner. */
  readonly #ownerOf = new Map<string, string>();
  readonly #ownersWithPods = new Set<string>();
  /** The keys of the objects sent so far. Retries, and replicas with the same `generateName`, share a key. */
  readonly #sent = new Set<string>();
  #lastProgress = 0;
  #lastSent = 0;

  constructor(sim: Simulation) {
    this.#sim = sim;
  }

  expect(uid: string): void {
    this.#expected.add(uid);
    this.#lastProgress = this.#sim.now;
  }

  handleEvent({ kind, data }: TraceEvent): void {
    if (kind !== 'object.defaulted' && kind !== 'etcd.put') return;
    const object = (kind === 'etcd.put' ? data.value : data.object) as Partial<KubeObject> | undefined;
    const { uid = '', namespace, name, generateName, ownerReferences } = object?.metadata ?? {};
    const key = `${object?.kind} ${namespace}/${name ?? generateName}`;
    if (kind === 'object.defaulted' && object?.kind !== 'Event' && !this.#sent.has(key)) {
      this.#sent.add(key);
      this.#lastSent = this.#sim.now;
    }
    const owner = ownerReferences?.[0]?.uid;
    if (!owner) return;
    if (object?.kind === 'Pod') {
      if (this.#ownersWithPods.has(owner)) return;
      this.#ownersWithPods.add(owner);
      this.#expected.delete(owner);
      this.#expected.delete(this.#ownerOf.get(owner) ?? '');
    } else if (uid && !this.#ownerOf.has(uid)) this.#ownerOf.set(uid, owner);
    else return;
    this.#lastProgress = this.#sim.now;
  }

  /** Waits for a workload's first Pod, and returns whether one was sent. */
  async wait(uid: string): Promise<boolean> {
    while (this.#expected.has(uid) && this.#sim.now - this.#lastProgress < TIMEOUT_MICROS)
      await this.#sim.sleep('100ms');
    return !this.#expected.delete(uid);
  }

  /** Waits until the controllers have stopped sending new objects, or for at most `TIMEOUT_MICROS`. */
  async waitForQuiet(): Promise<void> {
    const end = this.#sim.now + TIMEOUT_MICROS;
    do await this.#sim.sleep('100ms');
    while (this.#sim.now - this.#lastSent < QUIET_MICROS && this.#sim.now < end);
  }
}
