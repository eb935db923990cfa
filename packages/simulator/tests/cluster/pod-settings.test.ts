/** Tests how a Pod's account, user, files and resolver decide whether it starts, and what its programs see. */
import { beforeEach, expect, test } from 'vitest';
import { host } from '#engine';
import { randomAddress } from '../../src/apiserver/resources/networking/service-addresses.ts';
import { Pods } from '../containerd/pods.ts';

const command = ['sleep', '1d'];
let pods: Pods;
let notes: string[];

beforeEach(() => {
  [pods, notes] = [new Pods({ nodes: 1 }), []];
  host.note = (note) => void notes.push(note);
});

test('admission waits for a new namespace’s default account, but not for another account', async () => {
  const manifest = (name: string, account = ''): string => `---
{apiVersion: v1, kind: Namespace, metadata: {name: ${name}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: ${name}}, spec: {serviceAccountName: '${account}', containers: [{name: web, image: nginx}]}}`;
  const { cluster } = pods;
  for (const [at, verb] of ['apply', 'create', 'apply --server-side'].entries())
    expect((await cluster.kubectl(`${verb} -f -`, { stdin: manifest(`shop-${at}`) })).stderr).toBe('');
  await cluster.stop('kube-controller-manager');
  for (const account of ['default', 'robot']) {
    const began = cluster.now;
    const { stderr } = await cluster.kubectl('create -f -', { stdin: manifest(`no-${account}`, account) });
    expect(stderr).toContain(`serviceaccount "${account}" not found`);
    expect(cluster.now - began > 900_000).toBe(account === 'default');
  }
});

test('runAsNonRoot accepts an unprivileged image, and gets a note if it stops a stand-in', async () => {
  const securityContext = { runAsNonRoot: true };
  await pods.run('web', { image: 'nginxinc/nginx-unprivileged:stable-alpine', securityContext });
  expect(await pods.sh('web', 'id')).toBe('uid=101(nginx) gid=101(nginx) groups=101(nginx)');
  await pods.run('root', { image: 'nginx', securityContext });
  await pods.run('app', { image: 'bitnami/redis', securityContext });
  expect(notes).toEqual([expect.stringContaining('The stand-in for bitnami/redis runs as root')]);
});

test.each(['nginxinc/nginx-unprivileged', 'quay.io/nginx/nginx-unprivileged:alpine'])(
  '%s listens on 8080, logs, and only needs to write to /tmp',
  async (image) => {
    const probed = (port: number) => ({ image, readinessProbe: { httpGet: { port }, periodSeconds: 1 } });
    const securityContext = { readOnlyRootFilesystem: true };
    await pods.run('wrong', probed(80));
    await pods.run('no-tmp', { image, securityContext });
    await pods.run(
      'right',
      { ...probed(8080), securityContext, volumeMounts: [{ name: 'tmp', mountPath: '/tmp' }] },
      { volumes: [{ name: 'tmp', emptyDir: {} }] },
    );
    expect(await pods.kubectl('get pods')).toMatch(/right +1\/1 .*\nwrong +0\/1 +Running/);
    expect(await pods.kubectl('logs right')).toMatch(/start worker processes.*"GET \/ HTTP\/1.1" 200/s);
    expect(await pods.kubectl('logs no-tmp')).toMatch(/mkdir\(\) "\/tmp\/\w+_temp" failed \(30: Read-only/);
  },
);

test('runAsGroup needs runAsUser in a Pod’s security context, but not in a container’s', async () => {
  await pods.run('pod', { securityContext: { runAsUser: 1 } }, { securityContext: { runAsGroup: 0 } });
  expect(await pods.kubectl('events --for pod/pod')).toMatch(
    /FailedCreatePodSandBox.*user group "0" is specified without user/,
  );
  await pods.run('container', { securityContext: { runAsGroup: 3000 } });
  expect(await pods.sh('container', 'id -g')).toBe('3000');
});

test('HOME and user names come from the container’s /etc/passwd', async () => {
  for (const [image, runAsUser, expected] of [
    ['nginx', 101, '/nonexistent\nnginx\nnginx'],
    ['busybox', 101, '/\n101\nwhoami: unknown uid 101\nid: unknown ID 101'],
    ['debian', 42, '/\n42\nwhoami: cannot find name for user ID 42\nid: cannot find name for user ID 42'],
  ] as const) {
    await pods.run(image, { image, command, securityContext: { runAsUser } });
    expect(await pods.sh(image, 'echo $HOME; whoami; id -un')).toBe(expected);
  }
});

test('a FileOrCreate volume fails until the file’s folder exists', async () => {
  const volumes = [
    { name: 'file', hostPath: { path: '/opt/notes/today', type: 'FileOrCreate' } },
    { name: 'folder', hostPath: { path: '/opt/notes', type: 'DirectoryOrCreate' } },
  ];
  const volumeMounts = volumes.map(({ name }) => ({ name, mountPath: `/${name}` }));
  await pods.run('file', { volumeMounts: volumeMounts.slice(0, 1) }, { volumes: volumes.slice(0, 1) });
  expect(await pods.kubectl('events')).toMatch(
    /FailedMount.*open \/opt\/notes\/today: no such file or directory/,
  );
  await pods.run('both', { volumeMounts }, { volumes });
  expect([pods.status('file')?.ready, pods.status('both')?.ready]).toEqual([true, true]);
});

test('lookups follow /etc/resolv.conf, and musl skips the search domains from ndots on', async () => {
  for (const [image, status] of [
    ['alpine', '1'],
    ['busybox', '0'],
  ] as const) {
    await pods.run(image, { image, command });
    const connect = (name: string): Promise<string> =>
      pods.sh(image, `nc -z ${name} 443 2>/dev/null; echo $?`);
    expect(await connect('kubernetes.default')).toBe('0');
    await pods.sh(image, 'echo options ndots:1 >> /etc/resolv.conf');
    expect([await connect('kubernetes'), await connect('kubernetes.default')]).toEqual(['0', status]);
    expect(await pods.sh(image, 'sed -i 1d /etc/resolv.conf')).toContain('resource busy');
    await pods.sh(image, 'echo nameserver 192.0.2.53 > /etc/resolv.conf');
    expect(await connect('kubernetes.default.svc.cluster.local')).toBe('1');
  }
});

test('curl reads its CA file, and uses all of its URLs and headers', async () => {
  await pods.run('web', { image: 'nginx' });
  await pods.sh('web', 'echo subject=CN=other > /other');
  for (const [file, status] of [
    ['/var/run/secrets/kubernetes.io/serviceaccount/ca.crt', 'ok0'],
    ['/missing', '77'],
    ['/etc/hosts', '77'],
    ['/other', '60'],
    ['/missing -k', 'ok0'],
  ])
    expect(await pods.sh('web', `curl -s --cacert ${file} https://kubernetes/healthz; echo $?`)).toBe(status);
  expect(await pods.sh('web', 'curl -vH A:b -o - localhost localhost/a')).toMatch(/Welcome.*404.*> A: b/s);
});

test('removing the kubeconfig gets a note, whose advice works', async () => {
  await pods.kubectl('rm -r ~/.kube;');
  expect(notes).toEqual([expect.stringMatching(/removing ~\/.kube\/config.*KUBECONFIG=none/)]);
  expect(await pods.kubectl('KUBECONFIG=none kubectl get pods')).toContain('localhost:8080 was refused');
});

test('a random cluster IP is never the broadcast address', () => {
  let draws = 0;
  expect(randomAddress({ below: (bound) => bound - ++draws })).toBe('10.111.255.254');
});

test('a NetworkPolicy with three policyTypes gets no errors about their values', async () => {
  const stdin =
    'apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: a}\nspec: {policyTypes: [a, b, c]}';
  expect((await pods.cluster.kubectl('create -f -', { stdin })).stderr).toMatch(
    /^[^\n]*more than two policyTypes\n$/,
  );
});
