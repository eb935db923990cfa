/** Waits until controllers have tried to create the Pods of the workloads that were sent. */
import type { KubeObject } from '../../api/object.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { seconds } from '../../sim/time.ts';
import type { TraceEvent } from '../../trace/events.ts';

/** A workload may never get a Pod, so the wait ends when no new owner has created anything for this long. */
const PATIENCE_MICROS = seconds(5);

type Workload = KubeObject & {
  readonly spec?: { readonly template?: unknown; readonly jobTemplate?: unknown };
};

const keyOf = ({ kind, metadata }: Pick<KubeObject, 'kind' | 'metadata'>): string =>
  `${kind} ${metadata.namespace || 'default'}/${metadata.name}`;

export class FirstPods {
  readonly #sim: Simulation;
  readonly #expected = new Set<string>();
  /** Each object's owner, such as a ReplicaSet's Deployment. */
  readonly #ownerOf = new Map<string, string>();
  readonly #ownersWithPods = new Set<string>();
  #lastNews = 0;

  constructor(sim: Simulation) {
    this.#sim = sim;
  }

  expect(object: Workload): void {
    if (!object.spec?.template && !object.spec?.jobTemplate) return;
    this.#expected.add(keyOf(object));
    this.#lastNews = this.#sim.now;
  }

  see({ kind, data }: TraceEvent): void {
    const object = kind === 'object.defaulted' ? (data.object as KubeObject) : undefined;
    const reference = object?.metadata.ownerReferences?.[0];
    if (!object || !reference) return;
    const owner = keyOf({ kind: reference.kind, metadata: { ...object.metadata, name: reference.name } });
    const isPod = object.kind === 'Pod';
    if (isPod ? this.#ownersWithPods.has(owner) : this.#ownerOf.has(keyOf(object))) return;
    this.#lastNews = this.#sim.now;
    if (isPod) {
      this.#ownersWithPods.add(owner);
      this.#expected.delete(this.#ownerOf.get(owner) ?? owner);
    } else this.#ownerOf.set(keyOf(object), owner);
  }

  /** Waits for one workload, or else for all. */
  async wait(object?: KubeObject): Promise<void> {
    const isExpected = (): boolean => (object ? this.#expected.has(keyOf(object)) : this.#expected.size > 0);
    while (isExpected() && this.#sim.now - this.#lastNews < PATIENCE_MICROS) await this.#sim.sleep('100ms');
    // The last Pod's request may still be under way.
    if (!object && this.#ownersWithPods.size > 0) await this.#sim.sleep('100ms');
  }
}
