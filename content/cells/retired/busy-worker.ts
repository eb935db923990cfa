import { Cluster } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
for (const color of ['red', 'green', 'blue'])
  await cluster.kubectl(
    `label pod nginx color=${color} --overwrite`,
  );
await cluster.until({ pod: 'nginx', phase: 'Running' });

const events = cluster.trace.ofKind(
  'kubelet.pod',
  'sync.started',
  'sync.finished',
);
for (const { at, kind, data } of events) {
  let what = '';
  if ('operation' in data) what = data.operation;
  if ('updateType' in data) what = data.updateType;
  const time = `${Math.round(at / 1000)} ms`.padStart(7);
  console.log(time, kind, what);
}
