/**
 * Tests that a container's bad arguments, variables or limits get the real error or a "not simulated" note.
 */
import { expect, test } from 'vitest';
import { type Container, host } from '#engine';
import { Pods } from '../containerd/pods.ts';

const startPod = (container: Partial<Container>): Promise<Pods> =>
  new Pods({ nodes: 1 }).run('web', { image: 'nginx', ...container }, { restartPolicy: 'Never' });

test.each([
  ['nginx', ['-v'], 127, '/docker-entrypoint.sh: 47: exec: -v: not found'],
  ['nginx', ['/etc/passwd'], 126, '/docker-entrypoint.sh: 47: exec: /etc/passwd: Permission denied'],
  ['nginx:alpine', ['npm'], 127, '/docker-entrypoint.sh: exec: line 47: npm: not found'],
  ['nginx:alpine', ['-d'], 2, '/docker-entrypoint.sh: exec: line 47: illegal option -d'],
  ['redis', ['nope'], 127, '/usr/local/bin/docker-entrypoint.sh: exec: nope: not found'],
  ['nginx', ['nginx', '-g', 'daemon', 'off;'], 1, 'nginx: invalid option: "off;"'],
  ['nginx', ['nginx', '--port', '81'], 1, 'nginx: invalid option: "-"'],
  ['nginx', ['nginx', '-g'], 1, 'nginx: option "-g" requires parameter'],
  ['nginx', ['nginx', '-g', 'daemon of;'], 1, 'it must be "on" or "off" in command line'],
  ['nginx', ['nginx', '-g', 'listen 81;'], 1, '"listen" directive is not allowed here in command line'],
  ['nginx', ['nginx', '-g', 'pid /tmp/a;'], 1, '"pid" directive is duplicate in /etc/nginx/nginx.conf:6'],
  ['nginx', ['sh', '-c'], 2, 'sh: 0: -c requires an argument'],
  ['nginx', ['bash', '-c'], 2, 'bash: -c: option requires an argument'],
  ['nginx', ['bash', '-c echo hi'], 2, 'bash: - : invalid option'],
  ['nginx', ['sh', 'echo hi'], 2, 'sh: 0: cannot open echo hi: No such file'],
  ['nginx', ['bash', 'echo hi'], 127, 'bash: echo hi: No such file or directory'],
  ['nginx', ['bash', 'sleep', '5'], 126, '/usr/bin/sleep: /usr/bin/sleep: cannot execute binary file'],
  ['busybox', ['sh', 'pwd'], 2, "sh: can't open 'pwd': No such file or directory"],
  ['nginx', ['/bin/sh', '-c', 'nope'], 127, '/bin/sh: 1: nope: not found'],
  ['nginx', ['sh', '-c', 'exec nope'], 127, 'sh: 1: exec: nope: not found'],
  ['nginx', ['bash', '-Eeuo', 'pipefail', '-c', 'nope'], 127, 'bash: line 1: nope: command not found'],
  ['nginx', ['bash', '-c', './a.sh'], 127, 'bash: line 1: ./a.sh: No such file or directory'],
])(
  '%s with the arguments %j fails with the real message and exit code',
  async (image, args, exitCode, message) => {
    const pods = await startPod({ image, args });
    expect((await pods.kubectl('logs web')).slice(-message.length)).toBe(message);
    expect(pods.status('web')?.state?.terminated?.exitCode).toBe(exitCode);
  },
);

const limited = (cpu: string) => ({ resources: { requests: { cpu: '1' }, limits: { cpu } } });

test.each([
  [{ args: ['nginx', '-g', 'deamon off;'] }, 'the directive deamon'],
  [{ args: ['date'], env: [{ name: 'TZ', value: 'Asia/Tokyo' }] }, 'time zones'],
  [{ args: ['nginx', '-t'], env: [{ name: 'TZ', value: 'EST5' }] }, 'time zones'],
  [{ args: ['date'], env: [{ name: 'TZ', value: 'UTC' }] }, undefined],
  [{ args: ['date', '-u', '+%T %%'], env: [{ name: 'TZ', value: 'EST5' }] }, undefined],
  [{ args: ['date', '+%V'] }, '%V in the arguments of date'],
  [{ args: ['bash', '-c', '</dev/tcp/localhost/80'] }, '/dev/tcp'],
  [{ args: ['nginx', '-t', '-g', 'worker_procesess 2;'] }, 'the directive worker_procesess'],
  [limited('200Mi'), 'a CPU limit of 200Mi'],
  [limited('100Mi'), undefined],
])('the container %j gets a "not simulated" note only if one applies (%s)', async (container, topic) => {
  const notes: string[] = [];
  host.note = (text) => void notes.push(text);
  await startPod(container);
  expect(notes).toEqual(topic ? [expect.stringContaining(topic)] : []);
});
