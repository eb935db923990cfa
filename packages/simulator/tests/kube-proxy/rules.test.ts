/** Tests when kube-proxy syncs a node's iptables rules, what they contain, and how connections are traced. */
import { expect, test } from 'vitest';
import { Cluster } from '../../src/index.ts';

async function withPods(overrides = '{}'): Promise<Cluster> {
  const cluster = new Cluster({ nodes: 2 });
  await cluster.kubectl(`run web --image nginx --overrides '${overrides}' --override-type strategic`);
  await cluster.kubectl('run client --image busybox -- sleep 1d');
  await cluster.sleep('3s');
  return cluster;
}

async function withService(overrides?: string): Promise<Cluster> {
  const cluster = await withPods(overrides);
  await cluster.kubectl('expose pod web --port 80 --cluster-ip 10.96.0.50');
  await cluster.sleep('3s');
  return cluster;
}

async function request(cluster: Cluster, url = 'web') {
  await cluster.kubectl(`exec client -- wget -qO- -T 1 ${url}`);
  return cluster.trace.ofKind('traffic.sent').at(-1)?.data;
}

const syncsOn = ({ trace }: Cluster, node: string) =>
  trace.ofKind('proxy.synced').filter(({ data }) => data.node === node);

const iptablesSave = async (cluster: Cluster, rest: string): Promise<string> =>
  (await cluster.ssh('node-1', `iptables-save ${rest}`)).stdout;

test('kube-proxy emits no trace events until a Service is created', async () => {
  const cluster = await withPods();
  expect(await iptablesSave(cluster, '-t nat')).toContain('-j KUBE-SVC-NPX46M4PTMTKRN6Y');
  expect(cluster.trace.ofActor('kube-proxy')).toEqual([]);
});

test('a new Service’s rules lag behind its endpoints, even for the cluster’s first connection', async () => {
  const cluster = await withPods();
  await cluster.kubectl('expose pod web --port 80');
  await cluster.sleep('300ms');
  expect(await request(cluster)).toMatchObject({ service: 'default/web', outcome: 'no endpoints' });
  await cluster.sleep('1s');
  expect(await request(cluster)).toMatchObject({ endpoint: { pod: 'default/web' }, outcome: 'answered' });
  for (const node of ['node-1', 'node-2']) {
    const [first, second] = syncsOn(cluster, node);
    expect(first?.data.startedAt).toBe(first?.data.requestedAt);
    expect(second?.data.startedAt).toBe((first?.at ?? 0) + 1_000_000);
  }
});

test('kube-proxy batches rapid changes into one sync, and ignores irrelevant ones', async () => {
  const cluster = await withService();
  const before = syncsOn(cluster, 'node-1').length;
  await cluster.kubectl('annotate service web note=hello');
  await cluster.sleep('2s');
  expect(syncsOn(cluster, 'node-1')).toHaveLength(before);
  for (const name of ['a', 'b', 'c']) await cluster.kubectl(`expose pod web --port 80 --name ${name}`);
  await cluster.sleep('5s');
  expect(syncsOn(cluster, 'node-1')).toHaveLength(before + 2);
});

test('a terminating Pod gets connections only while no Pod is ready', async () => {
  const lifecycle = { preStop: { sleep: { seconds: 20 } } };
  const cluster = await withService(JSON.stringify({ spec: { containers: [{ name: 'web', lifecycle }] } }));
  await cluster.kubectl('delete pod web --wait=false');
  await cluster.sleep('3s');
  expect(await request(cluster)).toMatchObject({ endpoint: { pod: 'default/web' }, outcome: 'answered' });
  await cluster.kubectl('run other --image nginx --labels run=web');
  await cluster.sleep('4s');
  const endpoints = syncsOn(cluster, 'node-1').at(-1)?.data.rules.at(-1)?.endpoints;
  expect(endpoints?.map(({ pod }) => pod)).toEqual(['default/other']);
});

test('a disconnected node keeps its old rules until it reconnects', async () => {
  const cluster = await withService();
  const services = (node: string) => syncsOn(cluster, node).at(-1)?.data.rules.length;
  await cluster.setFaults([{ node: 'node-2' }]);
  await cluster.kubectl('delete service web');
  await cluster.sleep('3s');
  expect([services('node-1'), services('node-2')]).toEqual([1, 2]);
  await cluster.setFaults([]);
  await cluster.sleep('3s');
  expect(services('node-2')).toBe(1);
});

test('the trace records DNS lookups, ports, and each connection’s outcome', async () => {
  const cluster = await withService();
  await cluster.kubectl('expose pod web --name wrong --port 80 --target-port 81');
  await cluster.sleep('2s');
  expect(await request(cluster, 'wrong')).toMatchObject({ endpoint: { port: 81 }, outcome: 'refused' });
  const noRule = await request(cluster, 'web.default:81');
  expect(noRule).toMatchObject({ client: 'default/client', to: '10.96.0.50', outcome: 'timed out' });
  expect(noRule).not.toHaveProperty('service');
  expect(cluster.trace.ofKind('dns.answered').at(-1)?.data).toEqual({
    client: 'default/client',
    name: 'web.default',
    tried: ['web.default.default.svc.cluster.local', 'web.default.svc.cluster.local'],
    addresses: ['10.96.0.50'],
  });
  expect(await request(cluster)).toMatchObject({ outcome: 'answered' });
  await cluster.kubectl('delete pod web');
  const [opened] = cluster.trace.ofKind('port.opened');
  expect(opened?.data.since).toBeLessThan(3_000_000);
  expect(cluster.trace.ofKind('port.closed').map(({ data }) => data)).toEqual([
    { pod: 'default/web', port: 80 },
  ]);
});

test('iptables-save shows a chain for a Service, or a REJECT rule if it has no endpoints', async () => {
  const cluster = await withService();
  expect(await iptablesSave(cluster, '-t nat | grep "web cluster IP" | head -1')).toBe(
    '-A KUBE-SERVICES -d 10.96.0.50/32 -p tcp -m comment --comment "default/web cluster IP" -m tcp --dport 80 -j KUBE-SVC-LOLE4ISW44XBNF3G\n',
  );
  await cluster.kubectl('delete pod web');
  await cluster.sleep('3s');
  expect(await iptablesSave(cluster, '-t nat | grep default/web')).toBe('');
  expect(await iptablesSave(cluster, '| grep default/web')).toBe(
    '-A KUBE-SERVICES -d 10.96.0.50/32 -p tcp -m comment --comment "default/web has no endpoints" -m tcp --dport 80 -j REJECT --reject-with icmp-port-unreachable\n',
  );
  expect(await cluster.ssh('node-1', 'iptables-save -t nope')).toMatchObject({ exitCode: 1 });
  expect((await cluster.ssh('node-1', 'iptables -L')).stderr).toContain('Try iptables-save');
});

test('the prompt waits for kube-proxy to sync before it connects to a new Service', async () => {
  const cluster = await withPods();
  const typeAtPrompt = (line: string) => cluster.prompt({ kind: 'kubectl', line }, async () => 'go on');
  await typeAtPrompt('expose pod web --port 80');
  expect(await typeAtPrompt('get services')).not.toHaveProperty('earlier');
  expect(await typeAtPrompt('exec client -- wget -qO- web')).toMatchObject({
    exitCode: 0,
    earlier: [{ kind: 'sleep', line: '2s' }],
  });
  expect(await typeAtPrompt('exec client -- wget -qO- web')).not.toHaveProperty('earlier');
});
