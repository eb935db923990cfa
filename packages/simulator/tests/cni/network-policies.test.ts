/** Tests which connections NetworkPolicies allow, both with `isAllowed` alone and in a whole cluster. */
import { expect, test } from 'vitest';
import type { Namespace, Pod } from '../../src/api/generated/core-v1.ts';
import type { NetworkPolicySpec } from '../../src/api/generated/networking-v1.ts';
import { isAllowed } from '../../src/cni/network-policies.ts';
import { Cluster } from '../../src/index.ts';

const pod = (name: string, podIP: string, namespace = 'default'): Pod =>
  ({
    metadata: { name, namespace, labels: { app: name } },
    spec: { containers: [{ name, ports: [{ name: 'http', containerPort: 80 }] }] },
    status: { phase: 'Running', podIP },
  }) as unknown as Pod;

const namespaces = new Map(
  ['default', 'shop'].map((name) => [
    name,
    { metadata: { name, labels: { team: name } } } as unknown as Namespace,
  ]),
);
const pods = [pod('web', '10.244.1.2'), pod('api', '10.244.1.3'), pod('api', '10.244.2.2', 'shop')];

const api = { podSelector: { matchLabels: { app: 'api' } } };
const shop = { namespaceSelector: { matchLabels: { team: 'shop' } } };
const ingress = (...rules: NonNullable<NetworkPolicySpec['ingress']>): Partial<NetworkPolicySpec> => ({
  policyTypes: ['Ingress'],
  ingress: rules,
});

/**
 * In the expected string, `+` is allowed and `-` is denied. The first three signs are for connections to
 * `web`, from `default/api`, `shop/api` and another node. The last is for `web` to `default/api`.
 */
test.each<[string, Partial<NetworkPolicySpec>, string]>([
  ['Ingress without rules denies all incoming traffic', { policyTypes: ['Ingress'] }, '--- +'],
  ['Egress without rules denies all outgoing traffic', { policyTypes: ['Egress'] }, '+++ -'],
  ['an empty rule allows everything', ingress({}), '+++ +'],
  ['a podSelector only matches in the policy’s namespace', ingress({ from: [api] }), '+-- +'],
  ['a namespaceSelector allows that namespace’s Pods', ingress({ from: [shop] }), '-+- +'],
  ['both selectors of one peer must match', ingress({ from: [{ ...api, ...shop }] }), '-+- +'],
  ['either of two peers may match', ingress({ from: [api, shop] }), '++- +'],
  [
    'an ipBlock allows its CIDR, apart from the exceptions',
    ingress({ from: [{ ipBlock: { cidr: '10.244.0.0/16', except: ['10.244.2.0/24'] } }] }),
    '+-- +',
  ],
  ['a port can be allowed by number', ingress({ ports: [{ port: 80 }] }), '+++ +'],
  ['a port can be allowed by name', ingress({ ports: [{ port: 'http' }] }), '+++ +'],
  ['a port outside the range is denied', ingress({ ports: [{ port: 8000, endPort: 9000 }] }), '--- +'],
  ['a UDP rule doesn’t allow TCP', ingress({ ports: [{ protocol: 'UDP', port: 80 }] }), '--- +'],
  [
    'a policy for other Pods has no effect',
    { podSelector: { matchLabels: { app: 'db' } }, policyTypes: ['Ingress'] },
    '+++ +',
  ],
])('%s', (_, spec, expected) => {
  const policy = {
    apiVersion: 'networking.k8s.io/v1' as const,
    kind: 'NetworkPolicy' as const,
    metadata: { name: 'policy', namespace: 'default' },
    spec: { podSelector: { matchLabels: { app: 'web' } }, ...spec },
  };
  const tables = { policies: new Map([['default/policy', policy]]), pods, namespaces };
  const sign = (from: string, to: string): string => (isAllowed(tables, { from, to, port: 80 }) ? '+' : '-');
  const toWeb = ['10.244.1.3', '10.244.2.2', '172.18.0.3'].map((from) => sign(from, '10.244.1.2'));
  expect(`${toWeb.join('')} ${sign('10.244.1.2', '10.244.1.3')}`).toBe(expected);
});

test('a NetworkPolicy applies to Pods that are already running, until it is deleted', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run web --image nginx --port 80 --expose');
  await cluster.kubectl('run friend --image busybox -- sleep 10000');
  await cluster.kubectl('run stranger --image busybox -- sleep 10000');
  for (const name of ['web', 'friend', 'stranger']) await cluster.until({ pod: name, phase: 'Running' });
  await cluster.sleep('5s');
  const sh = async (name: string, script: string): Promise<string> => {
    const { stdout, stderr } = await cluster.kubectl(`exec ${name} -- sh -c '${script}'`);
    return stdout + stderr.replace(/command terminated with exit code \d+\n/, '');
  };
  const get = 'wget -qO- -T 2 web | grep -c title';
  expect(await sh('stranger', get)).toBe('1\n');
  const create = (name: string, spec: object): Promise<unknown> =>
    cluster.create({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name }, spec });
  await create('web', {
    podSelector: { matchLabels: { run: 'web' } },
    ingress: [{ from: [{ podSelector: { matchLabels: { run: 'friend' } } }], ports: [{ port: 80 }] }],
  });
  await cluster.sleep('1s');
  expect(await sh('friend', get)).toBe('1\n');
  expect(await sh('stranger', get)).toBe('0\nwget: download timed out\n');
  const ip = cluster.pod('web')?.status.podIP;
  expect(await sh('stranger', `nc -zv -w 1 ${ip} 80`)).toContain('timed out');
  expect(await sh('stranger', `ping -c 1 ${ip}`)).toContain('100% packet loss');

  await create('quiet', { podSelector: { matchLabels: { run: 'friend' } }, policyTypes: ['Egress'] });
  await cluster.sleep('1s');
  expect(await sh('friend', get)).toBe("0\nwget: bad address 'web'\n");
  expect(await sh('friend', 'nslookup web')).toBe(';; connection timed out; no servers could be reached\n\n');

  await cluster.kubectl('delete networkpolicy web quiet');
  await cluster.sleep('1s');
  expect(await sh('stranger', get)).toBe('1\n');
  expect(await sh('friend', get)).toBe('1\n');
});

test("a NetworkPolicy exempts only the Pod's node, and applies to a new Pod's first connection", async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run web --image nginx');
  await cluster.until({ pod: 'web', phase: 'Running' });
  await cluster.kubectl('expose pod web --port 80 --type NodePort');
  await cluster.create({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'web' },
    spec: {
      podSelector: { matchLabels: { run: 'web' } },
      ingress: [{ from: [{ podSelector: { matchLabels: { run: 'friend' } } }] }],
    },
  });
  await cluster.sleep('3s');
  const exitCodeOf = async (line: string): Promise<number> =>
    (await cluster.kubectl(`true && ${line}`)).exitCode;
  const curl = `curl -m 2 ${cluster.pod('web')?.status.podIP}`;
  expect(cluster.pod('web')?.spec.nodeName).toBe('node-1');
  expect([await exitCodeOf(`ssh node-1 ${curl}`), await exitCodeOf(`ssh node-2 ${curl}`)]).toEqual([0, 28]);
  const { stdout: port } = await cluster.kubectl('get service web -o jsonpath={.spec.ports[0].nodePort}');
  expect(await exitCodeOf(`curl -m 2 node-2:${port}`)).toBe(28);
  for (const name of ['friend', 'stranger'])
    await cluster.kubectl(`run ${name} --image busybox --restart Never -- wget -T 2 -qO- web`);
  await cluster.sleep('30s');
  expect(['friend', 'stranger'].map((name) => cluster.pod(name)?.status.phase)).toEqual([
    'Succeeded',
    'Failed',
  ]);
});
