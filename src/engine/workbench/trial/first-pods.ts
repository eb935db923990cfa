/** Waits until controllers have tried to create the Pods of the workloads that were sent, and all else. */
import type { KubeObject } from '../../api/object.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { millis, seconds } from '../../sim/time.ts';
import type { TraceEvent } from '../../trace/events.ts';

/** A workload may never get a Pod, so the wait ends when no new owner has created anything for this long. */
const PATIENCE_MICROS = seconds(5);
/** Controllers are limited to 20 requests a second, and one object can take several. */
const QUIET_MICROS = millis(500);

/** Objects go by their uids, because an exported Pod names an owner from another cluster. */
export class FirstPods {
  readonly #sim: Simulation;
  readonly #expected = new Set<string>();
  /** The workload of each ReplicaSet and Job that has one. */
  readonly #ownerOf = new Map<string, string>();
  readonly #ownersWithPods = new Set<string>();
  /** What was sent so far. A retry, or a further replica with a generated name, adds nothing. */
  readonly #sent = new Set<string>();
  #lastNews = 0;
  #lastSent = 0;

  constructor(sim: Simulation) {
    this.#sim = sim;
  }

  expect(uid: string): void {
    this.#expected.add(uid);
    this.#lastNews = this.#sim.now;
  }

  see({ kind, data }: TraceEvent): void {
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
    this.#lastNews = this.#sim.now;
  }

  /** Waits for a workload's first Pod, and returns whether one was sent. */
  async wait(uid: string): Promise<boolean> {
    while (this.#expected.has(uid) && this.#sim.now - this.#lastNews < PATIENCE_MICROS)
      await this.#sim.sleep('100ms');
    return !this.#expected.delete(uid);
  }

  /** Waits until the controllers have stopped sending new objects, or for at most `PATIENCE_MICROS`. */
  async waitForQuiet(): Promise<void> {
    const end = this.#sim.now + PATIENCE_MICROS;
    do await this.#sim.sleep('100ms');
    while (this.#sim.now - this.#lastSent < QUIET_MICROS && this.#sim.now < end);
  }
}
