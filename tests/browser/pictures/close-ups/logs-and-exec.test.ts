// @module-tag slow
import { expect, test } from 'vitest';
import { readSettings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/logs-and-exec.tsx';
import type { Solution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { play, programOf } from './play.ts';

const edit =
  (old: string, changed: string): Solution =>
  (text) =>
    text.replace(old, changed);
const exec = (command: string): Solution => edit('curl -sI localhost', command);
const LOGS = "display(await cluster.kubectl('logs";
const before = (place: string, calls: string[]): Solution =>
  edit(place, calls.map((call) => `await cluster.${call};\n`).join('') + place);
const beforeLogs = (...calls: string[]): Solution => before(LOGS, calls);

test('a request’s log line appears in the log file, and then in kubectl’s output', async () => {
  const drawn = await play(closeUp);
  expect(drawn.stops).toEqual(['Pod', 'Get', 'File', 'Call', 'Exec', 'Write', 'Logs']);
  expect(drawn.stops.map((stop) => drawn.at(stop).text.split('HEAD /').length - 1)).toEqual([
    0, 0, 0, 0, 0, 1, 2,
  ]);
});

test.each<[stop: string, expected: string, change: Solution]>([
  ['Exec', 'times out after 60 s', { stopped: 'node-1' }],
  ['Logs', 'times out after 30 s', { stopped: 'node-1' }],
  ['Logs', 'refused. The file is still there.', { stopped: 'kubelet/node-1' }],
  ['Logs', 'can’t ask it where the log file is', { stopped: 'containerd/node-1' }],
  ['Logs', 'its log file is gone from node-1', { isDeleted: true }],
  ['Logs', 'Running echo added nothing', exec('echo hello')],
  ['Write', 'adds 2 lines', exec('curl -s localhost/missing')],
  ['Exec', 'exits with code 7', exec('curl localhost:81')],
  ['Exec', 'runc starts true in the container.', exec('true')],
  ['Exec', 'can’t start in the container', exec('nope')],
  ['Logs', 'that file is empty', edit('image nginx', 'image busybox -- sleep 1h')],
  ['Logs', 'doesn’t call the node', edit('--tail 1', '--as jane')],
  ['Logs', 'takes the call for logs, but answers with an error', edit('--tail 1', '--previous')],
  ['Logs', 'keeps 0.log open', edit("--tail 1'", "-f', { interruptAfter: '1s' }")],
  ['Logs', '0.log is gone', beforeLogs("ssh('node-1', 'rm -r /var/log/pods/*; systemctl stop kubelet')")],
  [
    'Logs',
    'its file is still on node-1',
    beforeLogs("stop('kubelet/node-1')", "kubectl('delete pod nginx --force')"),
  ],
  ['Logs', 'which reads 1.log', beforeLogs("kubectl('exec nginx -- nginx -s quit')", "sleep('5s')")],
  [
    'Logs',
    'which reads 0.log',
    beforeLogs("kubectl('delete pod nginx')", "kubectl('run nginx --image nginx')", "sleep('5s')"),
  ],
])('at the stop %s, the picture says: %s', async (stop, expected, change) => {
  expect((await play(closeUp, change)).at(stop).text).toContain(expected);
});

test('the log shows its lines before exec runs, and keeps them with --follow', async () => {
  for (const change of [{}, edit("--tail 1'", "-f', { interruptAfter: '1s' }")]) {
    const drawn = await play(closeUp, change);
    for (const stop of ['File', 'Call', 'Logs'])
      expect(drawn.at(stop).text).toMatch(/nginx\/0.log \d+ lines …/);
  }
});

test('a log that no command has read is drawn as unread, not as empty', async () => {
  expect((await play(closeUp)).at('Pod').html).not.toContain('data-unread');
  expect((await play(closeUp, { stopped: 'kubelet/node-1' })).html).toContain('data-unread');
});

test.each([
  [1, ['etcd-1'], 'etcd is down'],
  [3, ['etcd-2'], 'reads 0.log'],
  [3, ['etcd-2', 'etcd-3'], 'etcd is down'],
])('with %i etcd members and %j stopped, the caption says: %s', async (members, stopped, expected) => {
  const stops = stopped.map((member) => `await cluster.stop('${member}');\n`).join('');
  const drawn = await play(closeUp, (text) =>
    text.replace('nodes: 1', `nodes: 1, etcd: { members: ${members} }`).replace(LOGS, stops + LOGS),
  );
  expect(drawn.caption).toContain(expected);
});

test('with two containers, the captions say whose log is drawn', async () => {
  const containers = ['nginx', 'redis'].map((name) => ({ name, image: name }));
  const run = `run nginx --image nginx --overrides '${JSON.stringify({ spec: { containers } })}'`;
  const drawn = await play(closeUp, (text) =>
    text.replace("'run nginx --image nginx'", JSON.stringify(run)).replace('--tail 1', '--all-containers'),
  );
  expect(drawn.at('Write').caption).toContain('to nginx/0.log');
  expect(drawn.caption).toMatch(/reads 2 files.*shows redis\/0.log/);
});

const DELETE = "kubectl('delete pod nginx --timeout 5s')";

test.each<[change: string, seen: RegExp, calls: string[]]>([
  ['the Pod is deleted and 0.log is removed', /no Pod.*not running.*0.log is gone/, [DELETE]],
  ['0.log is removed', /0.log is gone/, ["ssh('node-1', 'rm /var/log/pods/*/nginx/0.log')"]],
  ['the kubelet stops', /kubelet stopped/, ["ssh('node-1', 'systemctl stop kubelet')"]],
  ['containerd stops', /containerd stopped/, ["stop('containerd/node-1')"]],
  ['the API server stops', /nginx\/0.log/, ["stop('kube-apiserver')"]],
  ['node-1 loses its power and the container stops', /no power.*not running/, ["stop('node-1')"]],
  ['the container restarts', /old container/, ["ssh('node-1', 'pkill nginx')", "sleep('5s')"]],
  [
    'the kubelet stops, the Pod is marked for deletion, and 0.log is still there',
    /kubelet stopped.*nginx\/0.log/,
    ["stop('kubelet/node-1')", DELETE],
  ],
  ['a new Pod replaces nginx', /nginx\/0.log/, [DELETE, "kubectl('run nginx --image nginx')", "sleep('5s')"]],
])('the picture shows that after the last command, %s', async (change, pattern, calls) => {
  const drawn = await play(closeUp, before('const file', calls));
  expect(drawn.caption).toBe(`Later, ${change}.`);
  expect(drawn.text).toMatch(pattern);
  expect(drawn.at('Logs').text).toContain('which reads 0.log');
  expect(drawn.at('Logs').text).not.toContain('is gone');
});

test.each([
  { stopped: 'node-1' },
  { stopped: 'kubelet/node-1' },
  { stopped: 'containerd/node-1' },
  { isDeleted: true },
])(
  'the animation still ends at “Logs” if the cluster changes before the commands run: %o',
  async (change) => {
    expect((await play(closeUp, change)).stops.at(-1)).toBe('Logs');
  },
);

test('the controls write cluster.stop() before the deletion, whichever is used first', () => {
  const changes = [{ stopped: 'kubelet/node-1' }, { isDeleted: true }];
  for (const order of [changes, changes.toReversed()]) {
    const text = order.reduce(
      (program, change) => withSettings(program, change, closeUp.settings),
      programOf(closeUp),
    );
    expect(text).toMatch(/until.*\n.*stop\(.*\n.*delete pod/);
    expect(readSettings(text, closeUp.settings)).toEqual({ stopped: 'kubelet/node-1', isDeleted: true });
  }
});
