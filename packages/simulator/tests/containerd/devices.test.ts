/** Tests which devices a container has in /dev, and which it may open. */
import { expect, test } from 'vitest';
import { Pods } from './pods.ts';

const privileged = { securityContext: { privileged: true } };

test("a privileged container has the node's devices, and can mount its disk", async () => {
  const pods = await new Pods().run('root', privileged);
  const { linux } = await pods.cluster.containerSpec('root');
  expect(linux.devices).toContainEqual(expect.objectContaining({ path: '/dev/vda1', type: 'b' }));
  expect(await pods.sh('root', 'mount /dev/vda1 /mnt; echo hi > /mnt/tmp/note; cat /mnt/etc/hostname')).toBe(
    'node-1',
  );
  expect(await pods.ssh('cat /tmp/note')).toBe('hi');
});

test('an unprivileged container can create a device file, but its cgroup blocks opening it', async () => {
  const pods = await new Pods().run('plain');
  expect(await pods.sh('plain', 'ls /dev/vda1')).toContain('No such file');
  expect(await pods.sh('plain', 'mknod /tmp/disk b 254 1; cat /tmp/disk')).toContain(
    'Operation not permitted',
  );
  expect(await pods.sh('plain', 'mknod /tmp/zero c 1 5; head -c 3 /tmp/zero | wc -c')).toBe('3');
});

test('an ordinary container can use /dev/urandom, /dev/full and the standard streams', async () => {
  const pods = await new Pods().run('plain');
  expect(await pods.sh('plain', 'head -c 9 /dev/urandom | base64')).toMatch(/^[\w+/]{12}$/);
  expect(await pods.sh('plain', 'echo x > /dev/full')).toContain('No space left on device');
  expect(await pods.sh('plain', 'echo in | cat /dev/stdin > /dev/stdout')).toBe('in');
  expect(await pods.sh('plain', 'echo logged > /proc/1/fd/1')).toBe('');
  expect(await pods.kubectl('logs plain')).toBe('logged');
  expect((await pods.cluster.kubectl('exec plain -- sh -c "echo no > /dev/stderr"')).stderr).toBe('no\n');
});

test.each([
  ['/etc', 'Directory', undefined],
  ['/dev/kmsg', 'CharDevice', undefined],
  ['/etc', 'File', '/etc is not a file'],
  ['/etc/hostname', 'DirectoryOrCreate', '/etc/hostname is not a directory'],
  ['/dev/kmsg', 'BlockDevice', '/dev/kmsg is not a block device'],
])('a hostPath volume at %s is checked against its type %s', async (path, type, why) => {
  const pods = await new Pods().run(
    'host',
    { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
    { volumes: [{ name: 'v', hostPath: { path, type } }] },
  );
  expect(await pods.kubectl('get events')).toContain(why ?? 'Container started');
});

test('a ConfigMap volume is read-only, and a new subPath has the mode of its volume', async () => {
  const pods = new Pods();
  await pods.kubectl('create configmap settings');
  await pods.run(
    'user',
    {
      securityContext: { runAsUser: 1000 },
      volumeMounts: [
        { name: 'settings', mountPath: '/settings' },
        { name: 'scratch', mountPath: '/part', subPath: 'part' },
      ],
    },
    {
      volumes: [
        { name: 'settings', configMap: { name: 'settings' } },
        { name: 'scratch', emptyDir: {} },
      ],
    },
  );
  expect(await pods.sh('user', 'touch /part/new /settings/new')).toBe(
    'touch: /settings/new: Read-only file system',
  );
});

async function withClaim(volumeMode: string): Promise<Pods> {
  const pods = new Pods();
  const common = { accessModes: ['ReadWriteOnce'], volumeMode, storageClassName: 'manual' };
  const metadata = { name: 'disk' };
  const storage = { storage: '1Mi' };
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'Exists' }] }];
  const local = { local: { path: '/dev/vdb' }, nodeAffinity: { required: { nodeSelectorTerms } } };
  for (const [kind, spec] of Object.entries({
    PersistentVolume: { ...common, ...local, capacity: storage },
    PersistentVolumeClaim: { ...common, resources: { requests: storage } },
  }))
    await pods.cluster.create({ apiVersion: 'v1', kind, metadata, spec } as never);
  await pods.cluster.sleep('20s');
  return pods;
}

const asDevice = { volumeDevices: [{ name: 'v', devicePath: '/dev/xvda' }] };
const claim = (readOnly = false) => ({
  volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'disk', readOnly } }],
});

test('a block volume keeps its data between Pods, and the cgroup blocks access to other disks', async () => {
  const pods = await (await withClaim('Block')).run('writer', asDevice, claim());
  const { linux } = await pods.cluster.containerSpec('writer');
  const numbers = { type: 'b', major: 254, minor: 16 };
  expect(linux.devices).toEqual([{ path: '/dev/xvda', ...numbers, fileMode: 0o660, uid: 0, gid: 6 }]);
  expect(linux.resources.devices).toEqual([
    { allow: false, access: 'rwm' },
    { allow: true, ...numbers, access: 'mrw' },
  ]);
  expect(await pods.sh('writer', 'echo hello > /dev/xvda; ls -l /dev/xvda')).toMatch(/^brw-rw----/);
  expect(await pods.sh('writer', 'mknod /tmp/disk b 254 1; cat /tmp/disk')).toContain('not permitted');
  await pods.run('reader', { ...asDevice, image: 'nginx' }, claim(true));
  expect(await pods.sh('reader', 'head -c 5 /dev/xvda')).toBe('hello');
  expect(await pods.sh('reader', 'echo no > /dev/xvda')).toContain('Operation not permitted');
});

test.each([
  ['Block', 'volumeMounts', { volumeMounts: [{ name: 'v', mountPath: '/v' }] }],
  ['Filesystem', 'volumeDevices', asDevice],
])('a volume with volumeMode %s fails to mount if it’s listed in %s', async (mode, list, container) => {
  const pods = await (await withClaim(mode)).run('wrong', container, claim());
  expect(await pods.kubectl('get events')).toContain(
    `volume v has volumeMode ${mode}, but is specified in ${list}`,
  );
  expect(pods.status('wrong')?.state?.waiting?.reason).toBe('ContainerCreating');
});
