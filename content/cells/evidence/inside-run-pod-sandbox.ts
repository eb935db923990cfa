import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({
  pod: 'nginx',
  condition: 'PodReadyToStartContainers',
});

const start = cluster.trace.ofKind('cri.called')[0]?.at ?? 0;
for (const { at, kind, data } of cluster.trace) {
  let what = '';
  if (kind === 'namespace.created')
    what = 'new network namespace';
  if (kind === 'cni.called')
    what = `${data.plugin} ${data.command}`;
  if (kind === 'image.created')
    what = `downloaded ${data.image}`;
  if (kind === 'runc.called') what = `runc ${data.operation}`;
  const time = `${Math.round((at - start) / 1000)} ms`;
  if (what) console.log(time.padStart(7), what);
}
