/** Tests how an image's VOLUME and WORKDIR instructions affect its containers. */
import { expect, test } from 'vitest';
import { Pods } from './pods.ts';

test("an image's volume is writable in a read-only container, and a restart empties it", async () => {
  const pods = await new Pods().run('db', {
    image: 'redis:7',
    securityContext: { readOnlyRootFilesystem: true },
  });
  const { mounts, process } = await pods.cluster.containerSpec('db');
  expect(process.cwd).toBe('/data');
  expect(mounts.find(({ destination }) => destination === '/data')).toMatchObject({
    source: expect.stringMatching(/cri\/containers\/\w{64}\/volumes\/\w{64}$/),
    options: ['rbind', 'rprivate', 'rw'],
  });
  expect(await pods.sh('db', 'touch /x; touch kept; ls /data')).toMatch(/^kept\n.*Read-only file system$/);
  await pods.sh('db', 'kill 1');
  await pods.cluster.sleep('5s');
  expect(await pods.sh('db', 'ls /data')).toBe('');
});

test('a Pod’s volume mount and workingDir override the image’s VOLUME and WORKDIR', async () => {
  const pods = await new Pods().run(
    'db',
    { image: 'redis:7', workingDir: '/tmp', volumeMounts: [{ name: 'v', mountPath: '/data' }] },
    { volumes: [{ name: 'v', emptyDir: {} }] },
  );
  const { mounts, process } = await pods.cluster.containerSpec('db');
  expect(process.cwd).toBe('/tmp');
  expect(mounts.filter(({ destination }) => destination === '/data')).toMatchObject([
    { source: expect.stringContaining('empty-dir') },
  ]);
});
