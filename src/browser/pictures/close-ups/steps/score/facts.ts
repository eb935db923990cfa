/** Reads the scheduler's scoring from a trace: each node's points from each plugin, and the winner. */

import { quantityMillis, quantityValue } from '@one-pod/simulator/api/quantities.ts';
import type { NodeRefusal } from '@one-pod/simulator/internal/scheduler/trace-events.ts';
import { scoredPodRequests } from '@one-pod/simulator/plugin-api/scheduling/pod-requests.ts';
import type { Node, Pod } from '#engine';
import { podCreationEventsOf } from '../../../../../explain/questions/requests.ts';
import { nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { decidingCycleOf } from '../../../../../explain/questions/scheduling.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';
import { insufficientResources, isControlPlaneTaint } from '../../../../../explain/why/messages/refusals.ts';
import { describeNodeRefusals } from '../../../../../explain/wording/describe-refusals.ts';
import { podsBefore } from '../scheduling/cpu.ts';
import type { DayFacts } from '../scheduling/day/facts.ts';
import { readScoreEffect, type ScoreEffect } from '../scheduling/effect.ts';

export interface ScorePluginFacts {
  readonly name: string;
  readonly weight: number;
  readonly isReaders: boolean;
}

export interface ScoredNode {
  readonly name: string;
  /** The node's score from each plugin, from 0 to 100, in the order of `Facts.plugins`. */
  readonly points: readonly number[];
  readonly total: number;
  readonly cpu: string;
  /** The percentage of the node's CPU that would stay free with the Pod, as NodeResourcesFit counts it. */
  readonly free: number;
  /** The percentage of the node's memory that would stay free with the Pod. */
  readonly freeMemory: number;
  /** Whether the node has a soft taint (PreferNoSchedule). */
  readonly isTainted: boolean;
  /** Whether the node has any taint, including a hard one that didn't keep the Pod away. */
  readonly hasAnyTaint: boolean;
}

export interface Facts {
  readonly pod: string;
  /** The reader's own plugins, and the others that gave any points. */
  readonly plugins: readonly ScorePluginFacts[];
  /** The best nodes, in the order of their names. Empty if no node was scored. */
  readonly nodes: readonly ScoredNode[];
  readonly moreNodes: number;
  readonly winner?: string;
  /** The other nodes that have the winner's total. */
  readonly tied?: readonly string[];
  /**
   * How the reader's plugins affected the result. Omitted if the code is unedited and scores all nodes
   * equally.
   */
  readonly effect?: ScoreEffect;
  /** The nodes that Filter ruled out, apart from a tainted control plane. Only set with `effect`. */
  readonly unasked?: readonly string[];
  /** Why Filter ruled them out. Without `effect`, it's only set if a webhook is the cause. */
  readonly whyUnasked?: string;
  readonly day?: DayFacts;
  /**
   * Why scheduling failed. `plugin` is the one that returned an error, and is unset if no node passed Filter.
   */
  readonly failure?: { readonly plugin?: string; readonly message: string };
}

const MAX_NODES = 4;

export function read(run: Run, pod: string, isEdited = false): Facts | undefined {
  const cycle = decidingCycleOf(run, pod);
  if (!cycle) return undefined;
  const { started, scored, selected, failed } = cycle;
  const winner = selected?.data.node;
  const objects = objectsOf<Node>(run, 'Node', (scored ?? started).id);
  const controlPlane = objects.filter(({ spec }) => spec.taints?.some(isControlPlaneTaint));
  const refusals = (cycle.filtered?.data.refused ?? []).filter(
    ({ node, plugin }) =>
      plugin !== 'TaintToleration' || !controlPlane.some(({ metadata }) => metadata.name === node),
  );
  const blame = blameWebhook(run, pod, refusals);
  if (!scored || winner === undefined) {
    const emptyFacts = {
      pod: nameOf(pod),
      plugins: [],
      nodes: [],
      moreNodes: 0,
      ...(blame && { whyUnasked: blame }),
    };
    if (winner !== undefined) return { ...emptyFacts, winner };
    const { message = '', error } = failed?.data ?? {};
    if (error?.point === 'Score' || error?.point === 'PreScore')
      return { ...emptyFacts, failure: { plugin: error.plugin, message } };
    return failed?.data.reason === 'Unschedulable' ? { ...emptyFacts, failure: { message } } : undefined;
  }
  const { totals, nodes: names } = scored.data;
  const { custom = [] } = started.data;
  const plugins = scored.data.plugins.filter(
    ({ plugin, normalized }) => custom.includes(plugin) || normalized.some((points) => points > 0),
  );
  const stored = podsBefore(run, scored.id);
  const [scoredPod, pods] = [stored.get(pod), [...stored.values()]];
  const effect = readScoreEffect(cycle);
  const unasked = refusals.map(({ node }) => node).sort();
  const whyUnasked = unasked[0] && (blame ?? `In step 13, ${describeNodeRefusals(refusals)}.`);
  const tied = names.filter((name, at) => name !== winner && totals[at] === selected?.data.score).sort();
  // The nodes that the caption names are drawn, even if others have more points.
  const named = [
    winner,
    effect && 'rival' in effect && effect.rival,
    effect?.kind === 'outweighed' && effect.favorite,
  ];
  const nodes = names
    .map((name, index) => ({ name, index, total: totals[index] ?? 0 }))
    .sort((a, b) => Number(named.includes(b.name)) - Number(named.includes(a.name)) || b.total - a.total)
    .slice(0, MAX_NODES)
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
    .map(({ name, index, total }): ScoredNode => {
      const node = objects.find(({ metadata }) => metadata.name === name);
      const podsOnNode = pods.filter((each) => each === scoredPod || each.spec.nodeName === name);
      return {
        name,
        total,
        points: plugins.map(({ normalized }) => normalized[index] ?? 0),
        cpu: node?.status.allocatable?.['cpu'] ?? '',
        free: freePercent('cpu', node, podsOnNode),
        freeMemory: freePercent('memory', node, podsOnNode),
        isTainted: node?.spec.taints?.some(({ effect }) => effect === 'PreferNoSchedule') ?? false,
        hasAnyTaint: Boolean(node?.spec.taints?.length),
      };
    });
  return {
    pod: nameOf(pod),
    plugins: plugins.map(({ plugin, weight }) => ({
      name: plugin,
      weight,
      isReaders: custom.includes(plugin),
    })),
    nodes,
    moreNodes: names.length - nodes.length,
    winner,
    tied,
    ...(effect &&
      (isEdited || effect.kind !== 'equal') && { effect, unasked, ...(whyUnasked && { whyUnasked }) }),
  };
}

/** The Pod's fields for which each built-in filter rules out a node. */
const filteredFields: Readonly<Record<string, string>> = {
  NodeResourcesFit: 'requests|limits',
  NodeAffinity: 'nodeSelector|nodeAffinity',
  InterPodAffinity: 'podAffinity|podAntiAffinity',
  PodTopologySpread: 'topologySpreadConstraints',
  NodePorts: 'hostPort',
};

/** Says that nodes were ruled out for a field that the Pod only has because a webhook added it. */
function blameWebhook(run: Run, pod: string, refusals: readonly NodeRefusal[]): string | undefined {
  for (const { data } of ofKind(podCreationEventsOf(run, pod), 'admission.mutated'))
    for (const { plugin, reasons } of data.plugin === 'MutatingAdmissionWebhook' ? refusals : []) {
      const [resource = ''] = insufficientResources(reasons);
      const pattern = new RegExp(`"(${filteredFields[plugin]})":[^}]*${resource}`);
      const [before, after] = [data.before, data.object].map((each) =>
        pattern.exec(JSON.stringify((each as Pod).spec)),
      );
      if (after && !before)
        return `Your webhook set ${after[1]}, so ${describeNodeRefusals(refusals.filter((each) => each.plugin === plugin))}.`;
    }
  return undefined;
}

function freePercent(resource: 'cpu' | 'memory', node: Node | undefined, pods: readonly Pod[]): number {
  const requested = pods.reduce((sum, pod) => sum + (scoredPodRequests(pod).get(resource) ?? 0), 0);
  const allocatable = (resource === 'cpu' ? quantityMillis : quantityValue)(
    node?.status.allocatable?.[resource] ?? 0,
  );
  return Math.max(0, Math.floor(100 - (100 * requested) / (allocatable || 1)));
}

/**
 * Whether the points show that NodeResourcesFit has another strategy, such as MostAllocated. By default, it
 * gives the average of the free CPU and the free memory, and so at least half of the free CPU.
 */
export function hasOtherRoomStrategy({ plugins, nodes }: Facts): boolean {
  const at = plugins.findIndex(({ name }) => name === 'NodeResourcesFit');
  return nodes.some(({ points, free }) => (points[at] ?? free) < free / 2 - 1);
}

export interface WinnerLead {
  readonly second: string;
  readonly points: number;
  /** How many percentage points more of the winner's CPU stay free. */
  readonly extraRoom: number;
  /** The plugin that adds the most to the lead. */
  readonly thanksTo: ScorePluginFacts | undefined;
}

/** How far the winner is ahead of the next node. */
export function leadOf({ plugins, nodes, winner }: Facts): WinnerLead | undefined {
  const first = nodes.find(({ name }) => name === winner);
  const [second] = nodes.filter((node) => node !== first).sort((a, b) => b.total - a.total);
  if (!first || !second) return undefined;
  const leads = plugins.map(
    ({ weight }, at) => weight * ((first.points[at] ?? 0) - (second.points[at] ?? 0)),
  );
  return {
    second: second.name,
    points: first.total - second.total,
    extraRoom: first.free - second.free,
    thanksTo: plugins[leads.indexOf(Math.max(...leads))],
  };
}
