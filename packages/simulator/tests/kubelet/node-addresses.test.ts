/**
 * Tests requests to the kubelet of a Node that lacks some addresses. The messages are those of a real API
 * server, 1.34.3, with the prefixes of kubectl 1.36.4. A real lookup error also names the DNS server.
 */
import { expect, test } from 'vitest';
import { Cluster } from '../../src/index.ts';

/** Returns a cluster with the Node toy, which has no kubelet, and a Pod on it that claims to be running. */
async function withNode(status: object): Promise<Cluster> {
  const cluster = new Cluster();
  const body = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'toy' }, status };
  await cluster.request({ method: 'POST', path: '/api/v1/nodes', body });
  await cluster.kubectl(`run web --image nginx --overrides '{"spec":{"nodeName":"toy"}}'`);
  await cluster.kubectl(`patch pod web --subresource status -p '{"status":{"phase":"Running"}}'`);
  return cluster;
}

const errorOf = async (cluster: Cluster, command: string): Promise<string | undefined> =>
  (await cluster.kubectl(command)).stderr.trim().split('\n').at(-1);

const PROXY = 'get --raw /api/v1/nodes/toy/proxy/metrics';
const PLAIN_EXEC = `get --raw '/api/v1/namespaces/default/pods/web/exec?command=ls&stdout=true'`;

test.each([
  ['[]', []],
  [
    '[{InternalDNS a.internal} {ExternalDNS a.example}]',
    [
      { type: 'InternalDNS', address: 'a.internal' },
      { type: 'ExternalDNS', address: 'a.example' },
    ],
  ],
])('nothing reaches a Node whose addresses are %s', async (known, addresses) => {
  const cluster = await withNode({ addresses });
  const message = `no preferred addresses found; known addresses: ${known}`;
  for (const command of ['logs web', PROXY, PLAIN_EXEC])
    expect(await errorOf(cluster, command), command).toBe(`Error from server: ${message}`);
  for (const command of ['exec web -- ls', 'attach web'])
    expect(await errorOf(cluster, command), command).toBe(`error: unable to upgrade connection: ${message}`);
  expect(await errorOf(cluster, 'port-forward web 8080:80')).toBe(
    `error: error upgrading connection: unable to upgrade connection: ${message}`,
  );
  expect((await cluster.kubectl('get node toy -o wide')).stdout).toMatch(/ <none> +<none> +<unknown> /);
  expect((await cluster.kubectl('describe pod web')).stdout).toMatch(/^Node: +toy\/$/m);
});

const hostname = { type: 'Hostname', address: 'toy' };

test.each([
  ['203.0.113.7:10250', { addresses: [hostname, { type: 'ExternalIP', address: '203.0.113.7' }] }],
  [
    '[fd00::5]:4957',
    {
      addresses: [{ type: 'InternalIP', address: 'fd00::5' }],
      daemonEndpoints: { kubeletEndpoint: { Port: 4957 } },
    },
  ],
])('the API server dials a Node’s preferred address and its kubelet’s port, %s', async (address, status) => {
  const cluster = await withNode(status);
  const refused = `dial tcp ${address}: connect: connection refused`;
  expect(await errorOf(cluster, 'logs web')).toBe(
    `Error from server: Get "https://${address}/containerLogs/default/web/web": ${refused}`,
  );
  expect(await errorOf(cluster, 'exec web -- ls')).toBe(
    `error: Internal error occurred: error sending request: Post "https://${address}/exec/default/web/web?command=ls&error=1&output=1": ${refused}`,
  );
  expect(await errorOf(cluster, 'port-forward web 8080:80')).toBe(
    `error: error upgrading connection: unable to upgrade connection: error dialing backend: ${refused}`,
  );
  expect(await errorOf(cluster, PROXY)).toBe(
    `Error from server (ServiceUnavailable): error trying to reach service: ${refused}`,
  );
});

test('a Node with only a host name is looked up by that name', async () => {
  const cluster = await withNode({ addresses: [hostname] });
  expect(await errorOf(cluster, 'logs web')).toBe(
    'Error from server: Get "https://toy:10250/containerLogs/default/web/web": dial tcp: lookup toy: no such host',
  );
  expect(await errorOf(cluster, PROXY)).toBe('Error from server (BadRequest): lookup toy: no such host');
});

test('the API server doesn’t proxy to a Node at a loopback address', async () => {
  const cluster = await withNode({ addresses: [{ type: 'InternalIP', address: '127.0.0.1' }] });
  expect(await errorOf(cluster, PROXY)).toBe('Error from server (BadRequest): address not allowed');
});

test('a kubelet whose Node has lost its addresses keeps its hostIP, and reports them when it restarts', async () => {
  const cluster = new Cluster();
  const addressesOfNode = async () =>
    (await cluster.kubectl('get node node-1 -o jsonpath={.status.addresses}')).stdout;
  const before = await addressesOfNode();
  await cluster.kubectl(
    `patch node node-1 --subresource status --type merge -p '{"status":{"addresses":null}}'`,
  );
  expect(await addressesOfNode()).toBe('');
  await cluster.stop('kubelet/node-1');
  await cluster.start('kubelet/node-1');
  await cluster.kubectl(`run web --image nginx --overrides '{"spec":{"nodeName":"node-1"}}'`);
  await cluster.until({ pod: 'web', phase: 'Running' });
  expect(await addressesOfNode()).toBe(before);
  expect((await cluster.kubectl('get pod web -o jsonpath={.status.hostIP}')).stdout).toBe('172.18.0.3');
  expect((await cluster.kubectl('logs web')).stderr).toBe('');
});
