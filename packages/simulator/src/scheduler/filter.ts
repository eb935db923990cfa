/**
 * Step 13, Filter: finds the nodes on which a Pod can run. A node is feasible if no plugin refuses it.
 * Source: pkg/scheduler/schedule_one.go, 1.36.4.
 */
import { objectKey } from '../api/object.ts';
import {
  addPluginStatus,
  type CycleState,
  type Diagnosis,
  newDiagnosis,
  type PreFilterResult,
} from '../plugin-api/scheduling/framework.ts';
import type { NodeInfo } from '../plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import { Status } from '../plugin-api/scheduling/status.ts';
import { filteredEvent } from './fast-path/compact-events.ts';
import type { BatchCycle } from './opportunistic-batch.ts';
import type { SearchContext } from './scheduling-context.ts';

const MIN_FEASIBLE_NODES_TO_FIND = 100;
const MIN_FEASIBLE_NODES_PERCENTAGE_TO_FIND = 5;

/** The nodes that passed the filters, and the reasons why the other nodes didn't. */
export interface Filtered {
  readonly feasible: NodeInfo[];
  readonly diagnosis: Diagnosis;
  /** The node to try first: the runner-up for the previous, identical Pod (see opportunistic-batch.ts). */
  readonly hint?: string | undefined;
  /** How many nodes were looked at. */
  readonly processed?: number;
}

type SearchResult = Filtered | { readonly error: Status };

export async function findNodesThatFitPod(
  context: SearchContext,
  state: CycleState,
  pod: ReadonlyPod,
  all: readonly NodeInfo[],
  cycle?: BatchCycle,
): Promise<SearchResult> {
  const { framework, emit } = context;
  const diagnosis = newDiagnosis();
  const key = objectKey(pod);

  // 1. PreFilter. Each plugin prepares its work, and can reject the Pod or name the only nodes worth checking.
  const traceAnswer = (plugin: string, answer: Status | PreFilterResult): void => {
    if (answer instanceof Status && answer.code === 'Skip') return;
    const [code, reasons] = answer instanceof Status ? [answer.code, answer.reasons] : ['Success', []];
    const nodes = answer instanceof Status ? undefined : [...answer.nodeNames];
    emit('nodes.prefiltered', { pod: key, plugin, code, reasons, ...(nodes && { nodes }) });
  };
  const { status, nodeNames, narrowedBy } = await framework.runPreFilter(pod, all, state, traceAnswer);
  for (const plugin of narrowedBy) diagnosis.unschedulablePlugins.add(plugin);
  if (status) {
    if (!status.rejected) return { error: status };
    diagnosis.nodeToStatus.absent = status;
    diagnosis.preFilterMessage = status.message;
    addPluginStatus(diagnosis, status);
    return { feasible: [], diagnosis };
  }

  // 2. Try one likely node first: the node where preemption made room for this Pod. Without such a node,
  // try the runner-up from an identical Pod's ranking, if the winning node has no room left.
  const hint = cycle && (await context.batch?.nodeHint(cycle, pod, state));
  const first = pod.status?.nominatedNodeName || hint;
  const likely = first ? context.cache.snapshot.get(first) : undefined;
  const tried = likely && (await findNodesThatPassFilters(context, state, pod, [likely], diagnosis));
  const [alone] = tried && 'feasible' in tried ? tried.feasible : [];
  if (alone) return { feasible: [alone], diagnosis, hint };

  // 3. Filter the other nodes. The next Pod's search starts at the node where this search stops.
  let nodes = all;
  if (nodeNames) {
    nodes = all.filter(({ name }) => nodeNames.has(name));
    diagnosis.nodeToStatus.absent = Status.unresolvable(
      `node(s) didn't satisfy plugin(s) [${[...narrowedBy].sort().join(' ')}]`,
    );
  }
  const result = await findNodesThatPassFilters(context, state, pod, nodes, diagnosis);
  if ('error' in result) return result;
  const { feasible, processed = 0 } = result;
  context.nextStartNodeIndex = (context.nextStartNodeIndex + processed) % all.length;
  const plugins = framework.pluginsAt('filter');
  const search = { pod: key, evaluated: processed, plugins, skipped: [...state.skippedFilterPlugins] };
  emit('nodes.filtered', filteredEvent(search, context.cache.snapshot, feasible, diagnosis));
  return { feasible, diagnosis, hint };
}

/** Filters nodes, starting at `context.nextStartNodeIndex`. Keeps up to `wanted` nodes that fit the Pod. */
async function findNodesThatPassFilters(
  context: SearchContext,
  state: CycleState,
  pod: ReadonlyPod,
  nodes: readonly NodeInfo[],
  diagnosis: Diagnosis,
): Promise<SearchResult> {
  const { framework, extenders } = context;
  const wanted =
    framework.has('score') || extenders
      ? numFeasibleNodesToFind(context.percentageOfNodesToScore, nodes.length)
      : 1;
  const feasible: NodeInfo[] = [];
  framework.enterFilters();
  const filter = framework.createFilter(pod, state);
  for (let offset = 0; offset < nodes.length; offset++) {
    const node = nodes[(context.nextStartNodeIndex + offset) % nodes.length];
    if (!node) continue;
    const answer = filter(node);
    const status = answer === undefined || answer instanceof Status ? answer : await answer;
    if (!status) {
      // Like kube-scheduler, search until `wanted` + 1 nodes fit, then discard the last one.
      if (feasible.length === wanted) break;
      feasible.push(node);
    } else if (status.code === 'Error') return { error: status };
    else {
      diagnosis.nodeToStatus.nodes.set(node.name, status);
      addPluginStatus(diagnosis, status);
    }
  }
  const processed = feasible.length + diagnosis.nodeToStatus.nodes.size;
  const left = extenders ? await extenders.filter(pod, feasible, diagnosis, context) : feasible;
  return left instanceof Status ? { error: left } : { feasible: left, diagnosis, processed };
}

/**
 * The search stops once this many nodes fit the Pod. By default, that's 50 percent of all nodes,
 * falling to 5 percent as the cluster grows. The minimum is 100 nodes, or every node in a smaller cluster.
 */
export function numFeasibleNodesToFind(percentageOfNodesToScore: number, nodeCount: number): number {
  if (nodeCount < MIN_FEASIBLE_NODES_TO_FIND) return nodeCount;
  const adaptive = Math.max(50 - Math.trunc(nodeCount / 125), MIN_FEASIBLE_NODES_PERCENTAGE_TO_FIND);
  const percentage = percentageOfNodesToScore === 0 ? adaptive : percentageOfNodesToScore;
  return Math.max(Math.trunc((nodeCount * percentage) / 100), MIN_FEASIBLE_NODES_TO_FIND);
}
