import { Cluster, formatDuration } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run web --image nginx');
await cluster.until({ pod: 'web', phase: 'Running' });
await cluster.kubectl('delete pod web');

const calls = cluster.trace.ofKind('runc.called');
for (const { at, data } of calls) {
  const words = data.argv
    .slice(3)
    .filter((word) => !/^--|\//.test(word))
    .map((word) => word.slice(0, 8));
  console.log(
    formatDuration(at).padStart(10),
    'runc',
    ...words,
  );
}
