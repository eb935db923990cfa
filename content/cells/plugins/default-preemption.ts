import { Cluster, display } from '#engine';
import { DefaultPreemption } from '../../../packages/simulator/src/scheduler/plugins/default-preemption.ts';

const cluster = new Cluster({
  nodes: [{ name: 'only', cpu: '2' }],
  scheduler: { plugins: [{ plugin: DefaultPreemption }] },
});
const resources = { requests: { cpu: '1500m' } };
const containers = [{ name: 'app', image: 'nginx', resources }];
const run = (name: string, spec = {}) =>
  cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name },
    spec: { containers, ...spec },
  });
await run('humble');
await cluster.until({ pod: 'humble', phase: 'Running' });
await run('critical', {
  priorityClassName: 'system-cluster-critical',
});
await cluster.sleep('1s');
display((await cluster.kubectl('get pods')).stdout);
const [preemption] = cluster.trace.ofKind('nodes.postfiltered');
display(preemption?.data);
