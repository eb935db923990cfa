/** Compares what the scheduler did with the Pod in an edited run and in the original (steps 13 to 15). */

import { quantityMillis } from '@one-pod/simulator/api/quantities.ts';
import type { NodeRefusal } from '@one-pod/simulator/internal/scheduler/trace-events.ts';
import { podRequests } from '@one-pod/simulator/plugin-api/scheduling/pod-requests.ts';
import type { Node } from '#engine';
import type { PodLife } from '../../questions/pod-life.ts';
import { ofKind } from '../../questions/run.ts';
import { objectsOf } from '../../questions/versions.ts';
import { describeCycleFailure, describeNodeRefusals } from '../../wording/describe-refusals.ts';
import { formatCount } from '../../wording/format-count.ts';
import { formatList } from '../../words.ts';
import { except, quoteError, type StepComparison, type StepDifference } from './difference.ts';

const BIND_STEP = 15;

const feasibleNodesOf = ({ cycle }: PodLife): readonly string[] => cycle?.filtered?.data.feasible ?? [];
const nodesOf = ({ run }: PodLife): Node[] => objectsOf<Node>(run, 'Node');

const isCustom = ({ cycle }: PodLife, plugin: string): boolean =>
  cycle?.started.data.custom?.includes(plugin) ?? false;

const customRefusalsOf = (life: PodLife): NodeRefusal[] =>
  life.cycle?.filtered?.data.refused.filter(({ plugin }) => isCustom(life, plugin)) ?? [];

export const compareFiltering: StepComparison = (edited, original) => {
  const difference = compareFeasibleNodes(edited, original);
  const before = customRefusalsOf(original).map(({ node }) => node);
  const refusals = customRefusalsOf(edited).filter(({ node }) => !before.includes(node));
  if (refusals.length === 0) return difference;
  const nodes = refusals.map(({ node }) => node);
  const summary = `Your filter rules out ${formatList(nodes)}.`;
  const outlined = refusals.map(({ node, plugin }) => `${node} ${plugin}`);
  return difference
    ? { ...difference, detail: `${summary} ${difference.detail ?? ''}`.trim(), isFromRule: true }
    : { title: `${formatNodes(nodes)} ruled out`, summary, outlined, isFromRule: true };
};

const compareFeasibleNodes: StepComparison = (edited, original) => {
  const { name, cycle } = edited;
  if (!cycle) return describeMissingCycle(edited);
  if (cycle.failed?.data.error?.point.endsWith('Filter')) return describePluginFailure(edited);
  const [feasible, before] = [feasibleNodesOf(edited), feasibleNodesOf(original)];
  // The scheduler doesn't filter at all if it has already made room for the Pod on a node.
  if (!cycle.filtered && cycle.selected) return undefined;
  const refusals = cycle.filtered?.data.refused.filter(({ node }) => before.includes(node)) ?? [];
  const outlined = refusals.map(({ node, plugin }) => `${node} ${plugin}`);
  const shortage = describeCpuShortage(edited, refusals);
  const reasons = describeReasons(edited, refusals);
  // A PreFilter plugin can rule out all nodes at once, such as for a missing volume.
  const early = ofKind(cycle.events, 'nodes.prefiltered');
  if (feasible.length === 0)
    return {
      title: 'No node fits',
      summary: `No node can run ${name}.`,
      detail: shortage ?? reasons ?? quoteError(early.at(-1)?.data.reasons[0]),
      isFailure: true,
      outlined:
        outlined.length > 0
          ? outlined
          : early.flatMap(({ data }) => before.map((node) => `${node} ${data.plugin}`)),
    };
  const [lost, gained] = [except(before, feasible), except(feasible, before)];
  // In a large cluster, the picture has one column for all nodes that pass.
  const passed = [...feasible, `${feasible.length} nodes`];
  if (nodesOf(edited).length !== nodesOf(original).length && feasible.length !== before.length)
    return {
      title: `It has ${feasible.length > before.length ? 'more' : 'fewer'} nodes to go to`,
      summary: `The scheduler finds ${formatCount(feasible.length, 'node')} that can run ${name}, instead of ${before.length}.`,
      outlined: passed,
    };
  if (lost.length > 0 && shortage)
    return { title: `${formatNodes(lost)} too small`, summary: shortage, outlined };
  if (lost.length > 0)
    return {
      title: `${formatNodes(lost)} ruled out`,
      summary: `${name} can no longer go to ${formatList(lost, 'or')}.`,
      detail: reasons,
      outlined: outlined.length > 0 ? outlined : passed,
    };
  if (gained.length === 0) return undefined;
  return {
    title: `${formatNodes(gained)} allowed, too`,
    summary: `${name} could also go to ${formatList(gained, 'or')}.`,
    outlined: gained,
  };
};

function describeReasons({ first }: PodLife, refusals: readonly NodeRefusal[]): string | undefined {
  if (refusals.length === 0) return undefined;
  if (refusals.some(({ plugin }) => plugin !== 'NodeAffinity')) return `${describeNodeRefusals(refusals)}.`;
  const labels = Object.entries(first?.spec.nodeSelector ?? {}).map((label) =>
    label.filter(Boolean).join('='),
  );
  return labels.length === 0 || first?.spec.affinity?.nodeAffinity
    ? 'It asks for a node with other labels.'
    : `It asks for a node that’s labeled ${formatList(labels)}.`;
}

/** Returns a subject and its verb: "node-2 is" or "2 nodes are". */
const formatNodes = (nodes: readonly string[]): string =>
  nodes.length === 1 ? `${nodes[0]} is` : `${nodes.length} nodes are`;

/** Says that the refused nodes have fewer CPUs than the Pod requests, if that's why they were all refused. */
function describeCpuShortage(
  { run, name, first }: PodLife,
  refusals: readonly NodeRefusal[],
): string | undefined {
  if (
    !first ||
    refusals.length === 0 ||
    !refusals.every(({ reasons }) => reasons.includes('Insufficient cpu'))
  )
    return undefined;
  const nodes = refusals.map(({ node }) => node);
  const sizes = objectsOf<Node>(run, 'Node')
    .filter(({ metadata }) => nodes.includes(metadata.name ?? ''))
    .map(({ status }) => quantityMillis(status.allocatable?.['cpu'] ?? 0));
  const [requested, largest] = [podRequests(first).milliCpu, Math.max(0, ...sizes)];
  if (requested <= largest) return undefined;
  const have = nodes.length === 1 ? 'only has' : 'each have at most';
  return `${name} requests ${formatCount(requested / 1000, 'CPU')}, and ${formatList(nodes)} ${have} ${largest / 1000}.`;
}

function describeMissingCycle(edited: PodLife): StepDifference | undefined {
  const { name, node, last, isDeleted } = edited;
  if (node)
    return {
      title: 'The scheduler is skipped',
      summary: `${name} is assigned to ${node} from the start.`,
      detail: 'Without your change, the scheduler chooses.',
      lastStep: BIND_STEP,
      outlined: ['unscheduled'],
    };
  if (!last || isDeleted) return undefined;
  const { schedulerName, schedulingGates: [gate] = [] } = last.spec;
  const otherScheduler =
    schedulerName === 'default-scheduler' ? undefined : `It asks for a scheduler named “${schedulerName}”.`;
  return {
    title: 'No scheduler takes it',
    summary: `No scheduler looks for a node for ${name}.`,
    detail: gate ? `It’s waiting for the gate ${gate.name} to be removed.` : otherScheduler,
    isFailure: true,
    outlined: ['unscheduled'],
  };
}

function describePluginFailure(edited: PodLife): StepDifference | undefined {
  const failure = edited.cycle?.failed?.data;
  return (
    failure && {
      title: 'Scheduling fails',
      summary: `The scheduler can’t place ${edited.name}, because ${describeCycleFailure(failure)}.`,
      isFailure: true,
      outlined: ['error'],
    }
  );
}

/** Returns a plugin's weighted points for a node, or undefined if the node wasn't scored. */
function pointsOf({ cycle }: PodLife, plugin: string, node: string): number | undefined {
  const { nodes = [], plugins = [] } = cycle?.scored?.data ?? {};
  const { weight = 0, normalized = [] } = plugins.find((each) => each.plugin === plugin) ?? {};
  return nodes.includes(node) ? weight * (normalized[nodes.indexOf(node)] ?? 0) : undefined;
}

/** Lists the plugins whose points have moved toward some nodes, with those nodes. The reader's come first. */
function listScoreShifts(edited: PodLife, original: PodLife): { plugin: string; favored: string[] }[] {
  const { nodes = [], plugins = [] } = edited.cycle?.scored?.data ?? {};
  return (
    plugins
      // Any request moves these plugins' points a little, and steps 13 and 21 report requests.
      .filter(({ plugin }) => !plugin.startsWith('NodeResources'))
      .flatMap(({ plugin }) => {
        const shared = nodes.filter(
          (node) => isCustom(edited, plugin) || pointsOf(original, plugin, node) !== undefined,
        );
        const gains = shared.map(
          (node) => (pointsOf(edited, plugin, node) ?? 0) - (pointsOf(original, plugin, node) ?? 0),
        );
        const most = Math.max(...gains);
        const favored = shared.filter((_, index) => gains[index] === most).sort();
        return favored.length < shared.length ? { plugin, favored } : [];
      })
      .sort((a, b) => Number(isCustom(edited, b.plugin)) - Number(isCustom(edited, a.plugin)))
  );
}

export const compareScoring: StepComparison = (edited, original) => {
  const [winner, before] = [edited, original].map(({ cycle }) => cycle?.selected?.data.node);
  if (!winner) return describePluginFailure(edited);
  const [shift] = listScoreShifts(edited, original);
  const isFromRule = shift !== undefined && isCustom(edited, shift.plugin);
  const detail =
    shift &&
    `${isFromRule ? 'Your score favors' : `The points of ${shift.plugin} shift toward`} ${formatList(shift.favored)}.`;
  if (winner === before)
    return (
      shift && {
        title: `${winner} still wins`,
        summary: `The scores change, but ${winner} still wins.`,
        detail,
        outlined: [winner, ...shift.favored],
        isFromRule,
      }
    );
  return {
    title: `${winner} is chosen`,
    summary: `The scheduler chooses ${winner} instead of ${before}.`,
    detail: feasibleNodesOf(edited).length === 1 ? 'It’s the only node left.' : detail,
    isFromRule,
    outlined: [winner],
  };
};

export const compareBinding: StepComparison = (edited, original) => {
  const { name, node, cycle, isDeleted } = edited;
  if (!cycle?.selected || node === original.node || (isDeleted && !node)) return undefined;
  if (!node)
    return {
      title: 'The choice isn’t saved',
      summary: `The scheduler chooses ${cycle.selected.data.node}, but that choice isn’t written into ${name}.`,
      detail: quoteError(cycle.failed?.data.message),
      isFailure: true,
      outlined: ['nodeName'],
    };
  return {
    title: `It’s bound to ${node}`,
    summary: `${name} goes to ${node}.`,
    detail: `Without your change, it goes to ${original.node}.`,
    outlined: ['nodeName'],
  };
};
