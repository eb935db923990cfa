import type { QueueSortPlugin } from '#engine';
import { Cluster, display } from '#engine';

const LastCome: QueueSortPlugin = {
  name: 'LastCome',
  less: (a, b) => a.timestamp > b.timestamp,
};

const cluster = new Cluster({
  scheduler: { plugins: [{ plugin: LastCome }] },
});
const run = async (name: string, index: number) => {
  await cluster.sleep(`${100 * index}us`);
  await cluster.kubectl(`run ${name} --image nginx`);
};
await Promise.all(['ada', 'cem', 'bob', 'dot'].map(run));
await cluster.sleep('1s');
const cycles = cluster.trace.ofKind('cycle.started');
display(cycles.map(({ data }) => data.pod));
