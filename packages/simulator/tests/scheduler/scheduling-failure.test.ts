/** Tests each way in which a binding cycle can fail. See pkg/scheduler/schedule_one.go in 1.36.4. */
import { expect, test } from 'vitest';
import { type AnyPlugin, Cluster, type Pod, Status } from '#engine';
import { RandomStream } from '../../src/sim/random.ts';
import { seconds } from '../../src/sim/time.ts';
import { scaleForSoak } from '../soak.ts';
import { type FakeApi, fakeApi, node, pod } from './fake-api.ts';

type Methods = Omit<AnyPlugin, 'name'>;

/** Schedules one Pod for 20 seconds. The fake server ignores status patches, so only timers cause retries. */
async function scheduleWith(methods: Partial<AnyPlugin>): Promise<FakeApi> {
  const api = fakeApi({ nodes: [node('n')], plugins: [{ plugin: { name: 'Gate', ...methods } }] });
  await api.run(async () => {
    await api.scheduler.start();
    api.put(pod('web'));
    await api.sim.sleep('20s');
  });
  return api;
}

const attemptSeconds = ({ trace }: FakeApi): number[] =>
  trace.ofKind('cycle.started').map(({ at }) => Math.floor(at / seconds(1)));

/** Back-offs of 1, 2, 4 and 8 seconds, each of which lasts until the next full second. */
const BACKED_OFF = [0, 2, 5, 10, 19];

test.each([
  ['preBind', 'Unschedulable', 'Unschedulable', 'no'],
  ['preBind', 'Pending', 'Unschedulable', 'no'],
  ['bind', 'UnschedulableAndUnresolvable', 'Unschedulable', 'no'],
  ['preBind', 'Error', 'SchedulerError', 'running PreBind plugin "DefaultBinder": no'],
  ['bind', 'Error', 'SchedulerError', 'running Bind plugin "DefaultBinder": no'],
] as const)(
  'if %s returns %s, the Pod is retried after each back-off',
  async (point, code, reason, message) => {
    const api = await scheduleWith({
      name: 'DefaultBinder',
      bind() {},
      [point]: () => new Status(code, ['no']),
    });
    expect(attemptSeconds(api)).toEqual(BACKED_OFF);
    expect(api.trace.ofKind('cycle.failed')[0]?.data).toMatchObject({ reason, message });
  },
);

test('if every Bind plugin skips, the Pod is retried without an Event or a condition', async () => {
  const api = await scheduleWith({ name: 'DefaultBinder', bind: () => Status.skip() });
  expect(attemptSeconds(api)).toEqual(BACKED_OFF);
  expect(api.writes).toEqual([]);
});

test('a Pod that times out in Permit isn’t retried because of the room that it freed', async () => {
  const api = await scheduleWith({ permit: () => ({ status: Status.wait(), timeout: 1 }) });
  expect(attemptSeconds(api)).toEqual([0]);
});

const largePod = (name: string, spec: Partial<Pod['spec']>): Pod => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ name, image: 'nginx', resources: { requests: { cpu: '3' } } }], ...spec },
  status: {},
});

const UNPROVISIONED = `
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: slow }
provisioner: example.com/absent
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: data }
spec: { storageClassName: slow, accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`;

test.each<[string, Methods, Partial<Pod['spec']>, string, RegExp]>([
  [
    'Permit',
    { permit: ({ spec }, node) => (!spec.priority && node === 'node-1' ? Status.wait() : undefined) },
    {},
    'waiting on permit for pod: preempted',
    /low .*Running.*node-2/,
  ],
  [
    'PreBind',
    { preBind: (_pod, _node, state) => state.handle.sleep('5s') },
    {},
    'preempted by DefaultPreemption',
    /low .*Running.*node-2/,
  ],
  [
    'VolumeBinding',
    { postBind() {} },
    { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
    'running PreBind plugin "VolumeBinding": preempted by DefaultPreemption',
    /low .*Pending/,
  ],
])('a victim that waits in %s is requeued, and not deleted', async (_where, methods, spec, message, low) => {
  const cluster = new Cluster({
    nodes: [{ name: 'node-1' }, { name: 'node-2' }],
    scheduler: { plugins: [{ plugin: { name: 'Gate', ...methods } }] },
  });
  await cluster.kubectl('apply -f claim.yaml', { files: { 'claim.yaml': UNPROVISIONED } });
  await cluster.kubectl('create priorityclass high --value 1000');
  await cluster.kubectl('cordon node-2');
  await cluster.create(largePod('low', spec));
  await cluster.sleep('2s');
  await cluster.kubectl('uncordon node-2');
  const nodeSelector = { 'kubernetes.io/hostname': 'node-1' };
  await cluster.create(largePod('urgent', { priorityClassName: 'high', nodeSelector }));
  await cluster.sleep('15s');
  const { stdout } = await cluster.kubectl('get pods -o wide');
  expect(stdout).toMatch(/urgent .*Running.*node-1/);
  expect(stdout).toMatch(low);
  const failure = cluster.trace.ofKind('cycle.failed').find(({ data }) => data.pod === 'default/low');
  expect(failure?.data).toMatchObject({ reason: 'SchedulerError', message });
  const events = (await cluster.kubectl('events --for pod/low')).stdout;
  for (const note of ['Preempted by pod', message]) expect(events).toContain(note);
});

/** The longest back-off, plus one period of the timer that ends it. */
const BACKOFF_SECONDS_MAX = 10 + 1;
/** The longest stay among the unschedulable Pods, plus one period of the timer that ends it. */
const UNSCHEDULABLE_SECONDS_MAX = 300 + 30;

const POINTS = ['reserve', 'permit', 'wait', 'preBindPreFlight', 'preBind', 'bind'] as const;
const CODES = ['Error', 'Unschedulable', 'UnschedulableAndUnresolvable', 'Pending'] as const;

test.each(Array.from({ length: scaleForSoak(40) }, (_, seed) => seed))(
  'after bindings fail at random extension points, every Pod gets a node in time (seed %i)',
  async (seed) => {
    const random = new RandomStream(seed, 'failures');
    const pick = <T>(list: readonly T[]): T => list[random.below(list.length)] as T;
    const faults = Array.from({ length: 1 + random.below(4) }, (_, index) => ({
      name: `web-${index}`,
      point: pick(POINTS),
      code: pick(CODES),
    }));
    let isBroken = true;
    const failAt =
      (where: (typeof POINTS)[number]) => (each: { metadata: { name?: string | undefined } }) => {
        const fault = faults.find(({ name, point }) => name === each.metadata.name && point === where);
        return isBroken && fault ? new Status(fault.code, ['broken']) : undefined;
      };
    let reservations = 0;
    const plugin: AnyPlugin = {
      name: 'DefaultBinder',
      reserve(each) {
        reservations++;
        return failAt('reserve')(each);
      },
      unreserve: () => void reservations--,
      permit: (each) =>
        failAt('wait')(each) ? { status: Status.wait(), timeout: 0.5 } : failAt('permit')(each),
      preBindPreFlight: failAt('preBindPreFlight'),
      preBind: failAt('preBind'),
      bind: (each, nodeName) =>
        failAt('bind')(each) ?? api.put(pod(each.metadata.name ?? '', { cpu: '1', spec: { nodeName } })),
    };
    // The node has no spare room, so a reservation that leaked would keep a Pod out.
    const api: FakeApi = fakeApi({ nodes: [node('n', { cpu: `${faults.length}` })], plugins: [{ plugin }] });
    const fixedAt = await api.run(async () => {
      await api.scheduler.start();
      for (const { name } of faults) {
        api.put(pod(name, { cpu: '1' }));
        await api.sim.sleep(`${100 + random.below(20_000)}ms`);
      }
      isBroken = false;
      return api.sim.now;
    });
    await api.run(() => api.sim.sleep('6m'));
    expect(reservations).toBe(faults.length);
    for (const { name, point, code } of faults) {
      const timesOf = (kind: 'pod.bound' | 'cycle.started'): number[] =>
        api.trace.ofKind(kind).flatMap(({ at, data }) => (data.pod === `default/${name}` ? [at] : []));
      const awaitsChange = point === 'wait' || (code !== 'Error' && ['reserve', 'permit'].includes(point));
      const limit = awaitsChange ? UNSCHEDULABLE_SECONDS_MAX : BACKOFF_SECONDS_MAX;
      expect(api.pod(name)?.spec.nodeName, `${code} in ${point}`).toBe('n');
      expect(timesOf('pod.bound')[0]).toBeLessThan(fixedAt + seconds(limit + 0.6));
      if (awaitsChange) continue;
      const attempts = timesOf('cycle.started');
      for (const [index, at] of attempts.slice(1).entries())
        expect(at - (attempts[index] ?? 0)).toBeGreaterThanOrEqual(seconds(Math.min(2 ** index, 10)));
    }
  },
);
