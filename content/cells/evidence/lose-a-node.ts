import { Cluster, display } from '#engine';

const failure: 'power' | 'network' | 'kubelet' = 'power';
const downSeconds = 3600;
const lookSeconds = 180;

const faults = {
  power: { component: 'node-1' },
  network: { node: 'node-1' },
  kubelet: { component: 'kubelet/node-1' },
};
const cluster = new Cluster({ nodes: 2 });
await cluster.kubectl(
  'create deployment web --image nginx --replicas 2',
);
await cluster.until({ time: '32s' });
await cluster.setFaults([faults[failure]]);

// Seven minutes pass, ten seconds at a time. You look once.
for (let second = 0; second <= 420; second += 10) {
  if (second === downSeconds) await cluster.setFaults([]);
  if (second === lookSeconds)
    display((await cluster.kubectl('get nodes,pods')).stdout);
  if (second < 420) await cluster.sleep('10s');
}
