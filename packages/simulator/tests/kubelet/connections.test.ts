/** Tests connections from a Pod to other Pods, to Services by name and address, and to the API server. */
import { expect, test } from 'vitest';
import { Cluster } from '../../src/index.ts';
import { createPod, nginx, output, shellContainer } from './pods.ts';

/**
 * Creates a cluster with the Services `web`, `db` (headless) and `empty` (no endpoints). The returned `sh`
 * runs a script in a client Pod.
 */
async function clusterWithServices(): Promise<{ cluster: Cluster; sh(script: string): Promise<string> }> {
  const cluster = new Cluster();
  await cluster.kubectl('run web --image nginx --port 80');
  await cluster.kubectl('run tools --image nginx --command -- sleep 10000');
  await cluster.until({ pod: 'web', phase: 'Running' });
  await cluster.until({ pod: 'tools', phase: 'Running' });
  const address = cluster.pod('web')?.status.podIP as string;
  for (const [name, clusterIP] of [
    ['web', '10.96.0.50'],
    ['db', 'None'],
    ['empty', '10.96.0.51'],
  ] as const) {
    await cluster.create({
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name },
      spec: { clusterIP, ports: [{ port: 8080, targetPort: 80 }] },
    } as never);
    if (name === 'empty') continue;
    await cluster.create({
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { name: `${name}-1`, labels: { 'kubernetes.io/service-name': name } },
      addressType: 'IPv4',
      endpoints: [{ addresses: [address], conditions: { ready: true }, hostname: 'db-0' }],
      ports: [{ name: '', port: 80, protocol: 'TCP' }],
    } as never);
  }
  // kube-proxy writes its rules at most once a second.
  await cluster.sleep('2s');
  return {
    cluster,
    sh: async (script) => {
      const { stdout, stderr } = await cluster.kubectl(`exec tools -- sh -c '${script}'`);
      return stdout + stderr.replace(/command terminated with exit code \d+\n/, '');
    },
  };
}

test('a program reaches a Service by its names and its address', async () => {
  const { sh } = await clusterWithServices();
  for (const host of ['web', 'web.default', 'web.default.svc.cluster.local', '10.96.0.50'])
    expect(await sh(`curl -s ${host}:8080 | grep title`)).toBe('<title>Welcome to nginx!</title>\n');
  expect(await sh('curl -s db:80 | grep -c title')).toBe('1\n');
  expect(await sh('curl -s db-0.db | grep -c title')).toBe('1\n');
});

test.each([
  ['curl web', /^curl: \(28\) Connection timed out/],
  ['curl empty:8080', /^curl: \(7\) Failed to connect to empty port 8080/],
  ['curl nobody', /^curl: \(6\) Could not resolve host: nobody/],
  ['curl -m 2 10.96.7.7', /^curl: \(28\) Connection timed out after 200\d milliseconds/],
])('%s fails with curl’s error', async (command, expected) => {
  const { sh } = await clusterWithServices();
  expect(await sh(command)).toMatch(expected);
});

test('dig, host and ifconfig work in the netshoot image', async () => {
  const { cluster } = await clusterWithServices();
  await cluster.kubectl('run shoot --image nicolaka/netshoot -- sleep 10000');
  await cluster.until({ pod: 'shoot', phase: 'Running' });
  const run = async (command: string): Promise<string> =>
    (await cluster.kubectl(`exec shoot -- ${command}`)).stdout;
  expect(await run('dig +short web.default.svc.cluster.local')).toBe('10.96.0.50\n');
  expect(await run('dig web.default.svc.cluster.local')).toContain(
    ';; ANSWER SECTION:\nweb.default.svc.cluster.local.\t30\tIN\tA\t10.96.0.50\n',
  );
  // Without +search, dig ignores the search domains.
  expect(await run('dig web')).toContain('status: NXDOMAIN');
  expect(await run('dig +search +short web')).toBe('10.96.0.50\n');
  expect(await run('host web')).toBe('web.default.svc.cluster.local has address 10.96.0.50\n');
  expect(await run('host nobody')).toBe('Host nobody not found: 3(NXDOMAIN)\n');
  expect(await run('ifconfig')).toContain(`inet addr:${cluster.pod('shoot')?.status.podIP} `);
});

test('a program authenticates to the API server with its Pod’s token', async () => {
  const { sh } = await clusterWithServices();
  const folder = '/var/run/secrets/kubernetes.io/serviceaccount';
  expect(await sh('curl https://kubernetes')).toContain('curl: (60) SSL certificate problem');
  const url = 'https://kubernetes.default.svc/api/v1/namespaces/default/pods';
  const answer = await sh(
    `curl -s --cacert ${folder}/ca.crt -H "Authorization: Bearer $(cat ${folder}/token)" ${url}`,
  );
  expect(answer).toContain(
    'pods is forbidden: User \\"system:serviceaccount:default:default\\" cannot list resource',
  );
});

test('/etc/hosts has the Pod’s address and its hostAliases', async () => {
  const cluster = new Cluster();
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'web' },
    spec: {
      hostAliases: [{ ip: '10.1.2.3', hostnames: ['db.local'] }],
      containers: [{ name: 'web', image: 'nginx' }],
    },
  } as never);
  await cluster.until({ pod: 'web', phase: 'Running' });
  const { stdout } = await cluster.kubectl('exec web -- cat /etc/hosts');
  expect(stdout).toContain(`${cluster.pod('web')?.status.podIP}\tweb\n`);
  expect(stdout).toContain('# Entries added by HostAliases.\n10.1.2.3\tdb.local\n');
});

test('curl -v shows the headers, and ping’s TTL drops with each hop', async () => {
  const cluster = new Cluster({ nodes: 2 });
  for (const [name, nodeName] of Object.entries({ near: 'node-1', far: 'node-2' }))
    await createPod(cluster, name, { nodeName, containers: [nginx] });
  await createPod(cluster, 'box', { nodeName: 'node-1', containers: [shellContainer('box', 'sleep 600')] });
  await cluster.sleep('10s');
  const [near, far] = ['near', 'far'].map((name) => cluster.pod(name)?.status.podIP);
  expect(await output(cluster, `exec near -- curl -sv -o /dev/null ${far}`)).toMatch(
    /^\* {3}Trying [\d.]+:80\.\.\.\n\* Connected to .*\n> GET \/ HTTP\/1\.1\n> Host: [\d.]+\n(> .*\n)+< HTTP\/1\.1 200 OK\n< Server: nginx/,
  );
  expect(await output(cluster, `exec near -- curl -sv ${far}:81`)).toMatch(/^\* Failed to connect to /);
  for (const [address, ttl] of [
    ['127.0.0.1', 64],
    [near, 63],
    [far, 62],
  ])
    expect(await output(cluster, `exec box -- ping -c 1 ${address}`)).toContain(`ttl=${ttl} `);
});
