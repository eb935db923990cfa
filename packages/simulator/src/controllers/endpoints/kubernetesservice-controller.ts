/**
 * Recreates the `kubernetes` Service and its endpoints if they're deleted. Pods use it to reach the API
 * server. On a real cluster, this is part of kube-apiserver, which checks every ten seconds.
 * Source: pkg/controlplane/controller/kubernetesservice, 1.36.4.
 */
import { type KubeObject, objectKey } from '../../api/object.ts';
import { apiServerEndpointSlice, apiServerEndpoints } from '../../api/own-endpoints.ts';
import { micros, seconds } from '../../sim/time.ts';
import type { ControllerContext } from '../controller-context.ts';

const CHECK_INTERVAL = seconds(10);
const NAME = 'default/kubernetes';

const service: KubeObject = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: {
    name: 'kubernetes',
    namespace: 'default',
    labels: { component: 'apiserver', provider: 'kubernetes' },
  },
  spec: {
    ports: [{ name: 'https', protocol: 'TCP', port: 443, targetPort: 6443 }],
    clusterIP: '10.96.0.1',
    ipFamilyPolicy: 'SingleStack',
    sessionAffinity: 'None',
    type: 'ClusterIP',
  },
} as KubeObject;

export function startController({ sim, client, watch, queue }: ControllerContext): void {
  const timeUntilNextCheck = () => micros(CHECK_INTERVAL - (sim.now % CHECK_INTERVAL));
  const deleted = (object: KubeObject): void => {
    if (objectKey(object) === NAME) work.addAfter(NAME, timeUntilNextCheck());
  };
  const managedObjects = [
    { path: '/api/v1', resource: 'services', object: service },
    { path: '/api/v1', resource: 'endpoints', object: apiServerEndpoints },
    { path: '/apis/discovery.k8s.io/v1', resource: 'endpointslices', object: apiServerEndpointSlice },
  ].map((each) => ({ ...each, known: watch(`${each.path}/${each.resource}`, { deleted }) }));
  const work = queue({
    workers: 1,
    async sync() {
      for (const { path, resource, object, known } of managedObjects)
        if (!known.has(NAME)) await client.create(`${path}/namespaces/default/${resource}`, object);
    },
  });
  // A deletion is what started this controller, so the handler above has missed it.
  work.addAfter(NAME, timeUntilNextCheck());
}
