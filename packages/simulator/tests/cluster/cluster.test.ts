/** Tests the Cluster class as a whole: determinism, the trace's invariants, options and waiting. */
import * as fc from 'fast-check';
import { afterAll, describe, expect, test, vi } from 'vitest';
import {
  Cluster,
  type ClusterOptions,
  type MutatingHook,
  type NodeOptions,
  Status,
  steps,
  type Taint,
  type TraceEvent,
} from '#engine';
import { Simulation } from '../../src/sim/simulation.ts';
import { scaleForSoak } from '../soak.ts';

async function runNginx(options: ClusterOptions = {}): Promise<Cluster> {
  const cluster = new Cluster(options);
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  await cluster.sleep('1s');
  return cluster;
}

type Act = (cluster: Cluster, pod: string) => Promise<unknown>;

const acts: readonly Act[] = [
  (cluster, pod) => cluster.kubectl(`run ${pod} --image nginx`),
  (cluster, pod) => cluster.kubectl(`run ${pod} --image busybox --restart Never -- sh -c 'sleep 1; exit 1'`),
  (cluster, pod) => cluster.kubectl(`run ${pod} --image busybox -- sh -c 'exit 1'`),
  (cluster, pod) => cluster.kubectl(`run ${pod} --image nginx:no-such-tag`),
  (cluster, pod) => cluster.kubectl(`delete pod ${pod}`),
  (cluster, pod) => cluster.kubectl(`delete pod ${pod} --force --grace-period=0`),
  (cluster) => cluster.kubectl('get pods -o wide'),
  (cluster) => cluster.sleep('700ms'),
  (cluster) => cluster.sleep('11s'),
];

/** Generates random programs, each a list of actions with the name of the Pod to act on. */
const programs = fc.array(fc.tuple(fc.constantFrom(...acts), fc.constantFrom('a', 'b', 'c')), {
  minLength: 1,
  maxLength: 8,
});

async function runProgram(
  program: readonly (readonly [Act, string])[],
  options: ClusterOptions,
): Promise<Cluster> {
  const cluster = new Cluster(options);
  for (const [act, pod] of program) await act(cluster, pod);
  await cluster.sleep('3s');
  return cluster;
}

const runs = { numRuns: scaleForSoak(12) };

const traces = new Map<string, Cluster['trace']>();
afterAll(() => traces.clear());

/** Runs a program and caches its trace, because every property test gets the same random programs. */
async function traceOf(program: readonly (readonly [Act, string])[], seed: number) {
  const key = `${seed} ${program.map(([act, pod]) => acts.indexOf(act) + pod)}`;
  const trace = traces.get(key) ?? (await runProgram(program, { seed })).trace;
  traces.set(key, trace);
  return trace;
}

describe('determinism', () => {
  test('the same seed and program give the same trace, byte for byte; another seed gives another', async () => {
    const [first, again, other] = await Promise.all([runNginx(), runNginx(), runNginx({ seed: 2 })]);
    expect(String(again.trace)).toBe(String(first.trace));
    expect(String(other.trace)).not.toBe(String(first.trace));
  });

  test('a random program gives the same trace on a second run', async () => {
    await fc.assert(
      fc.property(programs, fc.nat({ max: 1_000 }), async (program, seed) => {
        const [first, again] = [await traceOf(program, seed), await runProgram(program, { seed })];
        expect(String(again.trace)).toBe(String(first));
      }),
      runs,
    );
  });
});

describe('the trace of any program', () => {
  const check = (name: string, holds: (events: readonly TraceEvent[]) => void): void =>
    test(name, async () => {
      await fc.assert(
        fc.property(programs, fc.nat({ max: 1_000 }), async (program, seed) =>
          holds((await traceOf(program, seed)).events),
        ),
        runs,
      );
    });

  check('has consecutive event IDs, and timestamps that never decrease', (events) => {
    events.forEach(({ id, at }, index) => {
      expect(id).toBe(index + 1);
      expect(at).toBeGreaterThanOrEqual(events[index - 1]?.at ?? 0);
    });
  });

  check('has each event’s cause before that event', (events) => {
    for (const { id, cause } of events) if (cause !== undefined) expect(cause).toBeLessThan(id);
    expect(events.filter(({ cause }) => cause !== undefined && cause < 1)).toEqual([]);
  });

  check('has etcd revisions that only grow', (events) => {
    let last = 0;
    for (const { kind, data } of events) {
      if (kind !== 'etcd.put' && kind !== 'etcd.deleted') continue;
      expect(data.revision).toBeGreaterThan(last);
      last = data.revision;
    }
  });

  check('never moves a bound Pod', (events) => {
    const nodes = new Map<string, string>();
    for (const event of events) {
      if (event.kind !== 'etcd.put' || !event.data.key.startsWith('/registry/pods/')) continue;
      const { metadata, spec } = event.data.value as {
        metadata: { uid: string };
        spec: { nodeName?: string };
      };
      const node = nodes.get(metadata.uid);
      if (node !== undefined) expect(spec.nodeName).toBe(node);
      if (spec.nodeName !== undefined) nodes.set(metadata.uid, spec.nodeName);
    }
  });

  check('has no second response to any request', (events) => {
    const ends = new Map<number, number>();
    for (const { kind, data } of events)
      if (kind === 'response.sent') ends.set(data.request, (ends.get(data.request) ?? 0) + 1);
    expect([...ends.values()].filter((count) => count !== 1)).toEqual([]);
  });
});

describe('kubectl run nginx on a new cluster', () => {
  test('needs no part of the engine that loads on demand', async () => {
    const load = vi.spyOn(Simulation.prototype, 'load');
    try {
      await runNginx();
      expect(load.mock.calls.map(([importModule]) => String(importModule))).toEqual([]);
    } finally {
      load.mockRestore();
    }
  });

  test('has events for all 23 steps', async () => {
    const { trace } = await runNginx();
    expect(steps.filter(({ number }) => trace.ofStep(number).length === 0)).toEqual([]);
  });

  test('has a chain of causes from the running container back to the command', async () => {
    const { trace } = await runNginx();
    const running = trace
      .ofKind('container.state')
      .find(({ data }) => data.container === 'nginx' && data.state === 'running');
    expect(trace.causes(running?.id ?? 0)[0]?.kind).toBe('command.started');
  });

  test('marks events as recorded or modelled', async () => {
    const { trace } = await runNginx();
    const basis = (kind: TraceEvent['kind']): Set<string> =>
      new Set(trace.events.filter((event) => event.kind === kind).map((event) => event.basis));
    for (const kind of ['etcd.put', 'cri.called', 'cni.called', 'runc.syscall', 'nodes.scored'] as const)
      expect([kind, basis(kind)]).toEqual([kind, new Set(['recorded'])]);
    expect(basis('layer.unpacked')).toEqual(new Set(['modelled']));
  });
});

describe('options', () => {
  const namesOf = async (cluster: Cluster): Promise<string[]> =>
    (await cluster.kubectl('get nodes -o name')).stdout.trim().split('\n');

  test('the default is a control-plane node and three workers', async () => {
    expect(await namesOf(new Cluster())).toEqual([
      'node/control-plane',
      'node/node-1',
      'node/node-2',
      'node/node-3',
    ]);
  });

  test('nodes: 5 creates node-1 to node-5, and a tainted control-plane', async () => {
    const cluster = new Cluster({ nodes: 5 });
    expect(await namesOf(cluster)).toEqual([
      'node/control-plane',
      ...[1, 2, 3, 4, 5].map((number) => `node/node-${number}`),
    ]);
    expect(cluster.node('control-plane')?.spec.taints?.[0]?.effect).toBe('NoSchedule');
  });

  test('a list of nodes is used as it is, without a control-plane', async () => {
    const cluster = await runNginx({
      nodes: [
        { name: 'small', cpu: '1' },
        { name: 'large', cpu: '8' },
      ],
    });
    expect(await namesOf(cluster)).toEqual(['node/large', 'node/small']);
    expect(cluster.pod('nginx')?.spec.nodeName).toBe('large');
  });

  test('a preloaded image attracts the Pod to its node, which doesn’t contact the registry', async () => {
    const image = 'docker.io/library/node:22';
    const cluster = new Cluster({ nodes: 3, images: { 'node-3': [image] } });
    await cluster.kubectl(`run server --image ${image} --command -- node server.js`);
    await cluster.until({ pod: 'server', phase: 'Running' });
    expect(cluster.pod('server')?.spec.nodeName).toBe('node-3');
    const requests = cluster.trace
      .ofKind('registry.requested')
      .filter(({ data }) => data.uri.includes('/node/'));
    expect(requests.map(({ data }) => data.method)).toEqual([]);
  });

  test.each<[string, ClusterOptions, string]>([
    ['half a node', { nodes: 1.5 }, "A cluster can't have 1.5 nodes. Use a whole number, such as 3."],
    ['a node twice', { nodes: [{ name: 'a' }, { name: 'a' }] }, 'There are two nodes called a.'],
    ['an invalid node name', { nodes: [{ name: 'Node 1' }] }, 'A node can\'t be called "Node 1".'],
    [
      'an invalid CPU quantity',
      { nodes: [{ name: 'a', cpu: 'much' }] },
      'a: cpu can\'t be "much". Use a quantity',
    ],
    [
      'a misspelled option',
      { nodes: [{ name: 'a', cpus: '2' } as NodeOptions] },
      'a has an unknown option, cpus.',
    ],
    [
      'a taint written as a string',
      { nodes: [{ name: 'a', taints: ['a=b:NoSchedule' as unknown as Taint] }] },
      'a: "a=b:NoSchedule" isn\'t a taint. Write { key',
    ],
    [
      'images for an unknown node',
      { nodes: 1, images: { 'node-9': ['nginx'] } },
      'The option images names node-9, but the nodes are',
    ],
    [
      'labels for an unknown node',
      { nodeLabels: { 'node-9': { disk: 'ssd' } } },
      'The option nodeLabels names node-9, but',
    ],
  ])('an invalid option gets a helpful error: %s', (_name, options, message) => {
    expect(() => new Cluster(options)).toThrow(message);
  });
});

const RefusesAll = { name: 'RefusesAll', filter: () => Status.unschedulable('no node is good enough') };

describe('a wait that fails', () => {
  test('until reports why the Pod is Pending, with the chain of causes', async () => {
    const cluster = new Cluster({ scheduler: { plugins: [{ plugin: RefusesAll }] } });
    await cluster.kubectl('run nginx --image nginx');
    const failure = await cluster.until({ pod: 'nginx', phase: 'Running' }).catch((error) => error);
    expect(failure).toMatchObject({
      name: 'DeadlineError',
      readerCode: 'RefusesAll',
      message: expect.stringMatching(
        /^nginx is still Pending: 0\/4 nodes are available: .*no node is good enough/,
      ),
    });
    expect(failure.chain.at(-1)?.kind).toBe('cycle.failed');
    expect(cluster.now).toBeGreaterThanOrEqual(120_000_000);
  });

  test('the deadline comes from the call, then the cluster, and defaults to two minutes', async () => {
    const waited = async (options: ClusterOptions, call?: { deadline: '1s' }): Promise<number> => {
      const cluster = new Cluster({ nodes: 0, ...options });
      await cluster.kubectl('run nginx --image nginx');
      const from = cluster.now;
      await cluster.until({ pod: 'nginx', phase: 'Running' }, call).catch(() => {});
      return (cluster.now - from) / 1_000_000;
    };
    expect(await waited({}, { deadline: '1s' })).toBe(1);
    expect(await waited({ deadline: '30s' })).toBe(30);
    expect(await waited({})).toBe(120);
  });

  test('kubectl wait adds the reason after its timeout error', async () => {
    const cluster = new Cluster({ nodes: 0 });
    await cluster.kubectl('run nginx --image nginx');
    const { stderr, exitCode } = await cluster.kubectl('wait --for=condition=Ready pod/nginx --timeout=5s');
    expect(exitCode).toBe(1);
    expect(stderr).toMatch(
      /^error: timed out waiting for the condition on pods\/nginx\nnginx is still Pending: 0\/1 nodes are available/,
    );
  });

  test('until explains a missing Pod, and a failed image pull', async () => {
    const cluster = new Cluster();
    const wait = (pod: string) =>
      cluster.until({ pod, phase: 'Running' }, { deadline: '20s' }).catch((error) => error.message);
    expect(await wait('nobody')).toBe("There's still no Pod nobody after 20s");
    await cluster.kubectl('run nginx --image nginx:no-such-tag');
    expect(await wait('nginx')).toMatch(
      /^nginx is still Pending: container nginx is waiting: (ErrImagePull|ImagePullBackOff): /,
    );
  });

  test.each([
    [{ pod: '', phase: 'Running' }, 'until needs the name of a Pod.'],
    [{ pod: 'nginx' }, 'What should until wait for?'],
    [{ pod: 'nginx', phase: 'running' }, "A Pod can't be running. Its phase is"],
  ])('until(%o) is rejected with a helpful error', async (state, message) => {
    await expect(new Cluster().until(state as never)).rejects.toThrow(message);
  });
});

describe('the Cluster API', () => {
  test('two concurrent commands overlap, and start and finish in call order', async () => {
    const cluster = new Cluster();
    const results = await Promise.all(['b', 'a'].map((pod) => cluster.kubectl(`run ${pod} --image nginx`)));
    expect(results.map(({ stdout }) => stdout)).toEqual(['pod/b created\n', 'pod/a created\n']);
    const order = cluster.trace
      .ofKind('command.started', 'command.finished')
      .map(({ kind, data }) => `${kind} ${data.line}`);
    expect(order).toEqual([
      'command.started kubectl run b --image nginx',
      'command.started kubectl run a --image nginx',
      'command.finished kubectl run b --image nginx',
      'command.finished kubectl run a --image nginx',
    ]);
  });

  test('outstanding() lists a call that wasn’t awaited, with its stack', async () => {
    const cluster = new Cluster();
    const forgotten = cluster.kubectl('run nginx --image nginx');
    expect(cluster.outstanding()).toEqual([
      {
        call: "cluster.kubectl('run nginx --image nginx')",
        stack: expect.stringContaining('cluster.test.ts'),
      },
    ]);
    await forgotten;
    expect(cluster.outstanding()).toEqual([]);
  });

  test('until can wait for a Pod’s deletion', async () => {
    const cluster = await runNginx();
    await cluster.kubectl('delete pod nginx --wait=false');
    await cluster.until({ pod: 'nginx', deleted: true });
    expect(cluster.pod('nginx')).toBeUndefined();
  });

  test('request() calls the API server as the administrator', async () => {
    const cluster = new Cluster();
    const pod = {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'raw' },
      spec: { containers: [{ name: 'c', image: 'nginx' }] },
    };
    const path = '/api/v1/namespaces/default/pods';
    expect(await cluster.request({ method: 'POST', path, body: pod })).toMatchObject({ status: 201 });
    expect(await cluster.request({ method: 'POST', path, body: pod })).toMatchObject({
      status: 409,
      body: { reason: 'AlreadyExists' },
    });
  });
});

describe('asynchronous hooks and plugins', () => {
  const hook = (review: MutatingHook['review']): MutatingHook => ({
    name: 'slow.example.com',
    rules: [{ operations: ['CREATE'], resources: ['pods'] }],
    review,
  });

  test.each<[string, () => Promise<never>]>([
    ['a timer', () => new Promise((resolve) => setTimeout(resolve, 1_000))],
    ['a promise that never settles', () => new Promise(() => {})],
  ])('a hook that awaits %s fails the write, with an error that names the hook', async (_name, review) => {
    const cluster = new Cluster({ admission: { mutating: [hook(review)] } });
    const { stderr, exitCode } = await cluster.kubectl('run nginx --image nginx');
    expect(exitCode).toBe(1);
    expect(stderr).toContain('slow.example.com');
    expect(cluster.pod('nginx')).toBeUndefined();
  });

  test('a hook can await cluster.sleep, which advances simulated time', async () => {
    const cluster: Cluster = new Cluster({
      admission: {
        mutating: [
          hook(async () => {
            await cluster.sleep('2s');
            return { allowed: true };
          }),
        ],
      },
    });
    const { exitCode } = await cluster.kubectl('run nginx --image nginx');
    expect(exitCode).toBe(0);
    expect(cluster.now).toBeGreaterThan(2_000_000);
  });

  test('cluster.until fails with the name of a Filter plugin that never returns', async () => {
    const plugin = { name: 'Sleepy', filter: () => new Promise<never>(() => {}) };
    const cluster = new Cluster({ scheduler: { plugins: [{ plugin }] } });
    await cluster.kubectl('run nginx --image nginx');
    const failure = await cluster
      .until({ pod: 'nginx', phase: 'Running' }, { deadline: '10s' })
      .catch((error) => error);
    expect(failure.readerCode).toBe('Sleepy');
  });
});

test('create rejects a default service account that the controller has already created', async () => {
  const cluster = new Cluster();
  await cluster.create({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team' } });
  await cluster.sleep('1s');
  await expect(
    cluster.create({
      apiVersion: 'v1',
      kind: 'ServiceAccount',
      metadata: { name: 'default', namespace: 'team' },
    }),
  ).rejects.toThrow('serviceaccounts "default" already exists');
  expect((await cluster.kubectl('run web --image nginx -n team')).stdout).toBe('pod/web created\n');
});
