/**
 * Tests Pods whose command isn't in their image. The expected errors are from containerd 2.1 and runc 1.3.
 */
import { expect, test } from 'vitest';
import { Cluster, type Pod } from '../../src/index.ts';

async function runPod(command: string): Promise<{ cluster: Cluster; status: Pod['status'] }> {
  const cluster = new Cluster();
  await cluster.kubectl(`run web --restart Never ${command}`);
  await cluster.sleep('30s');
  const { stdout } = await cluster.kubectl('get pod web -o json');
  return { cluster, status: (JSON.parse(stdout) as Pod).status };
}

test.each([
  ['--image nginx --command -- ngnix', '"ngnix": executable file not found in $PATH'],
  ['--image busybox -- slep 100', '"slep": executable file not found in $PATH'],
  ['--image alpine --command -- /bin/bash', '"/bin/bash": stat /bin/bash: no such file or directory'],
  ['--image nginx --command -- /start.sh', '"/start.sh": stat /start.sh: no such file or directory'],
  ['--image nginx --command -- /etc/passwd', '"/etc/passwd": permission denied'],
  ['--image python --command -- pyhton', '"pyhton": executable file not found in $PATH'],
  [
    '--image postgres --command -- /usr/bin/pslq',
    '"/usr/bin/pslq": stat /usr/bin/pslq: no such file or directory',
  ],
  ['--image example.com/shop --command -- slep 5', '"slep": executable file not found in $PATH'],
  ['--image example.com/shop --command -- "sleep 5"', '"sleep 5": executable file not found in $PATH'],
  ['--image example.com/shop --command -- --port=80', '"--port=80": executable file not found in $PATH'],
  ['--image hello-world --command -- sh', '"sh": executable file not found in $PATH'],
  ['--image registry.k8s.io/pause:3.10 --command -- sh', '"sh": executable file not found in $PATH'],
  ['--image redis:8-alpine --command -- bash', '"bash": executable file not found in $PATH'],
])('a Pod run with %s fails with StartError', async (command, why) => {
  const { cluster, status } = await runPod(command);
  expect(status.phase).toBe('Failed');
  const ended = status.containerStatuses?.[0]?.state?.terminated;
  expect(ended).toMatchObject({ exitCode: 128, reason: 'StartError', startedAt: '1970-01-01T00:00:00Z' });
  expect(ended?.message).toMatch(/^failed to create containerd task: .*runc create failed: /);
  expect(ended?.message?.endsWith(`error during container init: exec: ${why}`)).toBe(true);
  expect((await cluster.kubectl('get pod web')).stdout).toMatch(/web +0\/1 +StartError/);
  // runc create failed, and nothing started the container.
  const runc = cluster.trace.ofKind('runc.answered').filter(({ data }) => data.exitCode !== 0);
  expect(runc.map(({ data }) => data.operation)).toEqual(['create']);
});

test.each([
  '--image nginx --command -- nginx -g "daemon off;"',
  '--image debian -- /usr/bin/sleep 100',
  '--image busybox -- httpd -f',
  '--image python --command -- gunicorn',
  '--image example.com/shop --command -- /app/slep',
  '--image registry.example.com/shop:1 --command -- anything',
])('a Pod run with %s reaches Running', async (command) => {
  expect((await runPod(command)).status.phase).toBe('Running');
});
