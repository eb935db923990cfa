/**
 * Tracks which Pods a Service selects, and queues the affected Services when a Pod changes.
 * Source: k8s.io/endpointslice/util, controller_utils.go and trigger_time_tracker.go, 1.36.4.
 */

import type { Pod, Service, ServicePort } from '../../api/generated/core-v1.ts';
import { deepEqual, type ObjectMeta, objectKey } from '../../api/object.ts';
import { isReady, isTerminal, timeOf } from '../../api/pod-state.ts';
import { selectorFromSet } from '../../api/selectors.ts';
import { type Micros, micros, rfc3339, seconds } from '../../sim/time.ts';
import { type ControllerContext, onAnyChange } from '../controller-context.ts';
import type { WorkQueue } from '../work-queue.ts';

/** The annotation with the time of the change that caused a write. It's used to measure propagation delay. */
export const TRIGGER_TIME = 'endpoints.kubernetes.io/last-change-trigger-time';

export const HEADLESS = 'service.kubernetes.io/headless';

export const serviceQueueOptions = {
  workers: 5,
  retriesMax: 15,
  backoff: { first: seconds(1), max: seconds(1_000) },
};

/** Returns the metadata with the trigger time annotation set, or removed if `time` is undefined. */
export function withTriggerTime({ annotations: before, ...metadata }: ObjectMeta, time?: string): ObjectMeta {
  const { [TRIGGER_TIME]: _, ...others } = before ?? {};
  const annotations = { ...others, ...(time && { [TRIGGER_TIME]: time }) };
  return { ...metadata, ...(Object.keys(annotations).length > 0 && { annotations }) };
}

export class ServicePods {
  readonly services: ReadonlyMap<string, Service>;
  readonly #pods: ReadonlyMap<string, Pod>;

  /** Puts a Service into the queue when it or one of its Pods changes. */
  constructor({ watch }: ControllerContext, work: WorkQueue) {
    this.services = watch<Service>('/api/v1/services', onAnyChange(work.enqueue));
    const enqueueSelecting = (...pods: readonly Pod[]): void => {
      for (const service of this.services.values())
        if (pods.some((pod) => selects(service, pod))) work.enqueue(service);
    };
    this.#pods = watch<Pod>('/api/v1/pods', {
      added: (pod) => enqueueSelecting(pod),
      updated(before, after) {
        if (!deepEqual(endpointFieldsOf(before), endpointFieldsOf(after))) enqueueSelecting(before, after);
      },
      deleted: (pod) => enqueueSelecting(pod),
    });
  }

  podsOf(service: Service): Pod[] {
    return [...this.#pods.values()].filter((pod) => selects(service, pod));
  }
}

/** Whether controllers write the Service's endpoints. Without a selector, the user has to write them. */
export const isManaged = ({ spec }: Service): boolean =>
  spec?.type !== 'ExternalName' && spec?.selector !== undefined;

const selects = (service: Service, { metadata }: Pod): boolean =>
  service.metadata.namespace === metadata.namespace &&
  service.spec?.selector !== undefined &&
  selectorFromSet(service.spec.selector).matches(metadata.labels);

const endpointFieldsOf = (pod: Pod): unknown => {
  const { metadata, spec, status } = pod;
  const isDeleted = metadata.deletionTimestamp !== undefined;
  return [metadata.labels ?? {}, spec.hostname, spec.subdomain, isDeleted, isReady(pod), status.podIPs ?? []];
};

/** Whether the Pod has an IP address, and hasn't succeeded or failed. */
export const hasEndpoint = (pod: Pod): boolean => !isTerminal(pod) && Boolean(pod.status.podIP);

/**
 * Returns the hostname for a Pod's DNS record. It's undefined unless the Pod's `subdomain` names the Service.
 */
export const hostnameOf = ({ metadata, spec }: Pod, service: Service): string | undefined =>
  spec.hostname &&
  spec.subdomain === service.metadata.name &&
  metadata.namespace === service.metadata.namespace
    ? spec.hostname
    : undefined;

export const isHeadless = ({ spec }: Service): boolean => !spec?.clusterIP || spec.clusterIP === 'None';

/** The container port that a Service's port leads to, or undefined if this Pod doesn't have it. */
export function targetPort(
  { spec }: Pod,
  { targetPort: target, protocol = 'TCP', port }: ServicePort,
): number | undefined {
  if (typeof target !== 'string') return target ?? port;
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  return [...spec.containers, ...sidecars]
    .flatMap(({ ports }) => ports ?? [])
    .find(({ name, protocol: portProtocol = 'TCP' }) => name === target && portProtocol === protocol)
    ?.containerPort;
}

/** Finds the time of the earliest change since a Service's last sync. */
export class TriggerTimes {
  readonly #seen = new Map<string, ReadonlyMap<string, Micros>>();

  /**
   * Records a sync, and returns the new value of the `TRIGGER_TIME` annotation, or undefined to remove it.
   */
  next(service: Service, pods: readonly Pod[]): string | undefined {
    const key = objectKey(service);
    const before = this.#seen.get(key);
    const times = new Map(
      pods.flatMap(({ metadata, status }) => {
        const ready = status.conditions?.find(({ type }) => type === 'Ready');
        return ready ? [[metadata.name ?? '', timeOf(ready.lastTransitionTime)]] : [];
      }),
    );
    this.#seen.set(key, times);
    if (!before) return service.metadata.creationTimestamp ?? undefined;
    const changed = [...times].filter(([name, at]) => at > (before.get(name) ?? Number.NEGATIVE_INFINITY));
    return changed.length > 0 ? rfc3339(micros(Math.min(...changed.map(([, at]) => at)))) : undefined;
  }

  forget(service: string): void {
    this.#seen.delete(service);
  }
}
