import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });

const calls = cluster.trace.ofKind(
  'cni.called',
  'cni.answered',
);
for (const { at, data } of calls) {
  const time = `${Math.round(at / 1000)} ms`;
  const arrow = 'stdin' in data ? '→' : '←';
  const json = JSON.stringify(data);
  const [, address = ''] = /"address":"(.*?)"/.exec(json) ?? [];
  console.log(time, arrow, data.plugin, data.command, address);
}
