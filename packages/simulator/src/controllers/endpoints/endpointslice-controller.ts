/**
 * Maintains each Service's EndpointSlices, which list its Pods' addresses and readiness for kube-proxy and
 * DNS. A slice has at most 100 Pods, all with the same ports.
 * Source: pkg/controller/endpointslice and k8s.io/endpointslice/reconciler.go, 1.36.4.
 */

import type { Service } from '../../api/generated/core-v1.ts';
import type { EndpointSlice } from '../../api/generated/discovery-v1.ts';
import { objectKey } from '../../api/object.ts';
import { isNamespaceTerminating, StatusError } from '../../api/status.ts';
import { seconds } from '../../sim/time.ts';
import { type ControllerContext, onAddOrUpdate } from '../controller-context.ts';
import { ExpectedVersions } from '../expected-versions.ts';
import { Retry } from '../work-queue.ts';
import { isManagedSlice, planSlices, SERVICE_NAME, type SlicePlan } from './endpoint-slices.ts';
import {
  isManaged,
  ServicePods,
  serviceQueueOptions,
  TriggerTimes,
  withTriggerTime,
} from './service-pods.ts';

/** If another client changes a slice, the controller waits this long before it undoes the change. */
const RESYNC_DELAY = seconds(1);

export function startController(context: ControllerContext): void {
  const { client, watch, queue, events } = context;
  const work = queue({ ...serviceQueueOptions, sync });
  const members = new ServicePods(context, work);
  const triggerTimes = new TriggerTimes();
  const expected = new ExpectedVersions();
  const serviceOf = ({ metadata }: EndpointSlice): string =>
    `${metadata.namespace}/${metadata.labels?.[SERVICE_NAME]}`;
  const onSliceChange = (slice: EndpointSlice): void => {
    if (isManagedSlice(slice) && !expected.observe(slice)) work.addAfter(serviceOf(slice), RESYNC_DELAY);
  };
  const slices = watch<EndpointSlice>('/apis/discovery.k8s.io/v1/endpointslices', {
    ...onAddOrUpdate(onSliceChange),
    deleted(slice) {
      if (isManagedSlice(slice) && !expected.observeDeletion(slice))
        work.addAfter(serviceOf(slice), RESYNC_DELAY);
    },
  });
  const nodes = watch('/api/v1/nodes');

  async function sync(key: string): Promise<void> {
    const service = members.services.get(key);
    if (!service) return triggerTimes.forget(key);
    if (!isManaged(service)) return;
    const serviceSlices = [...slices.values()].filter(
      (slice) => isManagedSlice(slice) && serviceOf(slice) === key && !slice.metadata.deletionTimestamp,
    );
    if (expected.isWaiting(key))
      throw new Retry(`The copies of the EndpointSlices of ${key} are out of date`);
    const pods = members.podsOf(service);
    const triggerTime = triggerTimes.next(service, pods);
    try {
      for (const plan of planSlices(service, pods, serviceSlices, nodes))
        await write(service, plan, triggerTime);
    } catch (error) {
      if (isNamespaceTerminating(error)) return;
      if (error instanceof StatusError) {
        const message = `Error updating Endpoint Slices for Service ${key}: ${error.message}`;
        events.event(service, 'Warning', 'FailedToUpdateEndpointSlices', message);
      }
      throw error;
    }
  }

  async function write(service: Service, plan: SlicePlan, triggerTime: string | undefined): Promise<void> {
    const { created, updated, deleted } = plan;
    const key = objectKey(service);
    const path = `/apis/discovery.k8s.io/v1/namespaces/${service.metadata.namespace}/endpointslices`;
    const bodyOf = (slice: EndpointSlice): object => ({
      ...slice,
      metadata: withTriggerTime(slice.metadata, triggerTime),
      // Send null for an empty list. The real controller uses protobuf, which can't tell the two apart.
      endpoints: slice.endpoints?.length ? slice.endpoints : null,
      ports: slice.ports?.length ? slice.ports : null,
    });
    if (!service.metadata.deletionTimestamp)
      for (const slice of created)
        expected.expectWrite(key, await client.create(path, bodyOf(slice)), slices);
    for (const slice of updated)
      expected.expectWrite(key, await client.update(`${path}/${slice.metadata.name}`, bodyOf(slice)), slices);
    for (const slice of deleted) {
      expected.expectDeletion(key, slice);
      await client.delete(`${path}/${slice.metadata.name}`);
    }
  }
}
