/**
 * Tests opportunistic batching, which reuses one Pod's node ranking as a hint for the next identical Pod. See
 * pkg/scheduler/framework/runtime/batch.go in 1.36.4.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Node, Pod } from '../../src/api/generated/core-v1.ts';
import { deepFreeze } from '../../src/api/object.ts';
import { CycleState } from '../../src/plugin-api/scheduling/framework.ts';
import { assume, schedulePod } from '../../src/scheduler/schedule-one.ts';
import { type SchedulingBench, schedulingBench } from '../golden/adapters/scheduling-bench.ts';
import { node, pod } from './fake-api.ts';

/** Turns off the default topology spread constraints, because they prevent batching. */
const config = {
  profiles: [
    {
      pluginConfig: [{ name: 'PodTopologySpread', args: { defaultingType: 'List', defaultConstraints: [] } }],
    },
  ],
};

/** Returns a Pod with a hostPort, so that only one such Pod fits on each node. */
const exclusivePod = (name: string, spec: Partial<Pod['spec']> = {}): Pod => {
  const base = pod(name, { cpu: '100m', memory: '128Mi', spec });
  const [container] = base.spec.containers;
  if (container) container.ports = [{ containerPort: 80, hostPort: 80, protocol: 'TCP' }];
  return deepFreeze(base);
};

/** Queues a Pod and runs its cycle. `hinted` means that it found just one feasible node, as after a hint. */
async function cycle({ context, run }: SchedulingBench, next: Pod) {
  context.queue.add(next);
  const queued = context.queue.pop();
  if (!queued) throw new Error('the pod is not in the queue');
  const result = await run(() => schedulePod(context, new CycleState(), queued.pod));
  context.queue.done(next);
  if (result.outcome !== 'scheduled')
    return { queued, node: undefined, hinted: false, best: new Set<string>() };
  const totals = result.scores ? [...result.scores.totals] : [];
  const most = Math.max(...totals);
  const best = new Set(result.feasible.filter((_, index) => totals[index] === most).map(({ name }) => name));
  if (best.size === 0) best.add(result.node);
  return { queued, node: result.node, hinted: result.feasible.length === 1, best };
}

test('batching places identical Pods on the same nodes as a full search', async () => {
  const shapes = fc.array(
    fc.record({ cpu: fc.integer({ min: 1, max: 64 }), gigas: fc.integer({ min: 1, max: 64 }) }),
    {
      minLength: 2,
      maxLength: 12,
    },
  );
  let hints = 0;
  await fc.assert(
    fc.property(shapes, async (all) => {
      const nodes = all.map(({ cpu, gigas }, index): Node => {
        const base = node(`n${index}`, { cpu: String(cpu) });
        const allocatable = { ...base.status?.allocatable, memory: `${gigas}Gi` };
        return { ...base, status: { allocatable, capacity: allocatable } };
      });
      const batching = schedulingBench({ nodes, config, opportunisticBatching: true });
      const plain = schedulingBench({ nodes, config });
      for (let index = 0; index <= nodes.length; index++) {
        const got = await cycle(batching, exclusivePod(`p${index}`));
        const { queued, best } = await cycle(plain, exclusivePod(`p${index}`));
        if (got.node === undefined) {
          expect(best.size).toBe(0);
          continue;
        }
        // Any of the nodes that tie for the best total is correct.
        expect(best).toContain(got.node);
        if (got.hinted && index > 0 && index < nodes.length - 1) hints++;
        assume(batching.context, got.queued, got.node);
        assume(plain.context, queued, got.node);
      }
    }),
    { seed: 36, numRuns: 40 },
  );
  expect(hints).toBeGreaterThan(100);
});

test.each<[string, { config?: object; second?: Partial<Pod['spec']>; waits?: boolean; room?: boolean }]>([
  ['PodTopologySpread has its default constraints', { config: {} }],
  ['the second pod is different', { second: { nodeSelector: { 'kubernetes.io/os': 'linux' } } }],
  ['the ranking expires after half a second', { waits: true }],
  ['the previous node still has room', { room: true }],
])(
  'the previous Pod’s node ranking isn’t reused when %s',
  async (_name, { config: caseConfig = config, second = {}, waits, room }) => {
    const labels = { 'kubernetes.io/os': 'linux' };
    const nodes = ['a', 'b', 'c'].map((name) => node(name, { labels }));
    const bench = schedulingBench({ nodes, config: caseConfig, opportunisticBatching: true });
    const make = room ? (name: string) => deepFreeze(pod(name, { cpu: '100m' })) : exclusivePod;
    const first = await cycle(bench, make('first'));
    assume(bench.context, first.queued, first.node ?? '');
    if (waits) await bench.run(() => bench.context.sim.sleep('501ms'));
    expect((await cycle(bench, make('second', second))).hinted).toBe(false);
  },
);

test('the second identical Pod is only tried on the ranking’s next node', async () => {
  const nodes = ['a', 'b', 'c'].map((name, index) => node(name, { cpu: String(8 - index) }));
  const bench = schedulingBench({ nodes, config, opportunisticBatching: true });
  const first = await cycle(bench, exclusivePod('first'));
  assume(bench.context, first.queued, first.node ?? '');
  expect([first.node, (await cycle(bench, exclusivePod('second'))).hinted]).toEqual(['a', true]);
});

test('a cached ranking isn’t renormalized, so it can differ from a fresh one, as in Kubernetes', async () => {
  const prefers = (value: string, weight: number) => ({
    weight,
    preference: { matchExpressions: [{ key: 'disk', operator: 'In' as const, values: [value] }] },
  });
  const affinity = {
    nodeAffinity: {
      preferredDuringSchedulingIgnoredDuringExecution: [prefers('best', 100), prefers('good', 5)],
    },
  };
  const nodes = [
    node('best', { cpu: '4', labels: { disk: 'best' } }),
    node('good', { cpu: '200m', labels: { disk: 'good' } }),
    node('empty', { cpu: '64' }),
  ];
  const chosen = async (opportunisticBatching: boolean) => {
    const bench = schedulingBench({ nodes, config, opportunisticBatching });
    const first = await cycle(bench, exclusivePod('first', { affinity }));
    assume(bench.context, first.queued, first.node ?? '');
    return [first.node, (await cycle(bench, exclusivePod('second', { affinity }))).node];
  };
  expect(await chosen(true)).toEqual(['best', 'empty']);
  expect(await chosen(false)).toEqual(['best', 'good']);
});
