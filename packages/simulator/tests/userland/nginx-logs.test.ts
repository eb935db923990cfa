/** Tests where nginx's logs go when a volume hides the image's links to standard output and standard error. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { containerOf, createPod, nginx, output, shellContainer } from '../kubelet/pods.ts';

async function startWithVolume(mount: object): Promise<Cluster> {
  const cluster = new Cluster({ nodes: 1 });
  const sidecar = { restartPolicy: 'Always', volumeMounts: [{ name: 'logs', mountPath: '/logs' }] };
  await createPod(cluster, 'web', {
    initContainers: [shellContainer('shipper', 'tail -F /logs/access.log', sidecar)],
    containers: [{ ...nginx, volumeMounts: [{ name: 'logs', ...mount }] }],
    volumes: [{ name: 'logs', emptyDir: {} }],
  });
  await cluster.sleep('10s');
  return cluster;
}

const shell = (cluster: Cluster, script: string): Promise<string> =>
  output(cluster, `exec web -c web -- sh -c '${script}'`);

test('with a volume on /var/log/nginx, the sidecar gets the lines that kubectl logs would show', async () => {
  const cluster = await startWithVolume({ mountPath: '/var/log/nginx' });
  await shell(cluster, 'curl localhost/missing');
  expect(await output(cluster, 'logs web -c shipper')).toContain('"GET /missing HTTP/1.1" 404');
  expect(await output(cluster, 'logs web -c web')).toMatch(/ready for start up\n$/);
  expect(await shell(cluster, 'cat /var/log/nginx/error.log')).toMatch(/start worker.*\[error\].*missing/s);
});

test('nginx writes to a renamed log until it reopens its files', async () => {
  const cluster = await startWithVolume({ mountPath: '/var/log/nginx' });
  await shell(cluster, 'mv /var/log/nginx/access.log /var/log/nginx/old; curl localhost/a; nginx -s reopen');
  await shell(cluster, 'curl localhost/b');
  expect(await shell(cluster, 'cat /var/log/nginx/old')).toMatch(/^.*GET \/a.*\n$/);
  expect(await shell(cluster, 'cat /var/log/nginx/access.log')).toMatch(/^.*GET \/b.*\n$/);
});

test('after a reload, a request goes to each access_log, including standard output', async () => {
  const cluster = await startWithVolume({ mountPath: '/data' });
  await shell(cluster, 'echo "access_log /data/access.log;" > /etc/nginx/conf.d/log.conf; nginx -s reload');
  await shell(cluster, 'curl localhost; sleep 2');
  for (const container of ['web', 'shipper'])
    expect(await output(cluster, `logs web -c ${container}`)).toContain('"GET / HTTP/1.1" 200');
});

test.each([
  [{ mountPath: '/var/log' }, '2: No such file or directory'],
  [{ mountPath: '/var/log/nginx', readOnly: true }, '30: Read-only file system'],
])('nginx can’t start with the mount %j', async (mount, reason) => {
  const cluster = await startWithVolume(mount);
  expect(containerOf(cluster, 'web')?.lastState?.terminated?.exitCode).toBe(1);
  expect(await output(cluster, 'logs web -c web')).toContain(
    `open() "/var/log/nginx/error.log" failed (${reason})`,
  );
});
