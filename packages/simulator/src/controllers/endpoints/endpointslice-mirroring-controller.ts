/**
 * Copies a user's Endpoints into EndpointSlices, because kube-proxy and DNS only read the slices.
 * Source: pkg/controller/endpointslicemirroring, 1.36.4.
 */

import type { Service } from '../../api/generated/core-v1.ts';
import type { Endpoint, EndpointSlice } from '../../api/generated/discovery-v1.ts';
import type { EndpointAddress, Endpoints } from '../../api/generated/endpoints-v1.ts';
import { deepEqual } from '../../api/object.ts';
import { type ControllerContext, onAddOrUpdate, onAnyChange } from '../controller-context.ts';
import { controllerRef } from '../controller-ref.ts';
import { ExpectedVersions } from '../expected-versions.ts';
import { Retry } from '../work-queue.ts';
import { MANAGED_BY, SERVICE_NAME } from './endpoint-slices.ts';
import { TRIGGER_TIME } from './service-pods.ts';

const NAME = 'endpointslicemirroring-controller.k8s.io';
const SKIP = 'endpointslice.kubernetes.io/skip-mirror';

export function startController({ client, watch, queue }: ControllerContext): void {
  const work = queue({ workers: 5, sync });
  const expected = new ExpectedVersions();
  const services = watch<Service>('/api/v1/services', { added: work.enqueue, deleted: work.enqueue });
  const endpoints = watch<Endpoints>('/api/v1/endpoints', onAnyChange(work.enqueue));
  const slices = watch<EndpointSlice>('/apis/discovery.k8s.io/v1/endpointslices', {
    ...onAddOrUpdate<EndpointSlice>((slice) => expected.observe(slice)),
    deleted: (slice) => expected.observeDeletion(slice),
  });

  async function sync(key: string): Promise<void> {
    const [namespace] = key.split('/');
    const path = `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`;
    if (expected.isWaiting(key))
      throw new Retry(`The copies of the EndpointSlices of ${key} are out of date`);
    const unmatched = [...slices.values()].filter(
      ({ metadata }) =>
        metadata.labels?.[MANAGED_BY] === NAME &&
        `${metadata.namespace}/${metadata.labels[SERVICE_NAME]}` === key,
    );
    const source = endpoints.get(key);
    const service = services.get(key);
    const isMirrored =
      source && service && !service.spec?.selector && source.metadata.labels?.[SKIP] !== 'true';
    const wanted = isMirrored ? slicesOf(source) : [];
    for (const slice of wanted) {
      const same = unmatched.findIndex(
        ({ addressType, ports }) => addressType === slice.addressType && deepEqual(ports, slice.ports),
      );
      const [old] = same < 0 ? [] : unmatched.splice(same, 1);
      if (!old) expected.expectWrite(key, await client.create(path, slice), slices);
      else if (!deepEqual(old.endpoints, slice.endpoints)) {
        const next = { ...old, endpoints: slice.endpoints };
        expected.expectWrite(key, await client.update(`${path}/${old.metadata.name}`, next), slices);
      }
    }
    for (const slice of unmatched) {
      expected.expectDeletion(key, slice);
      await client.delete(`${path}/${slice.metadata.name}`);
    }
  }
}

/** Builds one slice for each subset and IP family. */
function slicesOf(source: Endpoints): EndpointSlice[] {
  const { namespace = '', name = '', labels, annotations } = source.metadata;
  const { [TRIGGER_TIME]: _, ...copiedAnnotations } = annotations ?? {};
  return (source.subsets ?? []).flatMap(({ addresses = [], notReadyAddresses = [], ports = [] }) =>
    ['IPv4', 'IPv6'].flatMap((addressType): EndpointSlice | [] => {
      const endpointsOf = (all: readonly EndpointAddress[], ready: boolean): Endpoint[] =>
        all.filter(({ ip }) => ip.includes(':') === (addressType === 'IPv6')).map(endpointOf(ready));
      const endpoints = [...endpointsOf(addresses, true), ...endpointsOf(notReadyAddresses, false)];
      if (endpoints.length === 0) return [];
      return {
        kind: 'EndpointSlice',
        apiVersion: 'discovery.k8s.io/v1',
        metadata: {
          generateName: `${name}-`,
          namespace,
          labels: { ...labels, [MANAGED_BY]: NAME, [SERVICE_NAME]: name },
          ...(Object.keys(copiedAnnotations).length > 0 && { annotations: copiedAnnotations }),
          ownerReferences: [controllerRef(source)],
        },
        addressType,
        endpoints,
        ports: ports.map(({ name = '', protocol = 'TCP', ...rest }) => ({ name, protocol, ...rest })),
      };
    }),
  );
}

const endpointOf =
  (ready: boolean) =>
  ({ ip, hostname, nodeName, targetRef }: EndpointAddress): Endpoint => ({
    addresses: [ip],
    conditions: { ready },
    ...(hostname && { hostname }),
    ...(targetRef && { targetRef }),
    ...(nodeName && { nodeName }),
  });
