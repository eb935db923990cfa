/** Tests the processes that `ps` shows on a node, and what happens when they're killed. */
import { expect, test } from 'vitest';
import { runtimeOf } from '../kubelet/pods.ts';
import { leftovers } from './leftovers.ts';
import { Pods } from './pods.ts';

async function snapshotProcesses(pods: Pods) {
  const rows = (await pods.ssh('ps -ef')).split('\n').map((line) => line.split(/\s+/));
  return (name: string) => {
    const row = rows.find((words) => words[7]?.endsWith(name));
    return row && { pid: row[1], parent: row[2] };
  };
}

test("a Pod's shim is the parent of its containers, and ends with them", async () => {
  const pods = await new Pods().run('box');
  const find = await snapshotProcesses(pods);
  const shim = find('containerd-shim-runc-v2');
  expect([find('init'), shim?.parent, find('kubelet')?.parent]).toEqual([
    { pid: '1', parent: '0' },
    '1',
    '1',
  ]);
  expect([find('pause')?.parent, find('sleep')?.parent]).toEqual([shim?.pid, shim?.pid]);
  expect(await pods.sh('box', 'grep PPid /proc/1/status')).toBe('PPid:\t0');
  await pods.kubectl('delete pod box --now');
  await pods.cluster.sleep('2m');
  expect(leftovers(runtimeOf(pods.cluster))).toEqual([]);
});

test('a Pod whose shim is killed starts over in a new sandbox', async () => {
  const pods = await new Pods().run('box');
  await pods.ssh('pkill -9 containerd-shim');
  await pods.cluster.sleep('20s');
  expect(pods.status('box')).toMatchObject({ ready: true, lastState: { terminated: { exitCode: 255 } } });
  expect(await pods.ssh('crictl pods')).toMatch(/ Ready .*\n.* NotReady /);
  await pods.kubectl('delete pod box --now');
  await pods.cluster.sleep('2m');
  expect(leftovers(runtimeOf(pods.cluster))).toEqual([]);
});

test('systemd starts a killed kubelet again, but not a stopped one', async () => {
  const pods = await new Pods().run('box');
  const before = await pods.ssh('pgrep kubelet');
  await pods.ssh('pkill kubelet');
  await pods.cluster.sleep('1s');
  expect(await pods.ssh('pgrep kubelet; systemctl is-active kubelet')).toBe('inactive');
  await pods.cluster.sleep('15s');
  expect(Number(await pods.ssh('pgrep kubelet'))).toBeGreaterThan(Number(before));
  expect(await pods.ssh('systemctl stop kubelet; sleep 20; pgrep kubelet')).toBe('');
  expect(pods.status('box')?.restartCount).toBe(0);
});

test.each([
  ['false', 1],
  ['true', 0],
])(
  'with singleProcessOOMKill: %s, an OOM-killed child process causes %i restarts',
  async (value, restartCount) => {
    const pods = new Pods();
    await pods.ssh(`sed -i 's/Kill: false/Kill: ${value}/' /var/lib/kubelet/config.yaml`);
    await pods.run('box', { resources: { limits: { memory: '32Mi' } } });
    await pods.sh('box', 'tail /dev/zero');
    await pods.cluster.sleep('5s');
    expect(pods.status('box')).toMatchObject({ ready: true, restartCount });
  },
);
