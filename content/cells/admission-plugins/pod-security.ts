import { Cluster, display } from '#engine';
import { PodSecurity } from '../../../packages/simulator/src/apiserver/admission/plugins/pod-security.ts';

const cluster = new Cluster({
  admission: { plugins: [PodSecurity] },
});
const labels = {
  'pod-security.kubernetes.io/enforce': 'restricted',
};
await cluster.create({
  apiVersion: 'v1',
  kind: 'Namespace',
  metadata: { name: 'strict', labels },
});
const command = 'run web --image nginx -n strict';
const { stderr } = await cluster.kubectl(command);
display(stderr);
