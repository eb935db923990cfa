import { Cluster, display, type PreBindPlugin, type ReservePlugin, Status } from '#engine';

let taken = 0;
const Seats: ReservePlugin & PreBindPlugin = {
  name: 'Seats',
  reserve(pod) {
    if (taken === 2) return Status.unschedulable('no seats left');
    taken++;
    return undefined;
  },
  unreserve(pod) {
    taken--;
  },
  preBind: (pod) => (pod.metadata.name === 'unlucky' ? Status.unschedulable('bad luck') : undefined),
};

const cluster = new Cluster({ scheduler: { plugins: [{ plugin: Seats }] } });
for (const name of ['ann', 'unlucky', 'bea', 'cat']) {
  await cluster.kubectl(`run ${name} --image nginx`);
  // Keep this short, because while a seat is free, the scheduler retries unlucky every few milliseconds.
  await cluster.sleep('200ms');
}
display((await cluster.kubectl('get pods')).stdout);
