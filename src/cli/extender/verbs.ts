/**
 * Implements an extender's two verbs with plugins: `filter` runs PreFilter and Filter, and `prioritize` runs
 * PreScore and Score.
 */

import {
  type Framework,
  MAX_NODE_SCORE,
} from '@one-pod/simulator/internal/scheduler/framework/framework-runtime.ts';
import {
  CycleState,
  type ExtenderFilterResult,
  type Handle,
  type HostPriorityList,
  type NodeInfo,
  type Pod,
  Status,
} from '#engine';
import { UserError } from '../user-error.ts';
import type { ClusterView } from './cluster-view.ts';
import type { ParsedExtenderArgs } from './extender-args.ts';

/**
 * The highest score that an extender can give (`MaxExtenderPriority` in k8s.io/kube-scheduler/extender/v1).
 */
const MAX_EXTENDER_PRIORITY = 10;

/** The scheduler's attempt to place one Pod. */
interface Cycle {
  readonly pod: Pod;
  readonly state: CycleState;
  readonly preFilter: Awaited<ReturnType<Framework['runPreFilter']>>;
  scored: boolean;
}

export interface Priorities {
  readonly list: HostPriorityList;
  /** How many nodes have the best node's score only because of rounding. */
  readonly tiedByRounding: number;
}

/**
 * Handles `filter` and `prioritize` requests. Both reject with a UserError if a plugin fails. Make one call
 * at a time, as a scheduler does.
 */
export class ExtenderVerbs {
  readonly #framework: Framework;
  readonly #handle: Handle;
  readonly #view: ClusterView;
  readonly #weight: number;
  /** The previous scheduling cycle, or undefined if no node passed its filter. */
  #last: Cycle | undefined;

  /** @param weight the extender's weight in the scheduler's configuration */
  constructor(framework: Framework, handle: Handle, view: ClusterView, weight: number) {
    this.#framework = framework;
    this.#handle = handle;
    this.#view = view;
    this.#weight = weight;
  }

  async filter(args: ParsedExtenderArgs): Promise<ExtenderFilterResult> {
    const cycle = await this.#beginCycle(args);
    const filter = this.#framework.createFilter(args.pod, cycle.state);
    const passed = new Set<string>();
    const [failed, unresolvable] = [new Map<string, string>(), new Map<string, string>()];
    for (const name of args.nodeNames) {
      const node = this.#view.cache.snapshot.get(name);
      const answer = refusalByPreFilter(cycle, name) ?? (node ? filter(node) : unknownNode);
      const status = answer && (await answer);
      if (!status) passed.add(name);
      else if (!status.rejected) throw new UserError(status.message);
      else (status.code === 'Unschedulable' ? failed : unresolvable).set(name, status.message);
    }
    if (passed.size > 0) this.#last = cycle;
    return {
      ...(args.nodes
        ? { Nodes: { items: args.nodes.filter(({ metadata }) => passed.has(metadata.name ?? '')) } }
        : { NodeNames: [...passed] }),
      FailedNodes: Object.fromEntries(failed),
      FailedAndUnresolvableNodes: Object.fromEntries(unresolvable),
    };
  }

  async prioritize(args: ParsedExtenderArgs): Promise<Priorities> {
    const { pod, nodeNames } = args;
    // Reuse the cycle from `filter` for the same Pod, so that Score can read the state that Filter wrote.
    const last = this.#last;
    const cycle = last && !last.scored && isSamePod(last.pod, pod) ? last : await this.#beginCycle(args);
    this.#last = { ...cycle, scored: true };
    const nodes = nodeNames
      .map((name) => this.#view.cache.snapshot.get(name))
      .filter((node): node is NodeInfo => node !== undefined);
    const scores =
      (await this.#framework.runPreScore(pod, nodes, cycle.state)) ??
      (await this.#framework.runScore(pod, nodes, cycle.state));
    if (scores instanceof Status) throw new UserError(scores.message);
    // Scale the total to 0–10. The scheduler multiplies it by 10 and by the weight, which restores it except
    // for rounding.
    const scaled = (total: number): number =>
      total && Math.round((total * MAX_EXTENDER_PRIORITY) / (MAX_NODE_SCORE * this.#weight));
    const totals = Array.from(scores.totals);
    const best = totals.reduce((a, b) => Math.max(a, b), 0);
    return {
      list: nodes.map(({ name }, index) => ({ Host: name, Score: scaled(totals[index] ?? 0) })),
      tiedByRounding: totals.filter((total) => total < best && scaled(total) === scaled(best)).length,
    };
  }

  async #beginCycle({ pod, nodes, nodeNames }: ParsedExtenderArgs): Promise<Cycle> {
    const view = this.#view;
    const previous = this.#last?.pod;
    this.#last = undefined;
    if (previous && !isSamePod(previous, pod)) await view.waitUntilPlaced(previous);
    if (view.connection) await view.waitForNodes(nodeNames);
    else if (nodes) view.replaceNodes(nodes);
    else
      throw new UserError(
        'The extender has no kubeconfig, so it needs whole nodes. Set nodeCacheCapable to false.',
      );
    const state = CycleState.of(pod, this.#handle);
    const preFilter = await this.#framework.runPreFilter(pod, view.cache.updateSnapshot().list, state);
    return { pod, state, preFilter, scored: false };
  }
}

const unknownNode = Status.unresolvable("node(s) weren't known to the extender");

const isSamePod = ({ metadata: a }: Pod, { metadata: b }: Pod): boolean =>
  a.uid === b.uid && a.name === b.name;

function refusalByPreFilter(
  { preFilter: { status, nodeNames, narrowedBy } }: Cycle,
  node: string,
): Status | undefined {
  if (status || !nodeNames || nodeNames.has(node)) return status;
  return Status.unresolvable(`node(s) didn't satisfy plugin(s) [${narrowedBy.toSorted().join(' ')}]`);
}
