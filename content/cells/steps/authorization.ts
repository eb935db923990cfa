import type { AuthorizerAttributes } from '#engine';
import {
  allow,
  Cluster,
  deny,
  display,
  noOpinion,
} from '#engine';

// Your authorizer is asked before RBAC.
function authorize({ user, verb }: AuthorizerAttributes) {
  if (user.name === 'on-call') return allow('emergency access');
  if (user.name === 'jane' && verb === 'delete')
    return deny('Jane is new here');
  return noOpinion();
}

const authorizers = [{ name: 'Yours', authorize }];
const cluster = new Cluster({ authorizers });
await cluster.kubectl('create -f role.yaml -f secret.yaml');
display(await cluster.kubectl('create -f pod.yaml'));
await cluster.until({ pod: 'nginx', settled: true });
display(await cluster.kubectl('get pods --as jane'));
