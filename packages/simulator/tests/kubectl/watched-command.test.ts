/** Tests long-running commands at a terminal: their streamed output, and Ctrl-C. */
import { expect, test } from 'vitest';
import { Cluster, type CommandProgress, formatEvent } from '#engine';

const RUN = 'run nginx --image nginx';

test('get -w prints each change as it happens, until it is interrupted', async () => {
  const cluster = new Cluster();
  await cluster.kubectl(RUN);
  const seen: CommandProgress[] = [];
  const { stdout, stderr, exitCode } = await cluster.kubectl('get pods -w', {
    terminal: {
      pace: async (progress) => {
        seen.push(progress);
        return seen.length === 8 ? 'interrupt' : 'go on';
      },
    },
  });
  expect(seen.map((progress) => progress.stdout).join('')).toBe(stdout);
  expect(seen.every(({ streams }) => streams)).toBe(true);
  expect(seen[0]?.stdout).toMatch(/^NAME +READY +STATUS +RESTARTS +AGE\nnginx +0\/1 +\S+ +0 +0s\n/);
  expect(stdout).toMatch(/\nnginx +1\/1 +Running +0 +\ds\n/);
  expect([stderr, exitCode]).toEqual(['', 1]);
});

test('interrupting get -w closes the watch on the server', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('get pods -w', { interruptAfter: '2s' });
  const opened = cluster.trace
    .ofKind('watch.opened')
    .findLast(({ data }) => data.watcher === 'kubernetes-admin');
  expect(cluster.trace.ofKind('watch.closed').some(({ data }) => data.watch === opened?.data.watch)).toBe(
    true,
  );
});

test('a slow terminal doesn’t change the trace', async () => {
  const run = async (options: Parameters<Cluster['kubectl']>[1]) => {
    const cluster = new Cluster();
    for (const line of [RUN, 'wait --for=condition=Ready pod/nginx', 'delete pod nginx'])
      await cluster.kubectl(line, options);
    return cluster.trace.events.map(formatEvent);
  };
  const slow = { pace: () => new Promise<'go on'>((resolve) => setTimeout(() => resolve('go on'), 2)) };
  expect(await run({ terminal: slow })).toEqual(await run({}));
});

test('an interrupted kubectl wait exits with 1 during a watch, and with 130 otherwise', async () => {
  const cluster = new Cluster();
  await cluster.kubectl(RUN);
  for (const [line, exitCode] of [
    ['wait --for=delete pod/nginx --timeout=1h', 1],
    ['wait --for=create pod/other --timeout=1h', 130],
  ] as const) {
    const before = cluster.now;
    expect(await cluster.kubectl(line, { interruptAfter: '20s' })).toEqual({
      stdout: '',
      stderr: '',
      exitCode,
    });
    expect(cluster.now - before).toBeLessThan(21_000_000);
  }
});

test('cluster.until waits for a simulated time, and rejects one in the past', async () => {
  const cluster = new Cluster();
  await cluster.until({ time: '12.5s' });
  expect(cluster.now).toBe(12_500_000);
  await cluster.until({ time: '12.5s' });
  await expect(cluster.until({ time: '3s' })).rejects.toThrow(
    "It's too late to wait for 3s, because the cluster's clock is already at 12.5s.",
  );
});
