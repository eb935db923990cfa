/**
 * Compares the engine with recordings of kube-scheduler's framework. Each case has one cluster and one
 * pending Pod, and was recorded without parallel workers. See recordings/scheduler/README.md.
 */

import { deepFreeze } from '../../../src/api/object.ts';
import { type AnyPlugin, CycleState, NodeToStatus } from '../../../src/plugin-api/scheduling/framework.ts';
import type { NodeInfo } from '../../../src/plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../../../src/plugin-api/scheduling/readonly-pod.ts';
import { Status } from '../../../src/plugin-api/scheduling/status.ts';
import { numFeasibleNodesToFind } from '../../../src/scheduler/filter.ts';
import { fitErrorMessage } from '../../../src/scheduler/framework/fit-error.ts';
import type { Framework } from '../../../src/scheduler/framework/framework-runtime.ts';
import type { ScoreTable } from '../../../src/scheduler/framework/score-table.ts';
import { schedulePod } from '../../../src/scheduler/schedule-one.ts';
import { prioritizeNodes, selectHost } from '../../../src/scheduler/score.ts';
import type { EventKind } from '../../../src/trace/events.ts';
import { type Adapter, type Comparison, type GoldenCase, NotRecorded } from '../adapter.ts';
import { listedObjects } from './listed-objects.ts';
import { describePreemption } from './preemption.ts';
import { completeInput, type RecordedInput } from './scheduler-input.ts';
import { type SchedulingBench, schedulingBench } from './scheduling-bench.ts';

type Json = Record<string, unknown>;

interface RecordedCase {
  readonly name: string;
  readonly input: RecordedInput & Json;
  readonly expect: Json;
}

export const scheduler: Adapter = {
  set: 'scheduler',
  reads(content) {
    const { cases } = content as { cases?: unknown };
    const [first] = (Array.isArray(cases) ? cases : []) as Partial<RecordedCase>[];
    return first?.input?.pod !== undefined;
  },
  *cases(content): Iterable<GoldenCase> {
    const { topic, cases } = content as { topic: string; cases: RecordedCase[] };
    for (const recorded of cases) yield { topic, name: recorded.name, compare: () => compare(recorded) };
  },
};

async function compare({ input, expect }: RecordedCase): Promise<Comparison> {
  if (Object.keys(expect ?? {}).length === 0) throw new NotRecorded();
  const actual = await run(deepFreeze(completeInput(input)), expect);
  return { expected: expect, actual, confirms: confirmedEventKinds(expect) };
}

/** Returns the kinds of trace events whose content this case verifies. */
function confirmedEventKinds(expect: Json): EventKind[] {
  const kinds: EventKind[] = [];
  if (expect.feasible !== undefined && expect.preFilterRejected === undefined) kinds.push('nodes.filtered');
  if (expect.preFilterRejected !== undefined || expect.preFilterNodes !== undefined)
    kinds.push('nodes.prefiltered');
  if (expect.chosenWithOneWorker !== undefined) kinds.push('node.selected');
  if (expect.scores !== undefined && expect.scoringBypassed === undefined) kinds.push('nodes.scored');
  if (expect.failedSchedulingMessage !== undefined) kinds.push('cycle.failed', 'nodes.postfiltered');
  return kinds;
}

async function run(input: RecordedInput & Json, expect: Json): Promise<Json> {
  const { percentageOfNodesToScore = 0, ...profile } = input.config ?? {};
  const bench = schedulingBench({
    nodes: (input.nodes ?? []) as never,
    pods: [...(input.pods ?? [])],
    objects: listedObjects(input),
    config: { percentageOfNodesToScore, profiles: [profile] },
  });
  const { context } = bench;
  const { pod } = input;
  for (const nominated of input.nominatedPods ?? [])
    context.queue.nominate(nominated, nominated.status?.nominatedNodeName ?? '');
  context.nextStartNodeIndex = input.startNodeIndex ?? 0;
  const nodes = context.cache.updateSnapshot().list;
  const order = nodes.length > 0 ? { nodeOrder: nodes.map(({ name }) => name) } : {};
  const gate = context.framework.runPreEnqueue(pod);
  if (gate) {
    return {
      ...order,
      nextStartNodeIndex: context.nextStartNodeIndex,
      numFeasibleNodesToFind: 0,
      preEnqueue: statusToJson(gate, true),
    };
  }
  const state = new CycleState();
  const result = await bench.run(() => schedulePod(context, state, pod));
  const out: Json = {
    ...order,
    feasible: [],
    nextStartNodeIndex: context.nextStartNodeIndex,
    numFeasibleNodesToFind: numFeasibleNodesToFind(percentageOfNodesToScore, nodes.length),
  };
  if (nodes.length > 0) out.preFilter = await runEachPreFilter(context.framework, pod, nodes);
  if (result.outcome === 'error') return { ...out, feasible: undefined, error: result.status.message };
  if (result.outcome === 'no-nodes') {
    return {
      ...out,
      podScheduledReason: 'Unschedulable',
      failedSchedulingMessage: 'no nodes available to schedule pods',
    };
  }
  const { diagnosis } = result;
  const { nodes: refused, absent } = diagnosis.nodeToStatus;
  if (diagnosis.preFilterMessage !== '') out.preFilterRejected = statusToJson(absent, true);
  if (absent.reasons.length > 0) out.absentNodesStatus = statusToJson(absent, true);
  if (refused.size > 0)
    out.filter = Object.fromEntries([...refused].map(([node, status]) => [node, statusToJson(status, true)]));
  if (diagnosis.unschedulablePlugins.size > 0)
    out.unschedulablePlugins = [...diagnosis.unschedulablePlugins].sort();
  const narrowed = expect.preFilterNodes !== undefined;
  if (diagnosis.preFilterMessage === '') {
    const { nodeNames } = await bench.run(() => context.framework.runPreFilter(pod, nodes, new CycleState()));
    if (nodeNames) out.preFilterNodes = [...nodeNames].sort();
    const all = await runEachFilter(context.framework, pod, nodes);
    if (Object.keys(all).length > 0 && nodes.length <= 40) out.filterAll = all;
  }
  if (result.outcome === 'unfit') {
    if (refused.size > 0) out.evaluatedNodes = refused.size;
    return { ...out, ...(await finishFailedCycle(bench, state, pod, result, expect)) };
  }
  out.evaluatedNodes = result.evaluatedNodes;
  const feasible = result.feasible.map(({ name }) => name);
  out.feasible = narrowed ? [...feasible].sort() : feasible;
  if (feasible.length === 1) out.scoringBypassed = true;
  const scores =
    result.scores ?? (await bench.run(() => prioritizeNodes(context, state, pod, result.feasible)));
  if (scores instanceof Status) return { ...out, chosenWithOneWorker: feasible[0], error: scores.message };
  Object.assign(out, scoreFields(scores));
  out.scoreSkipped = [...state.skippedScorePlugins].sort();
  if (!narrowed || (out.top as string[]).length === 1)
    out.chosenWithOneWorker = feasible[selectHost(scores.totals)];
  return out;
}

/**
 * Runs PostFilter for a Pod that fits nowhere. Returns the FailedScheduling message and preemption result.
 */
async function finishFailedCycle(
  { context, run, handle }: SchedulingBench,
  state: CycleState,
  pod: ReadonlyPod,
  { diagnosis, nodeCount }: { diagnosis: Parameters<typeof fitErrorMessage>[1]; nodeCount: number },
  expect: Json,
): Promise<Json> {
  if (pod.spec.nodeName) return {};
  const fresh = new NodeToStatus();
  fresh.absent = diagnosis.nodeToStatus.absent;
  for (const [node, status] of diagnosis.nodeToStatus.nodes) fresh.nodes.set(node, status);
  const { status } = await run(() => context.framework.runPostFilter(pod, fresh, state));
  diagnosis.postFilterMessage = status.message;
  const message = fitErrorMessage(nodeCount, diagnosis);
  return {
    podScheduledReason: 'Unschedulable',
    ...(expect.failedSchedulingMessage !== undefined && {
      failedSchedulingMessage: message.length > 1024 ? `${message.slice(0, 1020)} ...` : message,
    }),
    ...(expect.preemption !== undefined && {
      preemption: await run(() => describePreemption(pod, state, diagnosis.nodeToStatus, handle, status)),
    }),
  };
}

function scoreFields({ nodes, plugins, totals }: ScoreTable): Json {
  const scores = nodes.map((node, index) => {
    const of = plugins.map(({ plugin, weight, raw, normalized }) => {
      const score = normalized[index] ?? 0;
      return [plugin, [raw[index], score, score * weight]];
    });
    return [node, { plugins: Object.fromEntries(of), total: totals[index] }];
  });
  const topScore = Math.max(...totals);
  const top = nodes.filter((_, index) => totals[index] === topScore).sort();
  return { scores: Object.fromEntries(scores), topScore, top };
}

/** Returns the plugins that are enabled at an extension point, which can be fewer than implement it. */
const pluginsAt = (framework: Framework, point: keyof AnyPlugin): AnyPlugin[] =>
  framework.plugins
    .map(({ plugin }) => plugin)
    .filter(({ name }) => framework.pluginsAt(point).includes(name));

async function runEachPreFilter(
  framework: Framework,
  pod: ReadonlyPod,
  nodes: readonly NodeInfo[],
): Promise<Json> {
  const out: Json = {};
  for (const plugin of pluginsAt(framework, 'preFilter')) {
    const answer = await plugin.preFilter?.(pod, nodes, new CycleState());
    if (answer instanceof Status) out[plugin.name] = statusToJson(answer);
    else out[plugin.name] = { code: 'Success', ...(answer && { nodes: [...answer.nodeNames].sort() }) };
  }
  return out;
}

async function runEachFilter(
  framework: Framework,
  pod: ReadonlyPod,
  nodes: readonly NodeInfo[],
): Promise<Json> {
  const state = new CycleState();
  const filters = new Set(pluginsAt(framework, 'filter'));
  for (const plugin of pluginsAt(framework, 'preFilter')) {
    const answer = await plugin.preFilter?.(pod, nodes, state);
    if (answer instanceof Status && answer.code === 'Skip') filters.delete(plugin);
  }
  const out: Record<string, Json> = {};
  for (const node of nodes) {
    for (const plugin of filters) {
      const status = await plugin.filter?.(pod, node, state);
      if (status instanceof Status) (out[node.name] ??= {})[plugin.name] = statusToJson(status);
    }
  }
  return out;
}

const statusToJson = ({ code, reasons, plugin }: Status, withPlugin = false): Json => ({
  code,
  ...(reasons.length > 0 && { reasons }),
  ...(withPlugin && plugin !== '' && { plugin }),
});
