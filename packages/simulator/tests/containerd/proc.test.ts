/** Tests what a container can see in /proc/PID of another container's process. */
import { beforeAll, expect, test } from 'vitest';
import { Cluster } from '#engine';

const POD = `apiVersion: v1
kind: Pod
metadata: {name: app}
spec:
  shareProcessNamespace: true
  volumes: [{name: data, emptyDir: {}}]
  containers:
  - name: target
    image: busybox
    workingDir: /data
    command: [sh, -c, 'echo hi > note; echo $$$$ > /dev/shm/pid; sleep 999']
    securityContext: {readOnlyRootFilesystem: true}
    volumeMounts: [{name: data, mountPath: /data}]
  - {name: root, image: busybox, command: [sleep, '999']}
  - {name: user, image: busybox, command: [sleep, '999'], securityContext: {runAsUser: 1000}}
  - {name: weaker, image: busybox, command: [sleep, '999'], securityContext: {capabilities: {drop: [KILL]}}}
  - {name: tracer, image: busybox, command: [sleep, '999'], securityContext: {capabilities: {add: [SYS_PTRACE]}}}
`;
const DENIED = /Permission denied/;

const cluster = new Cluster({ nodes: 1 });

beforeAll(async () => {
  await cluster.kubectl('apply -f -', { stdin: POD });
  await cluster.until({ pod: 'app', condition: 'Ready' });
});

test.each([
  ['root', 'cat $target/root/data/note $target/cwd/note', /^hi\nhi\n$/],
  ['root', 'readlink $target/root $target/cwd', /^\/\n\/data\n$/],
  ['root', 'cd $target/root/data; echo new > $target/cwd/new; cat new', /^new\n$/],
  ['root', 'touch $target/root/etc/new', /Read-only file system/],
  ['root', 'echo own > /proc/self/root/tmp/own; cat /tmp/own', /^own\n$/],
  ['root', 'find $target -name note; echo done', /^done\n$/],
  ['root', 'cat /proc/1/comm', /^pause\n$/],
  ['root', 'echo hi > /proc/1/fd/1', DENIED],
  ['root', 'cat /proc/1/environ', DENIED],
  ['root', 'ls /proc/1/root/', DENIED],
  ['root', 'readlink /proc/1/ns/net || echo failed', /^failed/],
  ['root', 'readlink $target/comm || echo failed', /^failed/],
  ['user', 'ls $target/fd', DENIED],
  ['user', 'echo hi > /dev/stdout', /^hi\n$/],
  ['weaker', 'cat $target/root/data/note', DENIED],
  ['tracer', 'echo hi > /proc/1/fd/1', /^$/],
])('in the container "%s", the output of `%s` matches %s', async (container, line, expected) => {
  const { stdout, stderr } = await cluster.kubectl(
    `exec app -c ${container} -- sh -c 'target=/proc/$(cat /dev/shm/pid); ${line}'`,
  );
  expect(stdout + stderr).toMatch(expected);
});

test('a node can read its containers’ files through /proc/PID/root', async () => {
  expect((await cluster.ssh('node-1', 'cat /proc/*/root/data/note')).stdout).toContain('hi\n');
});

test('/proc/net/tcp lists the listening sockets in hex', async () => {
  const listen = 'httpd -p 8080; httpd -p 127.0.0.1:81; sleep 1';
  const { stdout } = await cluster.kubectl(`exec app -c root -- sh -c '${listen}; cat /proc/net/tcp'`);
  expect(stdout.split('\n').map((row) => row.slice(0, 36))).toEqual([
    '  sl  local_address rem_address   st',
    '   0: 00000000:1F90 00000000:0000 0A',
    '   1: 0100007F:0051 00000000:0000 0A',
    '',
  ]);
});

test.each(['/proc/self/exe', '/proc/1/limits', '/proc/net/dev', '/proc/self/fd/1'])(
  'a note says that %s isn’t simulated',
  async (path) => {
    const line = `exec app -c root -- readlink ${path}`;
    expect(await cluster.prompt({ kind: 'kubectl', line }, async () => 'go on')).toMatchObject({
      stderr: expect.stringContaining("doesn't simulate"),
    });
  },
);
