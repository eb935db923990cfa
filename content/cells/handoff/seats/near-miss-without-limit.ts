import { Cluster, display, type PreBindPlugin, type ReservePlugin, Status } from '#engine';

const seats = new Set<string>();
const Seats: ReservePlugin & PreBindPlugin = {
  name: 'Seats',
  reserve({ metadata: { uid = '' } }) {
    seats.add(uid);
  },
  unreserve({ metadata: { uid = '' } }) {
    seats.delete(uid);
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
