/**
 * Opportunistic batching saves work when identical Pods arrive in a row. The scheduler ranks the nodes for
 * the first Pod. If the chosen node has no room for the next Pod, that Pod tries the runner-up first.
 *
 * Pods count as identical if they have the same signature: the fields that the plugins read.
 * The feature is on by default, but PodTopologySpread blocks it while that plugin has default constraints.
 * So batching only happens if you turn those constraints off.
 * Source: framework/runtime/batch.go, 1.36.4 (feature OpportunisticBatching, beta, on).
 */

import type { CycleState } from '../plugin-api/scheduling/framework.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import { millis } from '../sim/time.ts';
import type { Snapshot } from './cache/snapshot.ts';
import type { Framework } from './framework/framework-runtime.ts';
import { isBetter, type ScoreTable } from './framework/score-table.ts';
import { heapInit, heapPop } from './queue/heap.ts';

const AGE_MICROS_MAX = millis(500);

/** Nodes sorted by total score, best first. Tied nodes come out in the same order as in kube-scheduler. */
class SortedScoredNodes {
  readonly #order: number[];
  readonly #names: readonly string[];
  readonly #less: (a: number, b: number) => boolean;

  constructor(names: readonly string[], totals: ArrayLike<number>, lots?: readonly number[]) {
    this.#names = names;
    const copy = Array.from(totals);
    this.#less = isBetter(copy, lots);
    this.#order = copy.map((_, index) => index);
    heapInit(this.#order, this.#less);
  }

  get length(): number {
    return this.#order.length;
  }

  pop(): string | undefined {
    const index = heapPop(this.#order, this.#less);
    return index === undefined ? undefined : this.#names[index];
  }
}

/** The facts that decide whether a scheduling cycle can reuse the previous Pod's ranking. */
export interface BatchCycle {
  /** How many Pods have been taken from the queue, across all profiles. */
  readonly number: number;
  readonly now: number;
  /** A key that's equal for Pods with the same scheduling needs. Undefined if batching isn't possible. */
  readonly signature: string | undefined;
}

/** The nodes that weren't chosen, best first. The next Pod may be able to reuse this ranking. */
function runnersUp(
  feasible: readonly { readonly name: string }[],
  { totals, lots }: ScoreTable,
  { signature }: BatchCycle,
): SortedScoredNodes | undefined {
  if (signature === undefined) return undefined;
  const names = feasible.map(({ name }) => name);
  const sorted = new SortedScoredNodes(names, totals, lots);
  sorted.pop();
  return sorted;
}

export class OpportunisticBatch {
  readonly #framework: Framework;
  readonly #snapshot: Snapshot;
  #kept: { readonly signature: string; readonly nodes: SortedScoredNodes; readonly at: number } | undefined;
  #lastNumber = -1;
  #lastNode = '';

  constructor(framework: Framework, snapshot: Snapshot) {
    this.#framework = framework;
    this.#snapshot = snapshot;
  }

  /** Suggests a node to try first. If the previous Pod was identical, picks the runner-up in its ranking. */
  async nodeHint(cycle: BatchCycle, pod: ReadonlyPod, state: CycleState): Promise<string | undefined> {
    const kept = this.#kept;
    if (!kept || kept.nodes.length === 0) return undefined;
    // Reuse the ranking only if the previous Pod in the queue had the same scheduling needs (`signature`).
    if (cycle.number !== this.#lastNumber + 1 || cycle.signature !== kept.signature) return undefined;
    if (cycle.now > kept.at + AGE_MICROS_MAX) return undefined;
    const last = this.#snapshot.get(this.#lastNode);
    // If this Pod also fits on the previous Pod's node, the runner-up may not be the best. So give no hint.
    const refusal = last && (await this.#framework.runFilters(pod, last, state));
    return refusal?.rejected ? kept.nodes.pop() : undefined;
  }

  /**
   * Saves the ranking of the remaining nodes, so that the next Pod can reuse it.
   * If the Pod went to the node that `nodeHint` suggested (`hint`), keeps the earlier ranking instead.
   */
  store(
    cycle: BatchCycle,
    hint: string | undefined,
    chosen: string,
    feasible: readonly { readonly name: string }[],
    scores: ScoreTable | undefined,
  ): void {
    const { number, now, signature } = cycle;
    this.#lastNumber = number;
    this.#lastNode = chosen;
    if (hint === chosen) return;
    const others = scores && runnersUp(feasible, scores, cycle);
    const isUsable = signature !== undefined && others && others.length > 0;
    this.#kept = isUsable ? { signature, nodes: others, at: now } : undefined;
  }
}
