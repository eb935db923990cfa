import { expect, test } from 'vitest';
import { Pods } from './pods.ts';

test('the journal shows containerd stopping, and the kubelet’s resulting errors', async () => {
  const pods = await new Pods().run('box');
  await pods.ssh('systemctl stop containerd; sleep 2');
  expect((await pods.ssh('journalctl -u containerd --no-pager')).split('\n')).toEqual([
    'Nov 23 21:24:28 node-1 systemd[1]: Started containerd.service - containerd container runtime.',
    'Nov 23 21:24:34 node-1 systemd[1]: Stopped containerd.service - containerd container runtime.',
  ]);
  expect(await pods.ssh('sudo journalctl -xeu kubelet.service -n 1')).toMatch(
    /^Nov 23 21:24:35 node-1 kubelet\[228\]: E1123 21:24:35\.\d{6} {5}228 generic\.go:312\] "GenericPLEG: Unable to retrieve pods" err="rpc error: code = Unavailable .*containerd\.sock.*"$/,
  );
  expect(await pods.ssh('journalctl -u containerd | wc -l', 'node-2')).toBe('1');
});

test("a Pod's errors are in its node's journal, with the running kubelet's PID", async () => {
  const pods = new Pods();
  await pods.ssh('systemctl restart kubelet');
  await pods.run('typo', { image: 'ngnix' });
  const pid = await pods.ssh('pgrep kubelet');
  expect(pid).not.toBe('228');
  expect(await pods.ssh('journalctl -r -u kubelet | head -1')).toMatch(
    new RegExp(
      `kubelet\\[${pid}\\]: .*"Error syncing pod, skipping" err="ImagePullBackOff: .* pod="default/typo"$`,
    ),
  );
});

test.each([
  ['-u docker', '-- No entries --'],
  ['-n 0', '-- No entries --'],
  ['-p err -b', '-- No entries --'],
  ['--since tomorrow', '-- No entries --'],
  ['--until "1h 5min ago"', '-- No entries --'],
  ['--since today -u kubelet -u containerd | wc -l', '2'],
  [
    '-S "2026-11-23 21:24" -U 21:25 -u "kube*" -o cat',
    'Started kubelet.service - kubelet: The Kubernetes Node Agent.',
  ],
  ['-g runtime --output=short-iso | cut -c 1-32', '2026-11-23T21:24:28+00:00 node-1'],
  ['--since soon', 'Failed to parse timestamp: soon'],
  ['--lines=many', `"many" isn't a number.`],
  ['-u', 'The flag -u needs a value.'],
  ['kubelet', "Failed to add match 'kubelet': Invalid argument"],
  ['--vacuum-size=1M', "The flag --vacuum-size isn't simulated on this page."],
])('journalctl %s says: %s', async (options, answer) => {
  expect(await new Pods().ssh(`journalctl ${options}`)).toBe(answer);
});

test('journalctl -f prints new lines as they arrive', async () => {
  const line = '(sleep 2; systemctl stop kubelet) & timeout 5 journalctl -n 0 -fu kubelet -o cat';
  expect(await new Pods().ssh(line)).toBe('Stopped kubelet.service - kubelet: The Kubernetes Node Agent.');
});
