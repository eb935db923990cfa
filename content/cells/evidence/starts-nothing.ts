import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });

for (const { at, kind, step, data } of cluster.trace) {
  if (step < 20 || step > 21) continue;
  let what = '';
  if (kind === 'cri.called') what = data.method;
  if (kind === 'runc.called') what = `  runc ${data.operation}`;
  if (kind === 'container.state')
    what = `  container ${data.state}`;
  const time = `${Math.round(at / 1000)} ms`.padStart(7);
  if (what) console.log(time, what);
}
