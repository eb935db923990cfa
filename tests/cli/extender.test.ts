// @module-tag slow
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { Cluster } from '#engine';
import { STOPPED_EXIT_CODE } from '../process-group.ts';
import { podOn, startListWatchServer } from './list-watch-server.ts';
import { sendRandomRequests } from './random-requests.ts';
import { loadRecording } from './recorded.ts';
import { type Json, objectsIn, type RunningService, readCellFile, startService } from './running-service.ts';

const [{ nodes, pods }, ...exchanges] = loadRecording('extender');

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
        score: (pod, node, state) => pod.metadata.name === 'broken' ? 101 : state.read('Counter').points * node.pods.length,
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

  test('filters with the Pods on each node, and with the result of PreFilter', async () => {
    expect(await extender.post('/filter', args('new', ['n0', 'n1199', 'other']))).toEqual({
      NodeNames: ['n0'],
      FailedNodes: { n1199: 'busy' },
      FailedAndUnresolvableNodes: { other: "node(s) weren't known to the extender" },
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

  test("isn't ready while the API server is gone", async () => {
    const status = async () => (await extender.send('/readyz')).status;
    await expect.poll(status).toBe(200);
    await cluster.close();
    await expect.poll(status).toBe(503);
  });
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

  test('prints a working scheduler configuration, and warns that it sees no Pods and rounds scores', async () => {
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
    expect(extender.printed).toMatch(/won't see any Pods.*85 and 94 both become 9/s);
    await expect.poll(() => extender.log.at(-1)).toMatchObject({ pod: 'nginx', tiedByRounding: 1 });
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
    extenders: [{ weight: 4 }],
  });
});
