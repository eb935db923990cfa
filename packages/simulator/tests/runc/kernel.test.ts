/** Tests which operations each security context allows, and the kernel's errors for the others. */
import { describe, expect, test } from 'vitest';
import type { SecurityContext } from '#engine';
import { Pods } from '../containerd/pods.ts';

const add = (...names: string[]): SecurityContext => ({ capabilities: { add: names } });
const drop = (...names: string[]): SecurityContext => ({ capabilities: { drop: names } });
const filtered: SecurityContext = { seccompProfile: { type: 'RuntimeDefault' } };
const EPERM = 'Operation not permitted';

test.each<[script: string, allowing: SecurityContext, refusing: SecurityContext, error: string]>([
  ['touch /a', {}, { runAsUser: 1000 }, 'touch: /a: Permission denied'],
  [
    'touch /tmp/a',
    { runAsUser: 1000 },
    { readOnlyRootFilesystem: true },
    'touch: /tmp/a: Read-only file system',
  ],
  ['chown 5 /tmp', drop('DAC_OVERRIDE'), drop('CHOWN'), `chown: /tmp: ${EPERM}`],
  ['chown 5 /opt && touch /opt/a', {}, drop('DAC_OVERRIDE'), 'touch: /opt/a: Permission denied'],
  ['chown 5 /opt && chmod 700 /opt', {}, drop('FOWNER'), `chmod: /opt: ${EPERM}`],
  ['ping -c1 127.0.0.1', {}, drop('NET_RAW'), 'ping: permission denied (are you root?)'],
  ['hostname other', add('SYS_ADMIN'), {}, `hostname: sethostname: ${EPERM}`],
  [
    'mount -t tmpfs none /mnt && umount /mnt',
    { ...add('SYS_ADMIN'), ...filtered },
    {},
    'mount: permission denied (are you root?)',
  ],
  [
    'ip route del default',
    add('NET_ADMIN'),
    { ...add('NET_ADMIN'), runAsUser: 1 },
    `ip: RTNETLINK answers: ${EPERM}`,
  ],
  ['chroot / true', filtered, drop('ALL'), `chroot: can't change root directory to '/': ${EPERM}`],
  ['unshare -r id', { runAsUser: 1000 }, filtered, `unshare: unshare(0x10000000): ${EPERM}`],
  ['dmesg', { privileged: true, ...filtered }, {}, `dmesg: klogctl: ${EPERM}`],
  [
    'sysctl -w net.core.somaxconn=9',
    { privileged: true },
    add('NET_ADMIN'),
    "sysctl: error setting key 'net.core.somaxconn': Read-only file system",
  ],
  ['grep timer /proc/interrupts', { privileged: true }, {}, ''],
])('the security context decides whether `%s` works', async (script, allowing, refusing, error) => {
  const pods = await new Pods().run('may', { securityContext: allowing });
  await pods.run('not', { securityContext: refusing });
  expect(await pods.sh('may', `${script} > /dev/null && echo ok`)).toBe('ok');
  expect(await pods.sh('not', `${script} > /dev/null && echo ok`)).toBe(error);
});

describe('a seccomp profile on the node', () => {
  const securityContext = { seccompProfile: { type: 'Localhost', localhostProfile: 'own.json' } };
  const withFile = async (text: string): Promise<Pods> => {
    const pods = new Pods();
    await pods.ssh(`mkdir -p /var/lib/kubelet/seccomp; echo '${text}' > /var/lib/kubelet/seccomp/own.json`);
    return pods.run('a', { securityContext });
  };

  test('makes system calls fail, or kills the process', async () => {
    const syscalls = [
      { names: ['mkdir'], action: 'SCMP_ACT_ERRNO', errnoRet: 38 },
      { names: ['chmod'], action: 'SCMP_ACT_KILL' },
    ];
    const pods = await withFile(JSON.stringify({ defaultAction: 'SCMP_ACT_ALLOW', syscalls }));
    expect(await pods.sh('a', 'mkdir /a')).toBe(
      "mkdir: can't create directory '/a': Function not implemented",
    );
    expect(await pods.sh('a', 'touch /a && chmod 600 /a; echo $?')).toBe('159');
  });

  test('causes CreateContainerError if it’s missing', async () => {
    const pods = await new Pods().run('a', { securityContext });
    expect(await pods.kubectl('get events')).toContain(
      'cannot load seccomp profile "/var/lib/kubelet/seccomp/own.json"',
    );
    expect(pods.status('a')?.state?.waiting?.reason).toBe('CreateContainerError');
  });

  test.each(['{', 'null', '{"defaultAction":"SCMP_ACT_LOG","syscalls":[{}]}'])(
    'fails to decode if it contains %s',
    async (text) => {
      expect(await (await withFile(text)).kubectl('get events')).toContain('decoding seccomp profile failed');
    },
  );
});

test('root in a user namespace maps to another UID on the node, and has no node-wide privileges', async () => {
  const pods = new Pods();
  for (const name of ['a', 'b'])
    await pods.run(name, { securityContext: add('SYS_ADMIN', 'SYS_TIME') }, { hostUsers: false });
  expect(await pods.sh('b', 'id -u; cat /proc/self/uid_map')).toMatch(/^0\n +0 +131072 +65536$/);
  expect(await pods.ssh('ps -ef | grep "sleep 1[d]"')).toMatch(/^65536 .*\n131072 .*$/);
  expect(await pods.sh('a', 'hostname other; hostname')).toBe('other');
  expect(await pods.sh('a', 'mknod /a c 1 3')).toBe(`mknod: /a: ${EPERM}`);
  expect(await pods.sh('a', 'date -s 12:00')).toBe(`date: can't set date: ${EPERM}`);
});

describe('nginx', () => {
  const volumes = ['cache', 'run'].map((name) => ({ name, emptyDir: {} }));
  const unprivileged = {
    image: 'nginx',
    securityContext: { runAsUser: 101, readOnlyRootFilesystem: true, ...drop('ALL') },
    volumeMounts: [
      { name: 'cache', mountPath: '/var/cache/nginx' },
      { name: 'run', mountPath: '/var/run' },
    ],
  };

  test('binds port 80 without NET_BIND_SERVICE', async () => {
    const pods = await new Pods().run('web', unprivileged, { volumes });
    expect(await pods.sh('web', 'cat /proc/sys/net/ipv4/ip_unprivileged_port_start; curl localhost')).toMatch(
      /^0\n.*Welcome/s,
    );
  });

  test.each([
    { hostNetwork: true },
    { securityContext: { sysctls: [{ name: 'net.ipv4.ip_unprivileged_port_start', value: '1024' }] } },
  ])("can't bind port 80 with %j", async (spec) => {
    const pods = await new Pods().run('web', unprivileged, { volumes, ...spec });
    expect(await pods.kubectl('logs web')).toContain('bind() to 0.0.0.0:80 failed (13: Permission denied)');
  });

  test.each([
    [{ securityContext: drop('ALL') }, `chown("/var/cache/nginx/client_temp", 101) failed (1: ${EPERM})`],
    [{ securityContext: drop('SETGID') }, `setgid(101) failed (1: ${EPERM})`],
    [
      { ...unprivileged, volumeMounts: unprivileged.volumeMounts.slice(0, 1) },
      'open() "/run/nginx.pid" failed (30: Read-only file system)',
    ],
  ])('fails with %j', async (container, error) => {
    const pods = await new Pods().run('web', { image: 'nginx', ...container }, { volumes });
    expect(await pods.kubectl('logs web')).toContain(error);
  });

  test('fails to bind port 80 if it runs twice in one Pod', async () => {
    const containers = ['a', 'b'].map((name) => ({ name, image: 'nginx' }));
    const pods = await new Pods().run('web', {}, { containers, restartPolicy: 'Never' });
    expect(await pods.kubectl('get pod web')).toMatch(/1\/2 +Error/);
    expect(await pods.kubectl('logs web -c b')).toMatch(
      /98: Address already in use.*still could not bind\(\)/s,
    );
  });
});

test('shareProcessNamespace and hostPID decide which processes a container sees', async () => {
  const pods = await new Pods().run('own');
  await pods.run('pod', { securityContext: drop('KILL') }, { shareProcessNamespace: true });
  await pods.run('node', {}, { hostPID: true });
  for (const [pod, count] of Object.entries({ own: '0', pod: '1', node: '3' }))
    expect(await pods.sh(pod, 'pgrep pause | wc -l')).toBe(count);
  expect(await pods.sh('pod', 'kill 1')).toContain(EPERM);
  expect(await pods.ssh('lsns -t net | grep -c " 2 .*/pause"')).toBe('3');
});

test('killing pause gives a Pod a new sandbox and a new address', async () => {
  const pods = await new Pods().run('web', { image: 'nginx' });
  await pods.ssh('pkill pause');
  await pods.cluster.sleep('20s');
  expect(await pods.kubectl('get pod web -o wide')).toMatch(/Running +1 .* 10\.244\.1\.3 /);
  expect(await pods.ssh('ls /run/cni-ipam-state/kindnet')).toBe('10.244.1.3\nlast_reserved_ip.0');
});

test("kill is part of the shell, so it works in an image that doesn't have the program", async () => {
  const pods = await new Pods().run('web', { image: 'nginx' });
  await pods.sh('web', 'kill 1');
  await pods.cluster.sleep('5s');
  expect(pods.status('web')).toMatchObject({ restartCount: 1, lastState: { terminated: { exitCode: 0 } } });
});
