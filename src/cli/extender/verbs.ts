/** Implements an extender's verbs `filter`, `prioritize` and `preempt` with plugins. */

import { isDeepStrictEqual } from 'node:util';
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
import { truncateForLog } from '../service/json.ts';
import { UserError } from '../user-error.ts';
import type { ClusterView } from './cluster-view.ts';
import type { MetaVictims, ParsedExtenderArgs, ParsedPreemptionArgs } from './extender-args.ts';
import { SteadyReasons } from './steady-reasons.ts';

/**
 * The highest score that an extender can give (`MaxExtenderPriority` in k8s.io/kube-scheduler/extender/v1).
 */
const MAX_EXTENDER_PRIORITY = 10;

/** The scheduler's attempt to place one Pod. */
interface Cycle {
  readonly pod: Pod;
  readonly state: CycleState;
  readonly preFilter: Awaited<ReturnType<Framework['runPreFilter']>>;
  /** The scores of the nodes that passed `filter`. It's only set until `prioritize` has answered. */
  readonly priorities?: Priorities | undefined;
}

export interface Priorities {
  readonly list: HostPriorityList;
  /** How many nodes have the best node's score only because of rounding. */
  readonly tiedByRounding: number;
}

/**
 * Handles the scheduler's requests. Each method rejects with a UserError if a plugin fails. Make one call at a
 * time, as a scheduler does.
 */
export class ExtenderVerbs {
  readonly #framework: Framework;
  readonly #handle: Handle;
  readonly #view: ClusterView;
  readonly #weight: number;
  readonly #reasons = new SteadyReasons();
  /** The previous scheduling cycle, or undefined if it found no node. */
  #last: Cycle | undefined;

  /** @param weight the extender's weight in the scheduler's configuration */
  constructor(framework: Framework, handle: Handle, view: ClusterView, weight: number) {
    this.#framework = framework;
    this.#handle = handle;
    this.#view = view;
    this.#weight = weight;
  }

  /**
   * Runs PreFilter and Filter. It also scores the nodes that pass, because kube-scheduler ignores an error from
   * `prioritize`, and would place the Pod anyway.
   */
  async filter(args: ParsedExtenderArgs): Promise<ExtenderFilterResult> {
    const cycle = await this.#beginCycle(args);
    const passed = new Set<string>();
    const reasons = new Map<string, string>();
    for (const name of args.nodeNames) {
      const status = await this.#filterNode(cycle, name);
      if (status) reasons.set(name, status.message);
      else passed.add(name);
    }
    // As in kube-scheduler, a single node wins without being scored.
    const priorities = passed.size > 1 ? await this.#score(cycle, [...passed]) : undefined;
    if (passed.size > 0) this.#last = { ...cycle, priorities };
    return {
      ...(args.nodes
        ? { Nodes: { items: args.nodes.filter(({ metadata }) => passed.has(metadata.name ?? '')) } }
        : { NodeNames: [...passed] }),
      // These nodes passed the scheduler's own filters, so its preemption would find no victims on them. In
      // `FailedNodes`, they'd cause an error whose text keeps changing, and each change retries the Pod.
      FailedAndUnresolvableNodes: Object.fromEntries(this.#reasons.hold(args.pod.metadata.uid, reasons)),
    };
  }

  /** Returns the scores from `filter`, or runs PreScore and Score if the request is about other nodes. */
  async prioritize(args: ParsedExtenderArgs): Promise<Priorities> {
    const last = this.#last;
    // Reuse the cycle from `filter` for the same Pod, so that Score can read the state that Filter wrote.
    const { priorities, ...cycle } =
      last?.priorities && isSamePod(last.pod, args.pod) ? last : await this.#beginCycle(args);
    this.#last = cycle;
    const scored = priorities?.list.map(({ Host }) => Host);
    return priorities && isDeepStrictEqual(scored, args.nodeNames)
      ? priorities
      : this.#score(cycle, args.nodeNames);
  }

  /** Returns the victims on the nodes that would pass the filter without them. The scheduler spares the others. */
  async preempt(args: ParsedPreemptionArgs): Promise<ReadonlyMap<string, MetaVictims>> {
    // Plugins that only score accept every node, which takes no kubeconfig to find out.
    if (!this.#framework.has('preFilter') && !this.#framework.has('filter')) return args.victims;
    const cycle = await this.#beginCycle(args);
    const accepted = new Map<string, MetaVictims>();
    for (const [name, victims] of args.victims)
      if (!(await this.#filterNode(cycle, name, victims))) accepted.set(name, victims);
    if (accepted.size > 0) this.#last = cycle;
    return accepted;
  }

  /** Returns why the Pod doesn't fit the node, or undefined if it fits. */
  async #filterNode(cycle: Cycle, name: string, victims?: MetaVictims): Promise<Status | undefined> {
    const node = this.#view.cache.snapshot.get(name);
    const status =
      refusalByPreFilter(cycle, name) ?? (node ? await this.#runFilters(cycle, node, victims) : unknownNode);
    if (status && !status.rejected) throw new UserError(status.message);
    return status;
  }

  async #runFilters(
    { pod, state }: Cycle,
    node: NodeInfo,
    victims?: MetaVictims,
  ): Promise<Status | undefined> {
    if (!victims) return this.#framework.runFiltersWithNominatedPods(pod, node, state);
    const [nodeAfter, stateAfter] = [node.clone(), state.clone()];
    const uids = new Set<unknown>(victims.Pods.map(({ UID }) => UID));
    for (const victim of node.podInfos.filter((info) => uids.has(info.pod.metadata.uid))) {
      nodeAfter.removePod(victim.pod);
      const error = await this.#framework.runRemovePod(pod, victim, nodeAfter, stateAfter);
      if (error) return error;
    }
    return this.#framework.runFiltersWithNominatedPods(pod, nodeAfter, stateAfter);
  }

  async #score({ pod, state }: Cycle, nodeNames: readonly string[]): Promise<Priorities> {
    const nodes = nodeNames.map((name) => {
      const node = this.#view.cache.snapshot.get(name);
      if (!node) throw new UserError(`The extender's cluster has no node called ${truncateForLog(name)}.`);
      return node;
    });
    const scores =
      (await this.#framework.runPreScore(pod, nodes, state)) ??
      (await this.#framework.runScore(pod, nodes, state));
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
    await view.updateSnapshot(nodeNames, nodes);
    const state = CycleState.of(pod, this.#handle);
    const preFilter = await this.#framework.runPreFilter(pod, view.cache.snapshot.list, state);
    return { pod, state, preFilter };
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
