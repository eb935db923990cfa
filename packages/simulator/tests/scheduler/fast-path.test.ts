/**
 * Tests that the engine's optimized scheduling cycle (incremental snapshot, node sampling, caches) makes the
 * same decisions as the simple one in reference-cycle.ts, however nodes and Pods change between cycles.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Pod } from '../../src/api/generated/core-v1.ts';
import { deepCopy, deepFreeze } from '../../src/api/object.ts';
import { CycleState } from '../../src/plugin-api/scheduling/framework.ts';
import { podInfoOf } from '../../src/plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../../src/plugin-api/scheduling/readonly-pod.ts';
import { schedulePod } from '../../src/scheduler/schedule-one.ts';
import type { ScheduleResult } from '../../src/scheduler/scheduling-context.ts';
import type { EventData } from '../../src/trace/events.ts';
import type { Trace } from '../../src/trace/trace.ts';
import { type SchedulingBench, schedulingBench } from '../golden/adapters/scheduling-bench.ts';
import { scaleForSoak } from '../soak.ts';
import {
  everything,
  type NodeShape,
  nodeOf,
  objects,
  podAffinityFocus,
  type RandomCluster,
  randomCluster,
  spreading,
} from './random-cluster.ts';
import { type CycleOutcome, ReferenceScheduler } from './reference-cycle.ts';

test.each([
  ['pods of all kinds', everything, { min: 1, max: 9 }, 40, 50],
  ['pods that spread', spreading, { min: 3, max: 9 }, 40, 60],
  ['pods that are near or away from others', podAffinityFocus, { min: 3, max: 9 }, 40, 60],
  ['many nodes, of which some are sampled', everything, { min: 100, max: 240 }, 30, 8],
] as const)(
  '%s: every cycle matches the reference scheduler',
  { tags: ['slow'] },
  async (_about, focus, nodes, length, numRuns) => {
    await fc.assert(fc.property(randomCluster(nodes, length, focus), expectSameDecisions), {
      seed: 36,
      numRuns: scaleForSoak(numRuns),
    });
  },
);

/** Applies the same changes to the engine's scheduler and the reference, and compares each cycle. */
async function expectSameDecisions({
  nodes,
  templates,
  happenings,
  percentageOfNodesToScore,
  startNodeIndex,
}: RandomCluster): Promise<void> {
  const bench = schedulingBench({ nodes, objects, config: { percentageOfNodesToScore } });
  const reference = new ReferenceScheduler(percentageOfNodesToScore, objects);
  for (const node of nodes) reference.setNode(node);
  bench.context.nextStartNodeIndex = startNodeIndex;
  reference.nextStartNodeIndex = startNodeIndex;
  const { cache, queue } = bench.context;
  let pods = 0;
  const podFromTemplate = (index: number, status: object = {}): ReadonlyPod => {
    const pod = deepCopy<Pod>(templates[index % templates.length] as Pod);
    const name = `p${pods++}`;
    Object.assign(pod.metadata, { name, uid: name });
    return deepFreeze({ ...pod, status } as Pod);
  };
  const someOf = (all: Map<string, ReadonlyPod>, which: number): ReadonlyPod | undefined =>
    [...all.values()][which % Math.max(1, all.size)];
  for (const happening of happenings) {
    switch (happening.what) {
      case 'node set': {
        const node = nodeOf(happening.index % (nodes.length + 2), happening.shape);
        cache.updateNode(node);
        reference.setNode(node);
        break;
      }
      case 'node removed': {
        const node = nodes[happening.index % nodes.length];
        if (!node) break;
        cache.removeNode(node.metadata.name ?? '');
        reference.removeNode(node);
        break;
      }
      case 'pod nominated': {
        const nominatedNodeName = `n${happening.index % nodes.length}`;
        const pod = podFromTemplate(happening.template, { nominatedNodeName });
        queue.nominate(pod, nominatedNodeName);
        reference.nominated.set(pod.metadata.uid ?? '', pod);
        break;
      }
      case 'nomination ended': {
        const pod = someOf(reference.nominated, happening.which);
        if (!pod) break;
        queue.nominate(pod, '');
        reference.nominated.delete(pod.metadata.uid ?? '');
        break;
      }
      case 'pod deleted': {
        const pod = someOf(reference.bound, happening.which);
        if (!pod) break;
        cache.removePod(pod);
        reference.bound.delete(pod.metadata.uid ?? '');
        break;
      }
      case 'pod terminating': {
        const before = someOf(reference.bound, happening.which);
        if (!before) break;
        const draft = deepCopy<Pod>(before);
        draft.metadata.deletionTimestamp = '2026-01-05T09:00:00Z';
        const pod = deepFreeze(draft);
        cache.addPod(pod);
        reference.bound.set(pod.metadata.uid ?? '', pod);
        break;
      }
      case 'pod scheduled': {
        const { nominatedTo, template } = happening;
        const pod = podFromTemplate(
          template,
          nominatedTo === undefined ? {} : { nominatedNodeName: `n${nominatedTo}` },
        );
        const outcome = await engineOutcome(bench, pod);
        expect(outcome).toEqual(await reference.schedule(pod));
        if (!outcome.node) break;
        const draft = deepCopy<Pod>(pod);
        draft.spec.nodeName = outcome.node;
        const bound = deepFreeze(draft);
        cache.assume(podInfoOf(bound), outcome.node);
        reference.bound.set(bound.metadata.uid ?? '', bound);
      }
    }
  }
}

async function engineOutcome(
  { context, trace, run }: SchedulingBench,
  pod: ReadonlyPod,
): Promise<CycleOutcome> {
  const from = trace.length;
  const result = await run(() => schedulePod(context, new CycleState(), pod));
  const { nextStartNodeIndex } = context;
  if (result.outcome === 'error') throw new Error(result.status.message);
  if (result.outcome === 'no-nodes')
    return { feasible: [], refused: {}, absent: ['UnschedulableAndUnresolvable'], nextStartNodeIndex };
  const { absent, nodes } = result.diagnosis.nodeToStatus;
  const outcome: CycleOutcome = {
    feasible: result.outcome === 'scheduled' ? result.feasible.map(({ name }) => name) : [],
    refused: Object.fromEntries(
      [...nodes].map(([node, { plugin, code, reasons }]) => [node, [plugin, code, ...reasons]]),
    ),
    absent: [absent.code, ...absent.reasons],
    nextStartNodeIndex,
    ...(result.outcome === 'scheduled' && { node: result.node, ...scoresOf(result) }),
  };
  expectTraced(trace, from, outcome);
  return outcome;
}

function scoresOf(result: ScheduleResult): Pick<CycleOutcome, 'scores' | 'totals'> {
  if (result.outcome !== 'scheduled' || !result.scores) return {};
  const { plugins, totals } = result.scores;
  const scores = plugins.map(({ plugin, weight, raw, normalized }) => ({ plugin, weight, raw, normalized }));
  return { scores, totals: [...totals] };
}

/** Checks that the trace matches a cycle's outcome, even after the cloning that `postMessage` does. */
function expectTraced(trace: Trace, from: number, outcome: CycleOutcome): void {
  for (const { kind, data } of structuredClone(trace.events.slice(from))) {
    if (kind === 'nodes.filtered') {
      const { feasible, refused } = data as EventData['nodes.filtered'];
      expect(feasible).toEqual(outcome.feasible);
      expect(refused.map(({ node }) => node)).toEqual(Object.keys(outcome.refused));
    }
    if (kind === 'nodes.scored') {
      expect(data).toEqual({
        pod: (data as EventData['nodes.scored']).pod,
        nodes: outcome.feasible,
        plugins: outcome.scores,
        totals: outcome.totals,
      });
    }
  }
}

test('a reader’s plugin that replaces a built-in one is called for every node in every cycle', async () => {
  const asked: string[] = [];
  const count = (point: string, pod: ReadonlyPod, node: string): void => {
    asked.push(`${point} ${pod.metadata.name} ${node}`);
  };
  const { context, run } = schedulingBench({
    nodes: [0, 1].map((index) => nodeOf(index, plainNode)),
    plugins: [
      {
        plugin: {
          name: 'TaintToleration',
          filter: (pod, node) => count('Filter', pod, node.name),
          score(pod, node) {
            count('Score', pod, node.name);
            return pod.metadata.name === 'b' && node.name === 'n1' ? 100 : 0;
          },
        },
      },
    ],
  });
  const choices: unknown[] = [];
  for (const name of ['a', 'b']) {
    const pod = deepFreeze<Pod>({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'default', uid: name },
      spec: { containers: [{ name: 'main' }] },
      status: {},
    });
    const result = await run(() => schedulePod(context, new CycleState(), pod));
    choices.push(result.outcome === 'scheduled' && result.node);
  }
  expect(choices).toEqual(['n0', 'n1']);
  expect(asked).toEqual(
    ['a', 'b'].flatMap((pod) =>
      ['Filter', 'Score'].flatMap((point) => ['n0', 'n1'].map((node) => `${point} ${pod} ${node}`)),
    ),
  );
});

test('topology spreading ignores a domain that no longer has any nodes', async () => {
  const node = (index: number, disk: 'ssd' | 'hdd') => nodeOf(index, { ...plainNode, disk });
  const spread: ReadonlyPod = podWithApp('spread', {
    topologySpreadConstraints: [
      {
        topologyKey: 'disk',
        maxSkew: 1,
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: { matchLabels: { app: 'a' } },
      },
    ],
  });
  const { context, run } = schedulingBench({
    nodes: [node(0, 'ssd'), node(1, 'hdd')],
    pods: [podWithApp('running', { nodeName: 'n0' })],
  });
  const feasible = async (): Promise<string[]> => {
    const result = await run(() => schedulePod(context, new CycleState(), spread));
    return result.outcome === 'scheduled' ? result.feasible.map(({ name }) => name) : [];
  };
  expect(await feasible()).toEqual(['n1']);
  context.cache.updateNode(node(1, 'ssd'));
  expect(await feasible()).toEqual(['n0', 'n1']);
});

test('calling runRemovePod on one cycle’s state doesn’t affect the next cycle', async () => {
  const near = { topologyKey: 'topology.kubernetes.io/zone', labelSelector: { matchLabels: { app: 'a' } } };
  const { context, handle, run } = schedulingBench({
    nodes: [nodeOf(0, plainNode)],
    pods: [podWithApp('running', { nodeName: 'n0' })],
  });
  const lonely = podWithApp('lonely', {
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [near] } },
  });
  const outcomes: string[] = [];
  for (let cycle = 0; cycle < 2; cycle++) {
    const state = new CycleState();
    outcomes.push((await run(() => schedulePod(context, state, lonely))).outcome);
    const [node] = handle.nodes();
    const [running] = node?.podInfos ?? [];
    if (node && running) await run(async () => handle.runRemovePod(lonely, running, node, state));
  }
  expect(outcomes).toEqual(['unfit', 'unfit']);
});

const podWithApp = (name: string, spec: Partial<Pod['spec']>): Pod =>
  deepFreeze<Pod>({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default', uid: name, labels: { app: 'a' } },
    spec: { containers: [{ name: 'main' }], ...spec },
    status: {},
  });

const plainNode: NodeShape = {
  zone: 'z1',
  disk: undefined,
  hostname: true,
  taints: undefined,
  unschedulable: undefined,
  cpu: '4',
  memory: '8Gi',
  pods: '10',
  gpu: undefined,
  images: [],
};
