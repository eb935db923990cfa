/** Tests the Service fields that decide where a connection goes, and CoreDNS's records for a Service. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

/**
 * Creates three nodes with a client Pod on each. The Service `web` selects the Pods `a` on node-1 and `b` on
 * node-2.
 */
async function withService(spec: string) {
  const zone = (name: string) => ({ 'topology.kubernetes.io/zone': name });
  const cluster = new Cluster({
    nodes: [
      { name: 'node-1', labels: zone('east') },
      { name: 'node-2', labels: zone('west') },
      { name: 'node-3', labels: zone('west') },
    ],
  });
  const run = (name: string, node: number, rest: string) =>
    cluster.kubectl(`run ${name} --overrides '{"spec":{"nodeName":"node-${node}"}}' ${rest}`);
  await run('a', 1, '-l app=web --image hashicorp/http-echo -- -text=a');
  await run('b', 2, '-l app=web --image hashicorp/http-echo -- -text=b');
  for (const node of [1, 2, 3]) await run(`client-${node}`, node, '--image nicolaka/netshoot -- sleep 1d');
  const stdin = `{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ${spec}}}`;
  expect((await cluster.kubectl('create -f -', { stdin })).stderr).toBe('');
  await cluster.sleep('10s');
  const sh = async (script: string, node = 1): Promise<string> =>
    (await cluster.kubectl(`exec client-${node} -- sh -c '${script}'`)).stdout;
  /**
   * Sends 16 requests from a node, and returns the distinct results, such as `a b`. A result is the Pod that
   * answered, or curl's exit code (7 for refused, 28 for a timeout).
   */
  const answers = async (node: number, url = 'web', pause = 0): Promise<string> =>
    (await sh(`for i in $(seq 16); do curl -s -m 1 ${url} || echo $?; sleep ${pause}; done | sort -u`, node))
      .trim()
      .replace('\n', ' ');
  return { cluster, sh, answers };
}

const PORT = 'ports: [{name: http, port: 80, targetPort: 5678}]';

test('a Service port only matches its own protocol', async () => {
  const { answers } = await withService(
    'ports: [{name: u, port: 80, protocol: UDP}, {name: t, port: 80, targetPort: 5678}, {name: v, port: 5678, protocol: UDP}]',
  );
  expect([await answers(1), await answers(1, 'web:5678')]).toEqual(['a b', '28']);
});

test('session affinity keeps a client with its Pod until the timeout', async () => {
  const { cluster, answers } = await withService(
    `${PORT}, sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 2}}`,
  );
  expect(await answers(1, 'web', 1)).toMatch(/^[ab]$/);
  expect(await answers(1, 'web', 3)).toBe('a b');
  expect((await cluster.ssh('node-1', 'iptables-save')).stdout).toContain(
    '-m recent --rcheck --seconds 2 --reap',
  );
});

test.each([
  ['internalTrafficPolicy: Local', ['a', 'b', '28']],
  ['trafficDistribution: PreferSameZone', ['a', 'b', 'b']],
  ['trafficDistribution: PreferSameNode', ['a', 'b', 'b']],
  ['type: NodePort, externalTrafficPolicy: Local', ['a b', 'a b', 'a b']],
])('with %s, each node’s client reaches the expected Pods', async (field, expected) => {
  const { answers } = await withService(`${PORT}, ${field}`);
  expect([await answers(1), await answers(2), await answers(3)]).toEqual(expected);
});

test('with externalTrafficPolicy: Local, a node only sends outside clients to its own Pods', async () => {
  const { cluster, answers } = await withService(
    'type: NodePort, externalTrafficPolicy: Local, ports: [{port: 80, targetPort: 5678, nodePort: 30080}]',
  );
  const url = (node: string) => `${cluster.node(node)?.status.addresses?.[0]?.address}:30080`;
  expect(await answers(1, url('node-2'))).toBe('b');
  expect(await answers(1, url('node-3'))).toBe('28');
  expect(await answers(3, url('node-3'))).toBe('a b');
  expect((await cluster.kubectl(`true && curl -s -m 1 ${url('node-3')}`)).exitCode).toBe(28);
  expect((await cluster.ssh('node-3', 'iptables-save')).stdout).toMatch(/has no local endpoints.* -j DROP/);
});

const DOMAIN = 'default.svc.cluster.local';

test('CoreDNS serves A, SRV and PTR records for Services, and A records for Pods', async () => {
  const { cluster, sh } = await withService(`${PORT}, clusterIP: 10.96.0.50`);
  const address = cluster.pod('a')?.status.podIP ?? '';
  const dashed = address.replaceAll('.', '-');
  const dig = (args: string): Promise<string> => sh(`dig +short ${args}`);
  expect(await dig(`WEB.${DOMAIN}`)).toBe('10.96.0.50\n');
  expect(await dig(`srv _http._tcp.web.${DOMAIN}`)).toBe(`0 100 80 web.${DOMAIN}.\n`);
  expect(await dig(`${dashed}.web.${DOMAIN}`)).toBe(`${address}\n`);
  expect(await dig(`${dashed}.default.pod.cluster.local`)).toBe(`${address}\n`);
  expect(await dig('-x 10.96.0.50')).toBe(`web.${DOMAIN}.\n`);
  expect(await sh('nslookup 10.96.0.50')).toContain(`50.0.96.10.in-addr.arpa\tname = web.${DOMAIN}.`);
  expect(await sh('host -t aaaa web')).toBe(`web.${DOMAIN} has no AAAA record\n`);
  for (const name of [
    '999-1-1-1.default.pod.cluster.local',
    '1-1-1-1.nope.pod.cluster.local',
    `_no._tcp.web.${DOMAIN}`,
  ])
    expect(await sh(`dig ${name}`)).toContain('NXDOMAIN');
});

test('a headless Service has an SRV record for each endpoint', async () => {
  const { cluster, sh } = await withService(`${PORT}, clusterIP: None`);
  const dashed = cluster.pod('a')?.status.podIP?.replaceAll('.', '-');
  expect(await sh('nslookup -type=SRV web')).toContain(
    `web.${DOMAIN}\tservice = 0 50 5678 ${dashed}.web.${DOMAIN}.\n`,
  );
});

test('an ExternalName Service resolves as a DNS alias', async () => {
  const { cluster, sh, answers } = await withService(PORT);
  const aliases = { out: 'example.com', in: `web.${DOMAIN}.`, self: `self.${DOMAIN}`, number: '10.0.0.1' };
  for (const [name, target] of Object.entries(aliases))
    await cluster.create({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { type: 'ExternalName', externalName: target },
    });
  expect(await sh('host out')).toBe(
    `out.${DOMAIN} is an alias for example.com.\nexample.com has address 203.0.113.80\n`,
  );
  expect([await answers(1, 'in'), await answers(1, 'self'), await answers(1, 'number')]).toEqual([
    'a b',
    '6',
    '6',
  ]);
});
