// @module-tag slow
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { Cluster } from '#engine';
import { STOPPED_EXIT_CODE } from '../process-group.ts';
import { podOn, startListWatchServer } from './list-watch-server.ts';
import { sendRandomRequests } from './random-requests.ts';
import { loadRecording } from './recorded.ts';
import {
  type Json,
  objectsIn,
  type RunningService,
  readCellFile,
  runOnePod,
  startService,
} from './running-service.ts';

const [{ nodes, pods }, ...exchanges] = loadRecording('extender');

const victims = (...uids: string[]): object => ({ Pods: uids.map((UID) => ({ UID })), NumPDBViolations: 1 });

test('the extender gives the recorded responses to a real scheduler, even if each binding arrives late', async () => {
  const waiting = pods.map((pod: Json) => ({ ...pod, spec: { ...pod.spec, nodeName: undefined } }));
  const { kubeconfig, podEvent, close } = await startListWatchServer({ nodes, pods: waiting });
  onTestFinished(close);
  const extender = await startService('extender two.ts', {
    'two.ts': readCellFile('handoff/two-a-node/solution.ts'),
    kubeconfig,
  });
  onTestFinished(async () => expect(await extender.stop()).toBe(STOPPED_EXIT_CODE));
  let previous: Json;
  for (const { path, request, response } of exchanges) {
    const answer = extender.post(path, request);
    await sleep(20);
    if (previous) podEvent('MODIFIED', previous);
    expect(await answer).toEqual(response);
    previous = pods.find(({ metadata }: Json) => metadata.uid === request.Pod.metadata.uid);
  }
  expect(exchanges.at(-1).response.NodeNames).toEqual([]);
});

describe('an extender that watches a cluster', () => {
  const source = `
    import { Status } from 'one-pod';
    export const Counter = {
      name: 'Counter',
      create: (args, handle) => ({
        name: 'Counter',
        preFilter(pod, nodes, state) {
          state.write('Counter', { points: Number(handle.get('namespaces', 'default').metadata.labels.points) });
          if (pod.metadata.name === 'picky') return { nodeNames: new Set(['n0']) };
        },
        async filter(pod, node) {
          if (pod.metadata.name === 'broken') throw new Error('no database');
          if (node.pods.length > 0) return Status.unschedulable('busy');
        },
        score: (pod, node, state) => /broken|overrated/.test(pod.metadata.name) ? 101 : state.read('Counter').points * node.pods.length,
      }),
    };`;
  const lists = {
    nodes: Array.from({ length: 1_200 }, (_, index) => ({ metadata: { name: `n${index}` } })),
    pods: [podOn('n1199', 'old')],
    namespaces: [{ metadata: { name: 'default', labels: { points: '14' } } }],
  };
  let cluster: Awaited<ReturnType<typeof startListWatchServer>>;
  let extender: RunningService;
  beforeAll(async () => {
    cluster = await startListWatchServer(lists);
    extender = await startService('extender counter.ts', {
      'counter.ts': source,
      kubeconfig: cluster.kubeconfig,
    });
  });
  afterAll(() => extender.stop().finally(cluster.close));
  const args = (pod: string, NodeNames = ['n0', 'n1199']) => ({
    Pod: podOn(undefined, pod),
    Nodes: null,
    NodeNames,
  });
  const scores = async () =>
    (await extender.post('/prioritize', args('new'))).map(({ Score }: Json) => Score);

  test('filters with each node’s Pods and PreFilter’s result, and calls every rejection unresolvable', async () => {
    expect(await extender.post('/filter', args('new', ['n0', 'n1199', 'other']))).toEqual({
      NodeNames: ['n0'],
      FailedAndUnresolvableNodes: { n1199: 'busy', other: "node(s) weren't known to the extender" },
    });
    expect((await extender.post('/filter', args('picky', ['n0', 'n1']))).NodeNames).toEqual(['n0']);
  });

  test("passes on a plugin's error, and logs its line", async () => {
    expect(await extender.post('/filter', args('broken'))).toEqual({
      Error: 'running "Counter" filter plugin: no database',
    });
    expect(await extender.send('/prioritize', JSON.stringify(args('broken')))).toEqual({
      status: 500,
      body: expect.stringContaining('invalid score 101'),
    });
    await expect.poll(() => JSON.stringify(extender.log)).toContain('counter.ts:12:');
  });

  test("fails `filter` if a score fails, unless there's only one node to choose from", async () => {
    expect(await extender.post('/filter', args('overrated', ['n0', 'n1']))).toEqual({
      Error: expect.stringContaining('invalid score 101'),
    });
    expect((await extender.post('/filter', args('overrated'))).NodeNames).toEqual(['n0']);
  });

  test("uses a request's nodes if the cluster doesn't have them, and only for that request", async () => {
    const Nodes = { items: ['node-1', 'n1199'].map((name) => ({ metadata: { name } })) };
    expect(await extender.post('/prioritize', { ...args('new'), Nodes })).toEqual([
      { Host: 'node-1', Score: 0 },
      { Host: 'n1199', Score: 1 },
    ]);
    expect(await extender.post('/prioritize', args('new', ['n1199', 'node-1']))).toEqual({
      Error: "The extender's cluster has no node called node-1.",
    });
  });

  test('keeps its Pod cache up to date, even after a dropped watch or 410 Gone', async () => {
    expect(await scores()).toEqual([0, 1]);
    cluster.podEvent('ADDED', podOn('n1199', 'second'));
    await expect.poll(scores).toEqual([0, 3]);
    cluster.dropWatches();
    cluster.podEvent('DELETED', podOn('n1199', 'second'));
    await expect.poll(scores).toEqual([0, 1]);
    lists.pods = [podOn('n0', 'third')];
    cluster.podEvent('ERROR', { code: 410, message: 'too old resource version' });
    await expect.poll(scores).toEqual([1, 0]);
  });

  test("isn't ready, and fails every verb, while the API server is gone", async () => {
    const status = async () => (await extender.send('/readyz')).status;
    await expect.poll(status).toBe(200);
    await cluster.close();
    await expect.poll(status).toBe(503);
    const request = { ...args('new'), NodeNameToMetaVictims: { n1199: victims('old') } };
    const error = expect.stringMatching(/The extender can't watch (nodes|pods) at /);
    for (const verb of ['/filter', '/prioritize'])
      expect(await extender.post(verb, request)).toEqual({ Error: error });
    expect(Object.keys((await extender.post('/preempt', request)).NodeNameToMetaVictims)).toEqual([error]);
  });
});

describe('preemption', () => {
  const source = `
    import { Status } from 'one-pod';
    const counter = (count) => ({ count, clone() { return counter(this.count); } });
    export const plugin = {
      name: 'Yours',
      preFilter(pod, nodes, state) {
        state.write('Yours', counter(nodes.flatMap((node) => node.pods).length));
        if (pod.metadata.name === 'picky') return { nodeNames: new Set(['pair']) };
      },
      removePod: (pod, removed, node, state) => void state.read('Yours').count--,
      filter(pod, node, state) {
        if (pod.metadata.name === 'broken') throw new Error('no database at ' + performance.now());
        if (pod.metadata.name === 'quota') return state.read('Yours').count > 2 ? Status.unschedulable('quota') : undefined;
        if (node.name === 'hdd' || node.pods.length > 0) return Status.unschedulable('no');
      },
    };`;
  const lists = {
    nodes: ['hdd', 'ssd', 'pair'].map((name) => ({ metadata: { name } })),
    pods: [podOn('hdd', 'a'), podOn('ssd', 'b'), podOn('pair', 'c'), podOn('pair', 'd')],
  };
  let cluster: Awaited<ReturnType<typeof startListWatchServer>>;
  let extender: RunningService;
  beforeAll(async () => {
    cluster = await startListWatchServer(lists);
    extender = await startService('extender a.ts', { 'a.ts': source, kubeconfig: cluster.kubeconfig });
  });
  afterAll(() => extender.stop().finally(cluster.close));
  const all = { hdd: victims('a'), ssd: victims('b'), pair: victims('c', 'd') };
  const args = (pod: string, NodeNameToMetaVictims: object) => ({
    Pod: podOn(undefined, pod),
    NodeNameToVictims: null,
    NodeNameToMetaVictims,
  });

  test.each([
    ['the filter accepts without their victims', 'urgent', all, { ssd: all.ssd, pair: all.pair }],
    [
      'keep no Pod that the filter objects to',
      'urgent',
      { pair: victims('c'), ssd: all.ssd },
      { ssd: all.ssd },
    ],
    ['the extender knows', 'urgent', { other: victims('e') }, {}],
    ['PreFilter allows', 'picky', all, { pair: all.pair }],
    ['pass once RemovePod has updated their own copy of the state', 'quota', all, { pair: all.pair }],
  ])('only evicts from nodes that %s', async (_, pod, proposed, accepted) => {
    expect(await extender.post('/preempt', args(pod, proposed))).toEqual({ NodeNameToMetaVictims: accepted });
  });

  test('accepts whole Pods as victims, and leaves them in its cache', async () => {
    const NodeNameToVictims = { ssd: { Pods: [lists.pods[1]], NumPDBViolations: 1 } };
    const Pod = podOn(undefined, 'urgent');
    expect(await extender.post('/preempt', { Pod, NodeNameToVictims, NodeNameToMetaVictims: null })).toEqual({
      NodeNameToMetaVictims: { ssd: all.ssd },
    });
    expect((await extender.post('/filter', { Pod, NodeNames: ['ssd'] })).NodeNames).toEqual([]);
  });

  test('names a filter’s error in place of a node, and repeats the same text for a moment', async () => {
    const ask = () => extender.post('/preempt', args('broken', all));
    const [first, second] = await Promise.all([ask(), ask()]);
    expect(Object.keys(first.NodeNameToMetaVictims)).toEqual([
      expect.stringMatching(/^\(none\) the extender failed: running 'Yours' filter plugin: no database/),
    ]);
    expect(second).toEqual(first);
  });

  test('survives random requests', async () => {
    const valid = args('urgent', { hdd: all.hdd });
    expect(await sendRandomRequests(extender, ['/preempt'], valid)).toEqual([200, 400, 404, 405, 415]);
  });
});

test('without a kubeconfig, a plugin that looks at Pods or other objects fails, and so does preemption', async () => {
  const reads = [
    ...['pods', 'podInfos', 'requested', 'nonZeroRequested', 'usedPorts', 'podsWithAffinity'].map(
      (field) => `node.${field}`,
    ),
    'handle.nodes()[0].pods',
    'handle.nodesWithRequiredAntiAffinity()',
    'handle.nominatedPods(node.name)',
    "handle.list('services')",
    "handle.get('namespaces', 'default')",
  ];
  const extender = await startService('extender a.ts', {
    'a.ts': `export const plugin = { name: 'Yours', filter: (pod, node, { handle }) => void eval(pod.metadata.name) };`,
  });
  onTestFinished(async () => void (await extender.stop()));
  const filter = (read: string) =>
    extender.post('/filter', { Pod: podOn(undefined, read), Nodes: { items: nodes } });
  const refusal = { Error: expect.stringContaining('Add --kubeconfig.') };
  for (const read of reads) expect(await filter(read), read).toEqual(refusal);
  expect((await filter('[node.labels, node.taints, node.allocatable]')).Nodes.items).toHaveLength(3);
  const NodeNameToVictims = { 'node-1': { Pods: [podOn('node-1', 'old')] } };
  const preemption = await extender.post('/preempt', { Pod: podOn(undefined, '0'), NodeNameToVictims });
  expect(Object.keys(preemption.NodeNameToMetaVictims)).toEqual([refusal.Error]);
});

test('`filter` repeats a Pod’s reasons for a second, but decides again on each call', async () => {
  const extender = await startService('extender a.ts', {
    'a.ts': `import { Status } from 'one-pod';
      let calls = 0;
      export const plugin = { name: 'Yours', filter: () => ++calls === 4 ? undefined : Status.unschedulable('call ' + calls) };`,
  });
  onTestFinished(async () => void (await extender.stop()));
  const reasonsFor = async (pod: string): Promise<Json> =>
    (await extender.post('/filter', { Pod: podOn(undefined, pod), Nodes: { items: nodes.slice(0, 2) } }))
      .FailedAndUnresolvableNodes;
  expect(await reasonsFor('web')).toEqual({ 'node-1': 'call 1', 'node-2': 'call 2' });
  expect(await reasonsFor('web')).toEqual({ 'node-1': 'call 1' });
  expect(await reasonsFor('other')).toEqual({ 'node-1': 'call 5', 'node-2': 'call 6' });
  await sleep(1_100);
  expect(await reasonsFor('web')).toEqual({ 'node-1': 'call 7', 'node-2': 'call 8' });
});

test('`prioritize` reuses the scores from `filter`, unless another extender has ruled out a node', async () => {
  const extender = await startService('extender a.ts', {
    'a.ts': "let calls = 0; export const plugin = { name: 'Yours', score: () => 10 * ++calls };",
  });
  onTestFinished(async () => void (await extender.stop()));
  const Pod = podOn(undefined, 'web');
  const scoresOf = async (items: Json[]): Promise<number[]> => {
    await extender.post('/filter', { Pod, Nodes: { items: nodes } });
    return (await extender.post('/prioritize', { Pod, Nodes: { items } })).map(({ Score }: Json) => Score);
  };
  expect(await scoresOf(nodes)).toEqual([1, 2, 3]);
  expect(await scoresOf(nodes.slice(1))).toEqual([7, 8]);
});

describe('an extender without a kubeconfig', () => {
  const source = `
    import { Cluster } from '#engine';
    const points = { 'node-1': 85, 'node-2': 94, 'node-3': 4 };
    const score = (pod, node) => points[node.name] ?? 0;
    new Cluster({ scheduler: { score: [{ plugin: { name: 'Points', score }, weight: 5 }, { plugin: { name: 'ImageLocality', score } }] } });`;
  let extender: RunningService;
  beforeAll(async () => {
    extender = await startService('extender points.ts --name default-scheduler', { 'points.ts': source });
  });
  afterAll(() => extender.stop());

  test('prints a working scheduler configuration, and warns that it rounds scores', async () => {
    const cluster = new Cluster({ scheduler: { config: extender.printed } });
    await cluster.kubectl('run nginx --image nginx');
    await cluster.until({ pod: 'nginx', condition: 'PodScheduled' });
    const weighted = [1, 2, 3].map(
      (number) => cluster.scores('nginx').node(`node-${number}`)?.scores.at(-1)?.weighted,
    );
    expect(weighted).toEqual([540, 540, 0]);
    expect(objectsIn(extender.printed)[0].profiles[0].plugins.multiPoint.disabled).toEqual([
      { name: 'ImageLocality' },
    ]);
    expect(extender.printed).toContain('85 and 94 both become 9');
    await expect.poll(() => extender.log.at(-1)).toMatchObject({ pod: 'nginx', tiedByRounding: 1 });
  });

  test('lets the scheduler preempt anywhere, because its plugins only score', async () => {
    const NodeNameToVictims = { 'node-1': { Pods: [podOn('node-1', 'old')], NumPDBViolations: 1 } };
    expect(await extender.post('/preempt', { Pod: podOn(undefined, 'urgent'), NodeNameToVictims })).toEqual({
      NodeNameToMetaVictims: { 'node-1': victims('old') },
    });
  });

  test('survives random requests', async () => {
    const valid = { Pod: exchanges[0].request.Pod, Nodes: { items: nodes }, NodeNames: null };
    expect(await sendRandomRequests(extender, ['/filter', '/prioritize'], valid)).toEqual([
      200, 400, 404, 405, 415,
    ]);
    expect((await extender.post('/prioritize', valid)).map(({ Score }: Json) => Score)).toEqual([9, 9, 0]);
    expect(extender.log.filter(({ msg }) => /restarting|server error/.test(msg))).toEqual([]);
  });
});

test('--config preserves the file’s weights, and moves the plugin’s weight to the extender', async () => {
  const fit = { name: 'NodeResourcesFit', weight: 9 };
  const extender = await startService('extender points.ts --config mine.yaml', {
    'points.ts': "export const Points = { name: 'Points', score: () => 1 };",
    'mine.yaml': JSON.stringify({
      apiVersion: 'kubescheduler.config.k8s.io/v1',
      kind: 'KubeSchedulerConfiguration',
      profiles: [{ plugins: { score: { enabled: [fit, { name: 'Points', weight: 4 }] } } }],
    }),
  });
  await extender.stop();
  expect(objectsIn(extender.printed)[0]).toMatchObject({
    profiles: [{ schedulerName: 'points', plugins: { score: { enabled: [fit] } } }],
    extenders: [{ weight: 4, filterVerb: 'filter', preemptVerb: 'preempt' }],
  });
  expect(extender.printed).not.toContain('percentageOfNodesToScore');
});

test('--image passes --config to the sidecar, and a filter makes the scheduler try every node', async () => {
  const fit = { name: 'NodeResourcesFit', args: { scoringStrategy: { type: 'MostAllocated' } } };
  const preemption = (args: object): object => ({ name: 'DefaultPreemption', args });
  const plugin = `import { Status } from 'one-pod';
    export const plugin = {
      name: 'Only',
      defaultArgs: { node: 'node-1' },
      create: (args) => ({ filter: (pod, node) => node.name === args.node ? undefined : Status.unresolvable('no') }),
    };`;
  const only = { name: 'Only', args: { node: 'node-3' } };
  const { stdout } = await runOnePod('extender a.ts --config mine.yaml --image mine', {
    'a.ts': plugin,
    'mine.yaml': JSON.stringify({
      apiVersion: 'kubescheduler.config.k8s.io/v1',
      kind: 'KubeSchedulerConfiguration',
      percentageOfNodesToScore: 0,
      profiles: [
        {
          percentageOfNodesToScore: 30,
          pluginConfig: [preemption({ minCandidateNodesAbsolute: 5 }), only, fit],
        },
      ],
    }),
  });
  const find = (wanted: string): Json => objectsIn(stdout).find(({ kind }) => kind === wanted);
  const { data, metadata } = find('ConfigMap');
  const [{ percentageOfNodesToScore, profiles }] = objectsIn(data['config.yaml']);
  expect(percentageOfNodesToScore).toBe(100);
  expect(profiles).toEqual([
    { schedulerName: 'a', pluginConfig: [fit, preemption({ minCandidateNodesPercentage: 100 })] },
  ]);

  const { initContainers, volumes } = find('Deployment').spec.template.spec;
  const [{ args, volumeMounts }] = initContainers;
  expect(args).toContain('--config=/config/plugins.yaml');
  expect(volumeMounts).toContainEqual({ name: 'config', mountPath: '/config', readOnly: true });
  expect(volumes).toContainEqual({ name: 'config', configMap: { name: metadata.name } });
  const sidecar = await startService('extender a.ts --config=plugins.yaml', { ...data, 'a.ts': plugin });
  onTestFinished(async () => void (await sidecar.stop()));
  const { Nodes } = await sidecar.post('/filter', { Pod: podOn(undefined, 'web'), Nodes: { items: nodes } });
  expect(Nodes.items).toMatchObject([{ metadata: { name: 'node-3' } }]);
});
