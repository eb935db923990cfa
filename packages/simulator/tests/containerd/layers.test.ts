/** Tests that images are pulled by digest, verified, and unpacked into layers that containers share. */
import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { parseReference } from '../../src/api/image-reference.ts';
import { Registry } from '../../src/containerd/images/registry.ts';
import { Pods } from './pods.ts';

const nginx = { image: 'nginx' };

test('each registry blob’s digest is the SHA-256 of its content', () => {
  const registry = new Registry();
  registry.image(parseReference('nginx'));
  expect(registry.blobs.size).toBe(10);
  for (const [digest, text] of registry.blobs)
    expect(digest).toBe(`sha256:${createHash('sha256').update(text).digest('hex')}`);
});

test('a damaged layer is rejected until the registry is repaired', async () => {
  const pods = await new Pods({ faults: [nginx] }).run('web', nginx);
  expect(await pods.kubectl('describe pod web')).toMatch(
    /ref "layer-(sha256:\w+)": unexpected commit digest (?!\1)sha256:\w{64}, expected \1/,
  );
  expect(await pods.ssh('crictl images')).not.toContain('nginx');
  await pods.cluster.setFaults([]);
  await pods.cluster.until({ pod: 'web', phase: 'Running' });
});

test('pulling by digest gets the same image on another node, and an unknown digest fails', async () => {
  const pods = await new Pods().run('a', { image: 'nginx:1.27' });
  const image = pods.status('a')?.imageID ?? '';
  await pods.run('b', { image }, { nodeName: 'node-2' });
  expect(pods.status('b')).toMatchObject({ ready: true, imageID: image });
  await pods.run('c', { image: `nginx@sha256:${'0'.repeat(64)}` });
  expect(await pods.kubectl('describe pod c')).toContain('0000: not found');
});

test("a layer that the node already has isn't downloaded again", async () => {
  const pods = await new Pods({ images: { 'node-1': ['httpd'] } }).run('a', { image: 'redis' });
  const { requests } = await pods.cluster.pulls('redis');
  expect(requests.filter(({ what }) => what === 'layer')).toHaveLength(
    (await pods.cluster.layers('a')).image.length - 1,
  );
});

test("a container's changes are in its own layer, and a restart loses them", async () => {
  const pods = await (await new Pods().run('a', nginx)).run('b', nginx);
  await pods.sh('a', 'echo hi > /note; echo hi > /dev/shm/note; rm /etc/os-release');
  const [a, b] = [await pods.cluster.layers('a'), await pods.cluster.layers('b')];
  expect(a.image).toEqual(b.image);
  expect(a.container.files.filter((path) => !b.container.files.includes(path))).toEqual(['/note']);
  expect(a.container.deleted).toEqual(['/etc/os-release']);
  expect(await pods.ssh(`cat ${a.container.snapshot}/note ${a.image[0]?.snapshot}/etc/os-release`)).toMatch(
    /^hi\n.*Debian/,
  );
  await pods.ssh('crictl stop $(crictl ps -q --name a)');
  await pods.cluster.sleep('5s');
  expect((await pods.cluster.layers('a')).container).toMatchObject({ files: b.container.files, deleted: [] });
});

test.each([
  [0o755, { mountPath: '/scripts' }, 'Completed'],
  [0o644, { mountPath: '/scripts' }, 'exec: "/scripts/run": permission denied'],
  [0o755, { mountPath: '/etc/passwd' }, 'MS_RDONLY|MS_BIND|MS_REC: not a directory'],
])(
  'a script in a volume runs only with a suitable mode and mount path: %i, %j',
  async (defaultMode, mount, outcome) => {
    const pods = new Pods();
    await pods.cluster.create({
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'v' },
      data: { run: '#!/bin/sh\nexit $1' },
    });
    await pods.run(
      'a',
      { command: ['/scripts/run', '0'], volumeMounts: [{ name: 'v', ...mount }] },
      { restartPolicy: 'Never', volumes: [{ name: 'v', configMap: { name: 'v', defaultMode } }] },
    );
    expect(await pods.kubectl('describe pod a')).toContain(outcome);
  },
);
