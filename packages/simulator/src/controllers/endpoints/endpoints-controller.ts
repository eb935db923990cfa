/**
 * Maintains each Service's Endpoints object, the predecessor of EndpointSlices. Terminating Pods are left
 * out, unless the Service sets `publishNotReadyAddresses`.
 * Source: pkg/controller/endpoint/endpoints_controller.go, 1.36.4.
 */

import type { Pod, Service } from '../../api/generated/core-v1.ts';
import type {
  EndpointAddress,
  EndpointPort,
  EndpointSubset,
  Endpoints,
} from '../../api/generated/endpoints-v1.ts';
import { deepEqual } from '../../api/object.ts';
import { isReady } from '../../api/pod-state.ts';
import { ifFound, isNamespaceTerminating, StatusError } from '../../api/status.ts';
import type { ControllerContext } from '../controller-context.ts';
import { NewestVersions } from '../newest-versions.ts';
import {
  HEADLESS,
  hasEndpoint,
  hostnameOf,
  isHeadless,
  isManaged,
  ServicePods,
  serviceQueueOptions,
  TriggerTimes,
  targetPort,
  withTriggerTime,
} from './service-pods.ts';

const managedBy = { 'endpoints.kubernetes.io/managed-by': 'endpoint-controller' };

export function startController(context: ControllerContext): void {
  const { client, watch, queue, events } = context;
  const work = queue({ ...serviceQueueOptions, sync });
  const members = new ServicePods(context, work);
  const triggerTimes = new TriggerTimes();
  const endpoints = new NewestVersions(watch<Endpoints>('/api/v1/endpoints', { deleted: work.enqueue }));

  async function sync(key: string): Promise<void> {
    const [namespace, name] = key.split('/');
    const path = `/api/v1/namespaces/${namespace}/endpoints`;
    const service = members.services.get(key);
    if (!service) {
      triggerTimes.forget(key);
      await ifFound(client.delete(`${path}/${name}`));
      return;
    }
    if (!isManaged(service)) return;
    const pods = members.podsOf(service);
    const triggerTime = triggerTimes.next(service, pods);
    const subsets = subsetsOf(service, pods);
    const labels = {
      ...service.metadata.labels,
      ...managedBy,
      ...(isHeadless(service) && { [HEADLESS]: '' }),
    };
    const current = endpoints.get(key);
    if (current && deepEqual(current.subsets ?? [], subsets) && deepEqual(current.metadata.labels, labels))
      return;
    const metadata = { ...(current?.metadata ?? { name: service.metadata.name ?? '' }), labels };
    const next = {
      kind: 'Endpoints',
      apiVersion: 'v1',
      metadata: withTriggerTime(metadata, triggerTime),
      ...(subsets.length > 0 && { subsets }),
    } as Endpoints;
    try {
      if (current) endpoints.recordWrite(await client.update(`${path}/${name}`, next));
      else await client.create(path, next);
    } catch (error) {
      if (isNamespaceTerminating(error)) return;
      const [reason, what] = current
        ? ['FailedToUpdateEndpoint', 'update endpoint']
        : ['FailedToCreateEndpoint', 'create endpoint for service'];
      if (error instanceof StatusError)
        events.event(next, 'Warning', reason, `Failed to ${what} ${key}: ${error.message}`);
      throw error;
    }
  }
}

/** Groups a Service's Pods into subsets with the same ports. Source: pkg/api/v1/endpoints `RepackSubsets`. */
function subsetsOf(service: Service, pods: readonly Pod[]): EndpointSubset[] {
  const { ports: servicePorts = [], publishNotReadyAddresses } = service.spec ?? {};
  type Group = { ports: EndpointPort[]; ready: EndpointAddress[]; notReady: EndpointAddress[] };
  const groups = new Map<string, Group>();
  for (const pod of pods) {
    if (!hasEndpoint(pod) || (pod.metadata.deletionTimestamp && !publishNotReadyAddresses)) continue;
    const address = addressOf(pod, service);
    if (!address) continue;
    const ports = servicePorts.flatMap((servicePort): EndpointPort[] => {
      const port = targetPort(pod, servicePort);
      const { name, protocol = 'TCP', appProtocol } = servicePort;
      return port === undefined
        ? []
        : [{ ...(name && { name }), port, protocol, ...(appProtocol && { appProtocol }) }];
    });
    if (ports.length === 0 && (servicePorts.length > 0 || !isHeadless(service))) continue;
    const key = JSON.stringify(ports);
    const group = groups.get(key) ?? { ports, ready: [], notReady: [] };
    groups.set(key, group);
    (publishNotReadyAddresses || isReady(pod) ? group.ready : group.notReady).push(address);
  }
  return [...groups.values()].map(({ ports, ready, notReady }) => ({
    ...(ready.length > 0 && { addresses: ready.sort(byAddress) }),
    ...(notReady.length > 0 && { notReadyAddresses: notReady.sort(byAddress) }),
    ...(ports.length > 0 && { ports }),
  }));
}

function addressOf(pod: Pod, service: Service): EndpointAddress | undefined {
  const isIpv6 = service.spec?.ipFamilies?.[0] === 'IPv6';
  const ip = pod.status.podIPs?.find((address) => address.ip?.includes(':') === isIpv6)?.ip;
  if (!ip) return undefined;
  const { namespace = '', name = '', uid = '' } = pod.metadata;
  const hostname = hostnameOf(pod, service);
  return {
    ip,
    ...(hostname && { hostname }),
    ...(pod.spec.nodeName && { nodeName: pod.spec.nodeName }),
    targetRef: { kind: 'Pod', namespace, name, uid },
  };
}

const byAddress = (a: EndpointAddress, b: EndpointAddress): number =>
  a.ip < b.ip ? -1 : a.ip > b.ip ? 1 : 0;
