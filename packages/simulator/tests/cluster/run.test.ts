import { expect, test } from 'vitest';
import { Cluster, display, host } from '#engine';

test('cluster.run passes the container and the spec to kubectl run, with special characters intact', async () => {
  const cluster = new Cluster();
  const command = ['sh', '-c', `echo 'a b' "$HOME" | cat`];
  const result = await cluster.run(
    'app',
    { image: 'busybox', command },
    { nodeName: 'node-2' },
    '--labels a=b',
  );
  expect(result.stdout).toBe('pod/app created\n');
  expect(cluster.pod('app')).toMatchObject({
    metadata: { labels: { a: 'b' } },
    spec: { nodeName: 'node-2', containers: [{ name: 'app', image: 'busybox', command }] },
  });
});

test('cluster.run with only an image runs kubectl run without --overrides', async () => {
  const cluster = new Cluster();
  await cluster.run('nginx', { image: 'nginx' });
  expect(cluster.trace.ofKind('command.started')[0]?.data.line).toBe('kubectl run nginx --image nginx');
});

test('display shows what a command printed', async () => {
  const shown: string[] = [];
  host.output = (_view, text) => void shown.push(text);
  display(await new Cluster().kubectl('get pod nope'));
  expect(shown).toEqual(['Error from server (NotFound): pods "nope" not found']);
});
