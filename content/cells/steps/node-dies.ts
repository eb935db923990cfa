import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 2 });
await cluster.kubectl(
  'create deployment web --image nginx --replicas 2',
);
await cluster.until({ time: '32s' });

const failure = 'power';
const downSeconds = 3600;
const faults = {
  power: { component: 'node-1' },
  network: { node: 'node-1' },
  kubelet: { component: 'kubelet/node-1' },
};
await cluster.setFaults([faults[failure]]);
const end = downSeconds < 420 ? 420 : 360;
for (let second = 10; second <= end; second += 10) {
  await cluster.sleep('10s');
  if (second >= downSeconds) await cluster.setFaults([]);
  if ([180, 360, 420].includes(second)) await look(second);
}

/** Compares what kubectl shows with what really runs. */
async function look(second: number) {
  const { stdout } = await cluster.kubectl('get pods');
  const shown = stdout.match(/(?<=\d\/\d +)\w+/g) ?? [];
  const events = cluster.trace.ofKind('container.state');
  const running = new Set<string>();
  for (const { data } of events)
    if (data.state !== 'running') running.delete(data.id);
    else if (data.container === 'nginx') running.add(data.id);
  display(
    `${second / 60}:00  kubectl: ${shown.sort().join(', ')}\n` +
      `      really running: ${running.size}`,
  );
}
