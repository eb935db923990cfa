import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });

const requests = cluster.trace.ofKind('request.sent');
for (const { at, actor, data } of requests) {
  if (actor !== 'kubelet/node-1') continue;
  const time = `${Math.round(at / 1000)} ms`.padStart(7);
  const what = data.path.replace(/^.*?default\//, '');
  const { reason } = (data.body ?? {}) as { reason?: string };
  console.log(time, data.method, what, reason ?? '');
}
