// @module-tag slow
/** Tests which program becomes PID 1, and how it handles SIGTERM. Expected results come from real shells. */
import { expect, test } from 'vitest';
import { Cluster } from '#engine';

/** Runs the command in a Pod. Returns the name of PID 1, and whether the deletion takes the grace period. */
async function runAndDelete(image: string, command: readonly string[]) {
  const cluster = new Cluster({ nodes: 1 });
  const spec = { containers: [{ name: 'app', image, command }] };
  await cluster.create({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'app' }, spec });
  await cluster.until({ pod: 'app', phase: 'Running' });
  const before = cluster.now;
  await cluster.kubectl('delete pod app');
  const [signaled] = cluster.trace.ofKind('container.signaled');
  const first = signaled?.data.processes.find(({ pid }) => pid === 1)?.command;
  return { first, isSlow: cluster.now - before > 29e6 };
}

test.each([
  // The script, whether bash execs sleep (making it PID 1), and whether busybox's shell does.
  ['sleep 99', true, true],
  ['true; A=1 sleep 99', true, true],
  ['true && sleep 99', true, true],
  ['true\ntrue && sleep 99', true, true],
  ['true; true && sleep 99', false, true],
  ['sleep 99 2>/dev/null', false, true],
  ['sleep 99\n', true, false],
  ['sleep 99\n# done', false, false],
  ['sleep 98 & sleep 99', false, true],
  ['sleep 98 &\nsleep 99', true, true],
  ["trap '' TERM; sleep 99", true, true],
  ['trap true TERM; sleep 99', false, false],
  ['if true; then sleep 99; fi', false, true],
  ['{ sleep 99; }', false, true],
  ['(sleep 99)', false, true],
  ['f() { sleep 99; }; f', false, false],
  ['eval sleep 99', false, false],
  ['env A=1 nohup sleep 99', true, true],
])('each shell leaves the expected program as PID 1 for the script %j', async (script, inBash, inBusybox) => {
  expect((await runAndDelete('debian', ['sh', '-c', script])).first).toBe('sh');
  expect((await runAndDelete('debian', ['bash', '-c', script])).first).toBe(inBash ? 'sleep' : 'bash');
  expect((await runAndDelete('busybox', ['sh', '-c', script])).first).toBe(inBusybox ? 'sleep' : 'sh');
});

const server = "require('http').createServer(() => {}).listen(3000)";

test.each([
  ['nginx', ['sh', '-c', "nginx -g 'daemon off;'"], true],
  ['nginx', ['sh', '-c', "exec nginx -g 'daemon off;'"], false],
  ['nginx', ['bash', '-c', "nginx -g 'daemon off;'"], false],
  ['nginx:alpine', ['sh', '-c', "nginx -g 'daemon off;'"], false],
  ['debian', ['sh', '-c', 'trap true EXIT; sleep 99'], true],
  ['debian', ['bash', '-c', 'trap true EXIT; sleep 99'], false],
  ['node:22', ['node', '-e', server], true],
  ['node:22', ['node', '-e', `process.on('SIGTERM', () => process.exit()); ${server}`], false],
  ['node:22', ['tini', '--', 'node', '-e', server], false],
])(
  'whether deleting a %s Pod that runs %j takes the whole grace period: %s',
  async (image, command, isSlow) => {
    expect(await runAndDelete(image, command)).toMatchObject({ isSlow });
  },
);
