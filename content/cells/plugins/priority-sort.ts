import { Cluster, display } from '#engine';
import { PrioritySort } from '../../../packages/simulator/src/scheduler/plugins/priority-sort.ts';

const cluster = new Cluster({
  scheduler: { plugins: [{ plugin: PrioritySort }] },
});
const containers = [{ name: 'app', image: 'nginx' }];
const run = (name: string, spec = {}) =>
  cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers, ...spec },
  });
// While the first Pod is being scheduled, the other two wait.
await Promise.all([
  run('first'),
  run('plain'),
  run('critical', {
    priorityClassName: 'system-cluster-critical',
  }),
]);
await cluster.until({
  pod: 'plain',
  condition: 'PodScheduled',
});
for (const { data } of cluster.trace.ofKind('cycle.started'))
  display(data.pod);
