/** Tests that Pod-to-Pod traffic follows veth pairs and routes. Errors are from the CNI plugins 1.9.1. */
import { expect, test } from 'vitest';
import { Pods } from '../containerd/pods.ts';

const CURL = 'curl -sS -m 5 10.244.1.2';
const VETH = '$(ip route show 10.244.1.2 | cut -d" " -f3)';
const CONFLIST = '/etc/cni/net.d/10-kindnet.conflist';

async function twoPods(): Promise<Pods> {
  const pods = await new Pods().run('web', {
    image: 'nginx',
    ports: [{ containerPort: 80, hostPort: 8080 }],
  });
  return pods.run('client', { image: 'nginx' }, { nodeName: 'node-2' });
}

test('a Pod is reachable from another node, and deleting it removes its veth and routes', async () => {
  const pods = await twoPods();
  expect(await pods.sh('client', CURL)).toContain('Welcome to nginx!');
  expect(await pods.kubectl('logs web --tail 1')).toMatch(/^10\.244\.2\.2 /);
  expect(await pods.sh('client', 'curl 172.18.0.3:8080')).toContain('Welcome to nginx!');
  expect(await pods.ssh('ip route', 'node-2')).toContain('10.244.1.0/24 via 172.18.0.3 dev eth0');
  expect(await pods.ssh('ip route')).toMatch(/^10\.244\.1\.2 dev veth\w{8} scope host $/m);
  await pods.kubectl('delete pod web');
  expect(await pods.ssh('ip link; ip route; ls /run/netns /run/cni-ipam-state/kindnet')).not.toMatch(
    /veth|cni-\w{8}|10\.244\.1\.2/,
  );
  expect(await pods.sh('client', 'curl 172.18.0.3:8080')).toContain('(7)');
});

test.each([
  ['node-1', `ip link set ${VETH} down`, `ip link set ${VETH} up`, '(7)'],
  ['node-1', 'sysctl -w net.ipv4.ip_forward=0', 'sysctl -w net.ipv4.ip_forward=1', '(28)'],
  ['node-2', 'ip route del 10.244.1.0/24', 'ip route add 10.244.1.0/24 via 172.18.0.3', '(28)'],
  ['node-1', 'ip route del 10.244.2.0/24', 'ip route add 10.244.2.0/24 via 172.18.0.4', '(28)'],
])('on %s, “%s” breaks Pod-to-Pod traffic until it’s undone', async (node, breaking, repairing, error) => {
  const pods = await twoPods();
  await pods.ssh(breaking, node);
  expect(await pods.sh('client', CURL)).toContain(error);
  expect(await pods.cluster.checkNetwork('web')).toBeUndefined();
  await pods.ssh(repairing, node);
  expect(await pods.sh('client', CURL)).toContain('Welcome to nginx!');
});

test.each([
  ['ip link del eth0', 'ptp: Container Interface name in prevResult: eth0 not found'],
  ['ip link set eth0 down', 'Failed to find Gateway 10.244.1.1 for interface eth0'],
  ['ip addr flush dev eth0', 'Failed to match addr 10.244.1.2/24 on interface eth0'],
  [
    'ip route del default',
    'Expected Route {Dst:{IP:0.0.0.0 Mask:00000000} GW:<nil> MTU:0 AdvMSS:0 Priority:0 Table:<nil> Scope:<nil>} not found in routing table',
  ],
])('CNI CHECK fails after %s', async (script, error) => {
  const pods = await new Pods().run('a', { securityContext: { capabilities: { add: ['NET_ADMIN'] } } });
  expect(await pods.sh('a', 'ip route')).toBe(
    'default via 10.244.1.1 dev eth0 \n10.244.1.0/24 via 10.244.1.1 dev eth0 src 10.244.1.2 \n10.244.1.1 dev eth0 scope link src 10.244.1.2',
  );
  expect(await pods.sh('a', `${script}; wget 10.244.2.2`)).toContain('Network is unreachable');
  expect(await pods.cluster.checkNetwork('a')).toBe(error);
  expect(pods.cluster.trace.ofKind('cni.answered').at(-1)?.data).toMatchObject({ command: 'CHECK', error });
});

test("CNI CHECK fails if the Pod's address isn't reserved", async () => {
  const pods = await new Pods().run('a');
  await pods.ssh('rm /run/cni-ipam-state/kindnet/10.244.1.2');
  expect(await pods.cluster.checkNetwork('a')).toMatch(
    /^host-local: Failed to find address added by container \w{64}$/,
  );
});

test.each([
  [
    'rm /opt/cni/bin/portmap',
    'plugin type="portmap" failed (add): failed to find plugin "portmap" in path [/opt/cni/bin]',
  ],
  ['rm /opt/cni/bin/loopback', 'plugin type="loopback" failed (add)'],
  [
    `sed -i s,/24,/30, ${CONFLIST}`,
    'plugin type="ptp" failed (add): failed to allocate for range 0: no IP addresses available',
  ],
  [`sed -i s,/24,/31, ${CONFLIST}`, 'Network 10.244.1.0/31 too small to allocate from'],
  ['echo { > /etc/cni/net.d/05-first.conflist', 'cni plugin not initialized'],
])('after %s, a new Pod waits until the node is repaired', async (script, error) => {
  const pods = await new Pods().run('a');
  expect(await pods.ssh(`tar cf saved -C / opt/cni etc/cni; ${script}`)).toBe('');
  await pods.run('b');
  expect(await pods.kubectl('get pod b')).toContain('ContainerCreating');
  expect(await pods.kubectl('describe pod b')).toContain(error);
  expect(await pods.ssh('ip link | grep -c veth')).toBe('1');
  await pods.ssh('rm /etc/cni/net.d/*; tar xf saved -C /');
  await pods.cluster.until({ pod: 'b', phase: 'Running' });
});

test("a Pod with hostNetwork has the node's name, address and ports", async () => {
  const pods = await new Pods().run('web', { image: 'nginx' }, { hostNetwork: true });
  expect(await pods.sh('web', 'hostname; hostname -i; echo $HOSTNAME')).toBe('node-1\n172.18.0.3\nnode-1');
  expect(await pods.ssh('curl 172.18.0.3', 'node-2')).toContain('Welcome to nginx!');
});

test('ssh lists the nodes after an unknown name, and stops a command that never ends', async () => {
  const pods = new Pods();
  await expect(pods.ssh('true', 'node-9')).rejects.toThrow(
    "There's no node node-9. Use a name such as control-plane, node-1",
  );
  expect(await pods.ssh('sleep infinity')).toContain('The command was stopped');
});

test('ssh in the terminal runs a command on a node, and rejects an unknown host', async () => {
  const pods = await new Pods().run('a');
  expect(await pods.kubectl('ssh node-1 crictl pods | cat')).toMatch(/Ready +a +default/);
  expect(await pods.kubectl('ssh node-9 ls | cat')).toContain('Could not resolve hostname node-9');
});

test("containers keep answering while containerd is stopped, but crictl doesn't", async () => {
  const pods = await twoPods();
  await pods.cluster.stop('containerd/node-1');
  expect(await pods.sh('client', CURL)).toContain('Welcome to nginx!');
  expect(await pods.ssh('crictl ps')).toContain('containerd.sock');
});
