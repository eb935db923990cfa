/** Tests scheduler extenders, which run as local HTTP servers. */
import type { ServerResponse } from 'node:http';
import { expect, test } from 'vitest';
import { Cluster, host } from '#engine';
import type { Extender } from '../../src/scheduler/configuration/scheduler-configuration.ts';
import { type ReceivedRequest, withServer } from '../local-server.ts';

const nodes = ['a', 'b', 'c'].map((name) => ({ name, cpu: '2' }));

const clusterWith = (...extenders: Extender[]): Cluster =>
  new Cluster({ nodes, scheduler: { config: { extenders } } });

const scoring = (urlPrefix: string, more: Partial<Extender> = {}): Extender => ({
  urlPrefix,
  prioritizeVerb: 'prioritize',
  weight: 1,
  nodeCacheCapable: true,
  ...more,
});

async function schedule(cluster: Cluster, command = 'run nginx --image nginx') {
  await cluster.kubectl(command);
  await cluster.sleep('1s');
  return cluster.scores('nginx');
}

const favor =
  (name: string, score = 10) =>
  ({ body }: ReceivedRequest) =>
    body.NodeNames.map((Host: string) => ({ Host, Score: Host === name ? score : 0 }));

test('an extender’s score is multiplied by 10 and its weight, and added to the plugins’ total', async () => {
  await withServer(favor('b', 3), async (url, asked) => {
    const before = await schedule(new Cluster({ nodes }));
    const decision = await schedule(clusterWith(scoring(`${url}/`, { weight: 4 })));
    expect(decision?.winner).toBe('b');
    expect(decision?.node('b')?.total).toBe((before?.node('b')?.total ?? 0) + 3 * 10 * 4);
    expect(decision?.node('a')?.total).toBe(before?.node('a')?.total);
    expect(decision?.node('b')?.scores.at(-1)).toEqual({
      plugin: `${url}/`,
      weight: 4,
      raw: 3,
      normalized: 30,
      weighted: 120,
    });
    expect(asked).toHaveLength(1);
    const [{ path, body }] = asked as [ReceivedRequest];
    expect(path).toBe('/prioritize');
    expect(Object.keys(body)).toEqual(['Pod', 'Nodes', 'NodeNames']);
    expect(body).toMatchObject({ Pod: { metadata: { name: 'nginx' } }, Nodes: null });
    expect([...body.NodeNames].sort()).toEqual(['a', 'b', 'c']);
  });
});

test('without nodeCacheCapable, an extender receives whole Node objects', async () => {
  const answer = ({ body }: ReceivedRequest) =>
    // Lowercase keys must work, because Go's JSON decoder ignores case.
    body.Nodes.items.map(({ metadata }: { metadata: { name: string } }) => ({
      host: metadata.name,
      score: metadata.name === 'c' ? 10 : 0,
    }));
  await withServer(answer, async (url, asked) => {
    const decision = await schedule(clusterWith(scoring(url, { nodeCacheCapable: false })));
    expect(decision?.winner).toBe('c');
    expect(asked[0]?.body).toMatchObject({
      NodeNames: null,
      Nodes: { items: nodes.map(() => ({ status: { capacity: { cpu: '2' } } })) },
    });
  });
});

test('with an extender, ties are broken at random, but repeatably for a seed', async () => {
  await withServer(favor('none'), async (url) => {
    const winners = async (seed: number): Promise<string[]> => {
      const cluster = new Cluster({ seed, nodes, scheduler: { config: { extenders: [scoring(url)] } } });
      const all: string[] = [];
      for (let round = 0; round < 12; round++) {
        all.push((await schedule(cluster))?.winner ?? '');
        await cluster.kubectl('delete pod nginx --now');
      }
      return all;
    };
    const first = await winners(1);
    expect(new Set(first).size).toBeGreaterThan(1);
    expect(await winners(1)).toEqual(first);
  });
});

test('an extender can filter out nodes, and the decision shows its reasons', async () => {
  const answer = ({ body: { NodeNames } }: ReceivedRequest) => ({
    NodeNames: [],
    FailedNodes: Object.fromEntries(NodeNames.map((name: string) => [name, 'node(s) had no license'])),
  });
  await withServer(answer, async (url) => {
    const cluster = clusterWith({ urlPrefix: url, filterVerb: 'filter', nodeCacheCapable: true });
    const decision = await schedule(cluster);
    expect(decision?.winner).toBeUndefined();
    expect(decision?.why).toContain('3 node(s) had no license');
    expect(decision?.node('a')?.refusal).toMatchObject({ plugin: url, code: 'Unschedulable' });
    // Any cluster event requeues a Pod that an extender rejected.
    const tries = () => cluster.trace.ofKind('cycle.started').length;
    const before = tries();
    await cluster.kubectl('label node a license=yes');
    await cluster.sleep('20s');
    expect(tries()).toBeGreaterThan(before);
  });
});

const broken = (_asked: ReceivedRequest, response: ServerResponse) => void response.writeHead(500).end('{}');

test.each([false, true])(
  'a failed filterVerb blocks the Pod unless the extender is ignorable (%s)',
  async (ignorable) => {
    await withServer(broken, async (url) => {
      const cluster = clusterWith({ urlPrefix: url, filterVerb: 'filter', ignorable });
      const decision = await schedule(cluster);
      expect(decision?.winner !== undefined).toBe(ignorable);
      if (!ignorable)
        expect(decision?.why).toBe(`failed filter with extender at URL ${url}/filter, code 500`);
    });
  },
);

test.each([
  ['an error', broken, 'code 500'],
  ['a score that is no whole number', favor('b', 2.5), 'each score has to be a whole number'],
  ['no list', () => ({}), 'has to answer with a list'],
  ['a score in quotes', () => [{ Host: 'b', Score: '10' }], 'HostPriority.Score of type int64'],
  ['no Host', () => [{ name: 'b', score: 10 }], 'ignores a score without a Host'],
])('an extender’s scores are ignored after %s, and the error is reported', async (_what, answer, message) => {
  const { readerError } = host;
  const errors: unknown[] = [];
  host.readerError = (_name, error) => errors.push(error);
  try {
    await withServer(answer, async (url) => {
      const decision = await schedule(clusterWith(scoring(url)));
      expect(decision?.winner).toBe('a');
      expect(decision?.plugins).not.toContain(url);
    });
    expect(String(errors[0])).toContain(message);
  } finally {
    host.readerError = readerError;
  }
});

/** Answers with this text, which needn't be JSON. */
const answerWith = (text: string) => (_asked: ReceivedRequest, response: ServerResponse) =>
  void response.end(text);

const cannotUnmarshal = (what: string, where: string, type: string): string =>
  `json: cannot unmarshal ${what} into Go ${where ? `struct field ${where}` : 'value'} of type ${type}`;

// The messages are those of a real kube-scheduler.
test.each([
  ['filterVerb', '["c"]', cannotUnmarshal('array', '', 'v1.ExtenderFilterResult')],
  [
    'filterVerb',
    '{"nodenames":"c"}',
    cannotUnmarshal('string', 'ExtenderFilterResult.NodeNames', '[]string'),
  ],
  ['filterVerb', '{"Nodes":["c"]}', cannotUnmarshal('array', 'ExtenderFilterResult.Nodes', 'v1.NodeList')],
  ['filterVerb', '{"Nodes":{"items":["c"]}}', cannotUnmarshal('string', 'NodeList.Nodes.items', 'v1.Node')],
  [
    'filterVerb',
    '{"FailedNodes":[]}',
    cannotUnmarshal('array', 'ExtenderFilterResult.FailedNodes', 'v1.FailedNodesMap'),
  ],
  ['filterVerb', '{"Error":', 'unexpected EOF'],
  ['bindVerb', '', 'EOF'],
  ['bindVerb', 'ok', "invalid character 'o' looking for beginning of value"],
  ['bindVerb', '[]', cannotUnmarshal('array', '', 'v1.ExtenderBindingResult')],
  ['bindVerb', '{"Error":false}', cannotUnmarshal('bool', 'ExtenderBindingResult.Error', 'string')],
])('a %s that answers with `%s` causes a SchedulerError', async (verb, text, message) => {
  await withServer(answerWith(text), async (urlPrefix) => {
    const cluster = clusterWith({ urlPrefix, [verb]: 'verb', nodeCacheCapable: true });
    await schedule(cluster);
    expect(cluster.pod('nginx')?.status?.conditions).toMatchObject([{ reason: 'SchedulerError', message }]);
  });
});

test.each([
  ['{"NodeNames":["c"],"Error":null} and more', 'c'],
  ['{"nodes":{"Items":[{"Metadata":{"Name":"c"}}]}}', 'c'],
  ['{"NodeNames":[],"Nodes":{"items":[{"metadata":{"name":"c"}}]}}', 'Unschedulable'],
  ['null', 'Unschedulable'],
])('a filterVerb that answers with `%s` is understood', async (text, outcome) => {
  await withServer(answerWith(text), async (urlPrefix) => {
    const cluster = clusterWith({ urlPrefix, filterVerb: 'filter', nodeCacheCapable: true });
    await schedule(cluster);
    const { spec, status } = cluster.pod('nginx') ?? {};
    expect(spec?.nodeName ?? status?.conditions?.[0]?.reason).toBe(outcome);
  });
});

test('the scheduler waits httpTimeout for an extender that doesn’t answer', async () => {
  const late = (): undefined => undefined;
  await withServer(late, async (url) => {
    const cluster = clusterWith({
      urlPrefix: url,
      filterVerb: 'filter',
      httpTimeout: '300ms',
      ignorable: true,
    });
    await schedule(cluster);
    const [called, answered] = (['extender.called', 'extender.answered'] as const).map(
      (kind) => cluster.trace.ofKind(kind)[0]?.at ?? 0,
    ) as [number, number];
    expect(answered - called).toBe(301_000);
  });
});

test('an extender with managedResources is only called for Pods that request them', async () => {
  await withServer(favor('b'), async (url, asked) => {
    const managedResources = [{ name: 'example.com/gpu', ignoredByScheduler: true }];
    const cluster = clusterWith(scoring(url, { managedResources }));
    await schedule(cluster);
    expect(asked).toHaveLength(0);
    const limits = { 'example.com/gpu': '1' };
    const containers = [{ name: 'c', image: 'nginx', resources: { limits } }];
    await cluster.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'gpu' },
      spec: { containers },
    } as never);
    await cluster.sleep('1s');
    // No node has a GPU, but `ignoredByScheduler` leaves that check to the extender.
    expect(cluster.scores('gpu')?.winner).toBe('b');
    expect(asked).toHaveLength(1);
  });
});

test('cluster.whatIf calls the extender with the changed nodes', async () => {
  await withServer(favor('b'), async (url) => {
    const cluster = clusterWith(scoring(url));
    await schedule(cluster);
    const decision = await cluster.whatIf('nginx', { node: 'b', unschedulable: true });
    expect([decision.before?.winner, decision.winner]).toEqual(['b', expect.stringMatching(/[ac]/)]);
  });
});

test('an extender with a bindVerb binds the Pod instead of DefaultBinder', async () => {
  let cluster: Cluster;
  const bind = async ({ body }: ReceivedRequest) => {
    const binding = { metadata: { name: body.PodName }, target: { kind: 'Node', name: 'c' } };
    const path = `/api/v1/namespaces/default/pods/${body.PodName}/binding`;
    await cluster.request({ method: 'POST', path, body: { apiVersion: 'v1', kind: 'Binding', ...binding } });
    return {};
  };
  await withServer(bind, async (urlPrefix, asked) => {
    cluster = clusterWith({ urlPrefix, bindVerb: 'bind' });
    const { winner } = await schedule(cluster);
    const { metadata, spec } = cluster.pod('nginx') ?? {};
    expect(asked.map(({ body }) => body)).toEqual([
      { PodName: 'nginx', PodNamespace: 'default', PodUID: metadata?.uid, Node: winner },
    ]);
    expect(winner).not.toBe('c');
    expect(spec?.nodeName).toBe('c');
  });
});

test('a failed bindVerb keeps the Pod waiting, unless the extender is ignorable', async () => {
  await withServer(
    () => ({ Error: 'no license left' }),
    async (urlPrefix) => {
      const podWith = async (ignorable: boolean) => {
        const cluster = clusterWith({ urlPrefix, bindVerb: 'bind', ignorable });
        await schedule(cluster);
        return cluster.pod('nginx');
      };
      expect((await podWith(false))?.status?.conditions).toMatchObject([
        { reason: 'SchedulerError', message: 'no license left' },
      ]);
      expect((await podWith(true))?.spec.nodeName).toMatch(/^[abc]$/);
    },
  );
});

/** Fills every node, creates a high-priority Pod, and returns its node and scheduling message. */
async function preemptWith(extender: Extender) {
  const cluster = clusterWith({ preemptVerb: 'preempt', nodeCacheCapable: true, ...extender });
  const containers = [{ name: 'app', image: 'nginx', resources: { requests: { cpu: '2' } } }];
  const create = (name: string, spec: object) =>
    cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers, ...spec } });
  for (const { name } of nodes) await create(name, { nodeName: name });
  await create('urgent', { priorityClassName: 'system-cluster-critical' });
  await cluster.sleep('10s');
  const { spec, status } = cluster.pod('urgent') ?? {};
  return { node: spec?.nodeName, message: status?.conditions?.[0]?.message };
}

test.each(['a', 'b'])('a preemptVerb can limit preemption to node %s', async (node) => {
  const only = ({ body }: ReceivedRequest) => ({
    NodeNameToMetaVictims: { [node]: body.NodeNameToMetaVictims[node] },
  });
  await withServer(only, async (urlPrefix, asked) => {
    expect((await preemptWith({ urlPrefix })).node).toBe(node);
    expect(asked[0]?.body).toMatchObject({
      NodeNameToVictims: null,
      NodeNameToMetaVictims: { c: { Pods: [{ UID: expect.any(String) }], NumPDBViolations: 0 } },
    });
  });
});

test.each([
  [{}, 'preemption: no candidate node for preemption'],
  [{ a: { Pods: [] } }, 'expected at least one victim pod on node "a"'],
  [{ a: { Pods: [{ UID: 'x' }] } }, 'claims to preempt pod (UID: &{x}) on node: a'],
  [
    [],
    cannotUnmarshal('array', 'ExtenderPreemptionResult.NodeNameToMetaVictims', 'map[string]*v1.MetaVictims'),
  ],
  [{ a: { Pods: ['x'] } }, cannotUnmarshal('string', 'MetaVictims.NodeNameToMetaVictims.Pods', 'v1.MetaPod')],
])('nothing is preempted if a preemptVerb answers with %j', async (NodeNameToMetaVictims, message) => {
  await withServer(
    () => ({ NodeNameToMetaVictims }),
    async (urlPrefix) => {
      expect(await preemptWith({ urlPrefix })).toEqual({ message: expect.stringContaining(message) });
    },
  );
});

test('an extender scores every Pod, even where identical Pods could share one ranking', async () => {
  await withServer(favor('b'), async (url, asked) => {
    const profiles = [{ pluginConfig: [{ name: 'PodTopologySpread', args: { defaultingType: 'List' } }] }];
    const cluster = new Cluster({ nodes, scheduler: { config: { profiles, extenders: [scoring(url)] } } });
    const containers = [{ name: 'app', image: 'nginx', resources: { requests: { cpu: '2' } } }];
    for (const name of ['one', 'two'])
      await cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec: { containers } });
    await cluster.sleep('1s');
    expect(asked.map(({ body }) => body.Pod.metadata.name)).toEqual(['one', 'two']);
  });
});
