import { Cluster, display } from '#engine';
import { SystemMasters } from '../../../packages/simulator/src/apiserver/authorizers/system-masters.ts';

const cluster = new Cluster({ authorizers: [SystemMasters] });
await cluster.kubectl('get nodes');
// Without SystemMasters, RBAC decides, and gives a reason.
for (const { data } of cluster.trace.ofKind(
  'request.authorized',
))
  display({ allowed: data.allowed, reason: data.reason });
