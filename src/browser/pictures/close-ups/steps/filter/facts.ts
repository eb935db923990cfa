/** Reads the scheduler's Filter plugins from a trace, in order, and which one ruled out each node. */

import type { Node, Pod } from '#engine';
import { groupBy } from '../../../../../explain/group-by.ts';
import { isCreation, nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { decidingCycleOf, type SchedulingCycle } from '../../../../../explain/questions/scheduling.ts';
import { objectsOf, writesOf } from '../../../../../explain/questions/versions.ts';
import { cpuRequestOf, podsBefore, sumCpuRequestsBefore } from '../scheduling/cpu.ts';
import type { DayFacts } from '../scheduling/day/facts.ts';
import { countSeenByReader, ruledOutByReader } from '../scheduling/effect.ts';
import { lacksNode } from '../scheduling/missing-node.ts';
import { labelKeysOf, type NodeTraits, pluginsWithTraits, traitsOf } from './traits.ts';

export interface FilterPluginFacts {
  readonly name: string;
  /** Whether the plugin was skipped, because it had nothing to check for this Pod. */
  readonly isSkipped: boolean;
  readonly isReaders: boolean;
}

interface FilterOutcome {
  /** The outcome of filtering the node. It's `none` if the search ended before the node had a result. */
  readonly result: 'passes' | 'out' | 'none';
  readonly stoppedBy?: string;
  readonly reasons: readonly string[];
}

export interface RejectionReason {
  readonly text: string;
  /** How many nodes in the column were rejected for this reason. */
  readonly count: number;
}

/** One column of the picture: a single node or, in a large cluster, all nodes with the same outcome. */
export interface FilterLane extends Omit<FilterOutcome, 'reasons'> {
  readonly name: string;
  readonly count: number;
  readonly reasons: readonly RejectionReason[];
  /** The node properties, such as taints and labels, that are the same for all nodes in the column. */
  readonly traits: Partial<NodeTraits>;
}

export interface UnscheduledFacts {
  /** The node that the Pod was created with, if any. */
  readonly nodeName: string | undefined;
  readonly isNodeMissing: boolean;
}

export interface Facts {
  readonly pod: string;
  /** The labels in the Pod's nodeSelector, such as `disk=ssd`, without prefixes such as `kubernetes.io/`. */
  readonly selects: string;
  readonly requestMillis: number;
  /** The plugins to draw: the best-known ones, the reader's, and any other that rejected a node. */
  readonly plugins: readonly FilterPluginFacts[];
  readonly lanes: readonly FilterLane[];
  /** The nodes that the reader's plugin ruled out. Undefined if there are none and the plugin is unedited. */
  readonly ruledOut?: readonly string[];
  /** How many nodes the reader's filter was called for. Only set with `ruledOut`. */
  readonly seen?: number;
  readonly day?: DayFacts;
  /** The ID of the trace event with the filter results, which identifies one of the scheduler's attempts. */
  readonly event?: number;
  /** The plugin whose error ended the scheduling cycle. */
  readonly failure?: { readonly plugin: string; readonly error: string };
  /** Set if the scheduler never looked at the Pod. */
  readonly unscheduled?: UnscheduledFacts;
}

const MAX_LANES = 6;
const MAX_PLUGINS = 5;

export function read(run: Run, key: string, isEdited = false): Facts | undefined {
  const cycle = decidingCycleOf(run, key);
  if (!cycle) return readUnscheduled(run, key);
  const { events, started, filtered } = cycle;
  const pod = podsBefore(run, started.id).get(key);
  const lanes = pod ? readLanes(run, pod, started.id, createOutcomeLookup(cycle)) : [];
  if (!pod || lanes.length === 0) return undefined;

  const error = cycle.failed?.data.error;
  const inPreFilter = error?.point === 'PreFilter';
  const failed = inPreFilter || error?.point === 'Filter' ? error : undefined;
  const { custom = [] } = started.data;
  const stoppers = failed ? [failed.plugin] : lanes.flatMap(({ stoppedBy }) => stoppedBy ?? []);
  const { plugins = pluginsWithTraits, skipped = [] } = filtered?.data ?? {};
  // PreFilter plugins come before the Filter plugins, and extenders after them.
  const early = ofKind(events, 'nodes.prefiltered').map(({ data }) => data.plugin);
  const all = new Set([...early, ...(inPreFilter ? stoppers : []), ...plugins, ...stoppers]);
  const ruledOut = ruledOutByReader(cycle);
  const stopsNone = isEdited && custom.some((name) => plugins.includes(name) && !stoppers.includes(name));
  return {
    ...readPodNeeds(key, pod),
    plugins: selectPluginsToDraw([...all], stoppers, custom).map((name) => ({
      name,
      isSkipped: skipped.includes(name),
      isReaders: custom.includes(name),
    })),
    lanes,
    ...((stopsNone || ruledOut.length > 0) && { ruledOut, seen: countSeenByReader(cycle) }),
    ...(filtered && { event: filtered.id }),
    ...(failed && { failure: { plugin: failed.plugin, error: failed.message } }),
  };
}

/** Returns a blank checklist for a stored Pod that the scheduler never looked at. */
function readUnscheduled(run: Run, key: string): Facts | undefined {
  const write = writesOf(run, key).findLast(isCreation);
  if (!write) return undefined;
  const pod = write.data.value as Pod;
  const { nodeName } = pod.spec;
  return {
    ...readPodNeeds(key, pod),
    plugins: pluginsWithTraits.map((name) => ({ name, isSkipped: false, isReaders: false })),
    lanes: readLanes(run, pod, write.id, () => ({ result: 'none', reasons: [] })),
    unscheduled: { nodeName, isNodeMissing: nodeName !== undefined && lacksNode(run, nodeName, write.id) },
  };
}

const readPodNeeds = (key: string, pod: Pod): Pick<Facts, 'pod' | 'selects' | 'requestMillis'> => ({
  pod: nameOf(key),
  selects: Object.entries(pod.spec.nodeSelector ?? {})
    .map(([key, value]) => `${key.split('/').at(-1)}${value && `=${value}`}`)
    .join(', '),
  requestMillis: cpuRequestOf(pod),
});

/** Builds the picture's columns from the nodes as they were at the event with the ID `eventId`. */
function readLanes(
  run: Run,
  pod: Pod,
  eventId: number,
  outcomeOf: (node: string) => FilterOutcome,
): FilterLane[] {
  const nodes = objectsOf<Node>(run, 'Node', eventId);
  const [labelKeys, requested] = [labelKeysOf(pod, nodes), sumCpuRequestsBefore(run, eventId)];
  const nodeResults = nodes
    .map((node) => {
      const { name = '' } = node.metadata;
      return { name, ...outcomeOf(name), traits: traitsOf(node, labelKeys, requested.get(name) ?? 0) };
    })
    .sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  const groups = groupBy(nodeResults, ({ name, result, stoppedBy }) =>
    nodeResults.length > MAX_LANES ? `${result} ${stoppedBy}` : name,
  );
  return groups.map(buildLane);
}

/**
 * Picks the plugins to draw: all that rejected a node, then the reader's and the best-known ones, up to
 * `MAX_PLUGINS`.
 */
function selectPluginsToDraw(
  all: string[],
  stoppers: readonly string[],
  custom: readonly string[],
): string[] {
  const ranked = [...new Set([...stoppers, ...custom, ...pluginsWithTraits.toReversed()])];
  const drawn = ranked.filter((name) => all.includes(name)).slice(0, MAX_PLUGINS);
  return all.filter((name) => drawn.includes(name) || stoppers.includes(name));
}

function createOutcomeLookup({ events, ...cycle }: SchedulingCycle): (node: string) => FilterOutcome {
  const filtered = cycle.filtered?.data;
  const refused = new Map(filtered?.refused.map((refusal) => [refusal.node, refusal]));
  // A node that preemption nominated is tried first. If it passes, no other node is filtered.
  const feasible = new Set(
    filtered?.feasible ?? ofKind(events, 'node.selected').map(({ data }) => data.node),
  );
  const early = ofKind(events, 'nodes.prefiltered').map(({ data }) => data);
  return (node) => {
    if (feasible.has(node)) return { result: 'passes', reasons: [] };
    const refusal =
      refused.get(node) ??
      early.find(({ code, nodes }) => (nodes ? !nodes.includes(node) : code.startsWith('Unschedulable')));
    if (!refusal) return { result: 'none', reasons: [] };
    const { plugin, reasons } = refusal;
    const unlisted = `node(s) didn't satisfy plugin(s) [${plugin}]`;
    return { result: 'out', stoppedBy: plugin, reasons: reasons.length > 0 ? reasons : [unlisted] };
  };
}

function buildLane(nodes: Group<FilterOutcome & { name: string; traits: NodeTraits }>): FilterLane {
  const [first] = nodes;
  const reasons = groupBy(
    nodes.flatMap((node) => node.reasons),
    (reason) => reason,
  );
  const isShared = ([key, trait]: [string, unknown]): boolean =>
    nodes.every(({ traits }) => traits[key as keyof NodeTraits] === trait);
  return {
    ...first,
    name: nodes.length === 1 ? first.name : `${nodes.length} nodes`,
    count: nodes.length,
    reasons: reasons.map((same) => ({ text: same[0], count: same.length })),
    traits: Object.fromEntries(Object.entries(first.traits).filter(isShared)),
  };
}

type Group<Item> = [Item, ...Item[]];

export const countNodes = ({ lanes }: Facts, result?: FilterLane['result']): number =>
  lanes.reduce((sum, lane) => sum + (!result || lane.result === result ? lane.count : 0), 0);

/** How many of the drawn plugins the lane's nodes got past. */
export function depthOf({ result, stoppedBy }: FilterLane, { plugins }: Facts): number {
  if (result === 'passes') return plugins.length;
  return result === 'out' ? plugins.findIndex(({ name }) => name === stoppedBy) : 0;
}
