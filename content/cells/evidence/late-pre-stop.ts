import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl(
  'create deployment web --image nginx --replicas 2',
);
await cluster.kubectl('expose deployment web --port 80');
await cluster.sleep('4s');
const loop = `while true; do
  wget -qO /dev/null -T 1 web & sleep 0.05
done`;
await cluster.kubectl(
  `run client --image busybox -- sh -c '${loop}'`,
);
await cluster.sleep('3s');

async function rollOut(title: string, command: string) {
  const start = cluster.now;
  await cluster.kubectl(command);
  await cluster.kubectl('rollout status deployment web');
  await cluster.sleep('7s');
  const loses = cluster.trace
    .ofKind('traffic.sent')
    .filter(({ at }) => at > start)
    .some(({ data }) => data.outcome !== 'answered');
  display(`${title}: ${loses ? 'loses requests' : 'no loss'}`);
}

const lifecycle = { preStop: { sleep: { seconds: 5 } } };
const containers = [{ name: 'nginx', lifecycle }];
const patch = JSON.stringify({
  spec: { template: { spec: { containers } } },
});
await rollOut('First', `patch deployment web -p '${patch}'`);
await rollOut('Second', 'rollout restart deployment web');
