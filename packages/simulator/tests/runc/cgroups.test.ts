/** Tests that resource limits are written to cgroup v2 files, and that the simulated kernel enforces them. */
import { expect, test } from 'vitest';
import { cpuWeight } from '../../src/runc/cgroup-settings.ts';
import { Pods } from '../containerd/pods.ts';

const resources = { requests: { cpu: '250m' }, limits: { cpu: '500m', memory: '64Mi' } };
const POD = '/sys/fs/cgroup/kubepods/burstable/pod*';

test('a container can read its limits, but not change them', async () => {
  const pods = await new Pods().run('a', { resources });
  expect(
    await pods.sh(
      'a',
      'cd /sys/fs/cgroup; cat cpu.max cpu.weight memory.max memory.oom.group /proc/1/cgroup',
    ),
  ).toBe('50000 100000\n35\n67108864\n1\n0::/');
  expect(await pods.sh('a', 'echo max > /sys/fs/cgroup/memory.max')).toContain('Read-only file system');
  expect(await pods.ssh(`cat ${POD}/memory.max ${POD}/cpu.weight`)).toBe('67108864\n10');
});

test.each([
  'tail /dev/zero',
  'head -c 100m /dev/zero | tail',
  'cat /dev/zero | tail',
  'dd if=/dev/zero of=/dev/null bs=100M count=1',
])('running %s gets the whole container OOM-killed', async (script) => {
  const pods = await new Pods().run('a', { resources });
  await pods.sh('a', script);
  await pods.cluster.sleep('5s');
  expect(pods.status('a')?.lastState?.terminated).toMatchObject({ reason: 'OOMKilled', exitCode: 137 });
  expect(await pods.ssh(`cat ${POD}/memory.events ${POD}/memory.peak`)).toMatch(
    /oom 1\n.*oom_group_kill 1\n67108864$/s,
  );
  expect(await pods.ssh('dmesg')).toMatch(/Memory cgroup out of memory: Killed process \d+ \(sleep\)/);
});

test('memory.current drops back when a process exits', async () => {
  const pods = await new Pods().run('a', { resources });
  const script =
    'cd /sys/fs/cgroup; cat memory.current; for i in 1 2 3; do head -c 40m /dev/zero | tail; done; cat memory.current memory.peak';
  const [before = 0, after, peak] = (await pods.sh('a', script)).split('\n').map(Number);
  expect([after, peak]).toEqual([before, before + 40 * 2 ** 20]);
});

test('a memory.max that is written on the node is enforced', async () => {
  const pods = await new Pods().run('a', { image: 'nginx', resources }, { restartPolicy: 'Never' });
  const folder = `cd ${POD}/$(crictl ps -q)`;
  expect(await pods.ssh(`${folder}; echo lots > memory.max`)).toContain('Invalid argument');
  await pods.ssh(`${folder}; echo 1M > memory.max`);
  await pods.cluster.sleep('5s');
  expect(await pods.kubectl('get pod a')).toContain('OOMKilled');
  expect(await pods.ssh('ls /sys/fs/cgroup/kubepods/burstable')).toBe('');
});

const tiny = { limits: { memory: '1Mi' } };
const TOO_LOW = 'container init was OOM-killed (memory limit too low?)';

test.each([
  ['its only container', { resources: tiny }, {}],
  ['the Pod itself', {}, { resources: tiny }],
])("with a tiny limit on %s, runc can't start the sandbox", async (_, container, spec) => {
  const pods = await new Pods().run('a', container, spec);
  const events = await pods.kubectl('get events');
  expect(events).toMatch(/FailedCreatePodSandBox .* failed to start sandbox/);
  expect(events).toContain(TOO_LOW);
  expect(pods.status('a')?.state?.waiting?.reason).toBe('ContainerCreating');
  // Check that the failed sandbox has released its IP address.
  await pods.run('b');
  const reserved = await pods.ssh('ls /run/cni-ipam-state/kindnet');
  expect(reserved.match(/10\.244\.[\d.]+/g)).toEqual([pods.cluster.pod('b')?.status.podIP]);
});

test('a tiny memory limit fails only its own container if another container has no limit', async () => {
  const containers = [
    { name: 'a', image: 'busybox', resources: tiny },
    { name: 'b', image: 'nginx' },
  ];
  const pods = await new Pods().run('a', {}, { containers, restartPolicy: 'Never' });
  expect(pods.status('a')?.state?.terminated?.message).toContain(TOO_LOW);
  expect(await pods.kubectl('get pod a')).toContain('1/2');
});

test.each(['cat /dev/zero | sort', 'sort /dev/zero'])(
  '%s stops at the 32 MiB limit with a message',
  async (script) => {
    const pods = await new Pods().run('a');
    expect(await pods.sh('a', script)).toContain("can't hold more than 32 MiB");
  },
);

test('reading an endless line fails with an out-of-memory error', async () => {
  const pods = await new Pods().run('a');
  expect(await pods.sh('a', 'read line < /dev/zero')).toBe('sh: Cannot allocate memory');
});

test('cpuWeight converts CPU shares with runc’s formula', () => {
  expect([2, 1024, 262_144].map(cpuWeight)).toEqual([1, 100, 10_000]);
  for (let shares = 3; shares < 262_144; shares += 97) {
    const bits = Math.log2(shares);
    expect(cpuWeight(shares)).toBe(Math.ceil(10 ** ((bits * bits + 125 * bits) / 612 - 7 / 34)));
  }
});

test.each([
  ['dd if=/dev/zero of=/dev/shm/f bs=1M count=60', 'OOMKilled'],
  ['for i in 1 2 3; do dd if=/dev/zero of=/dev/shm/f bs=1M count=20; rm /dev/shm/f; done', 'Completed'],
  ['dd if=/dev/zero of=/tmp/f bs=1M count=60', 'Completed'],
  ['x=$(head -c 100M /dev/zero | tr "\\0" a)', 'OOMKilled'],
])('with a limit of 32Mi, %s ends as %s', async (script, reason) => {
  const pods = await new Pods().run(
    'greedy',
    { command: ['sh', '-c', script], resources: { limits: { memory: '32Mi' } } },
    { restartPolicy: 'Never' },
  );
  expect(pods.status('greedy')?.state?.terminated?.reason).toBe(reason);
});
