import { Cluster, display } from '#engine';
import { RBAC } from '../../../packages/simulator/src/apiserver/authorizers/rbac.ts';

const cluster = new Cluster({ authorizers: [RBAC] });
const binding = 'jane --clusterrole view --user jane';
await cluster.kubectl(`create rolebinding ${binding}`);

for (const namespace of ['default', 'kube-system']) {
  const command = `get pods -n ${namespace} --as jane`;
  const { stdout, stderr } = await cluster.kubectl(command);
  display(stdout + stderr);
}
