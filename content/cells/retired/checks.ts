import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ time: '2s' });

const checks = cluster.trace.ofKind('pleg.checked');
for (const { at, data } of checks) {
  const what = data.pod ?? 'all containers';
  const found = data.changed ? 'a change' : 'nothing new';
  display(`${Math.round(at / 1000)} ms, ${what}: ${found}`);
}
