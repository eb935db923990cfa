import { Cluster, display } from '#engine';
import { LimitRanger } from '../../../packages/simulator/src/apiserver/admission/on-demand/limit-ranger.ts';

const cluster = new Cluster({
  admission: { plugins: [LimitRanger] },
});
const limit = {
  type: 'Container',
  default: { cpu: '500m' },
  defaultRequest: { cpu: '100m' },
};
await cluster.create({
  apiVersion: 'v1',
  kind: 'LimitRange',
  metadata: { name: 'small' },
  spec: { limits: [limit] },
});
await cluster.kubectl('run web --image nginx');
display(cluster.admission('web'));
