/** Sets the defaults that the API server would have set, since a file can be shortened or written by hand. */

import type { Event, Node, ObjectReference, Pod } from '../../api/generated/core-v1.ts';
import { type KubeObject, objectKey } from '../../api/object.ts';
import type { StorageClass } from '../../api/types/storage-v1.ts';

const namespaced = ['Pod', 'PersistentVolumeClaim', 'PodDisruptionBudget', 'Service', 'Event'];

export function setDefaults(object: KubeObject & { spec?: object }): void {
  if (namespaced.includes(object.kind)) object.metadata.namespace ||= 'default';
  if (object.kind === 'Event') return setEventDefaults(object as Event);
  if (object.kind === 'StorageClass') (object as StorageClass).volumeBindingMode ??= 'Immediate';
  else object.spec ??= {};
  if (object.kind === 'Pod') setPodDefaults(object as Pod);
  if (object.kind === 'Node') {
    const { status } = object as Node;
    if (status?.capacity) status.allocatable ??= status.capacity;
  }
}

function setPodDefaults(pod: Pod): void {
  pod.spec.containers ??= [];
  if (pod.metadata.uid) return;
  // The scheduler tells Pods apart by their UIDs.
  pod.metadata.uid = objectKey(pod);
  for (const { resources, ports = [] } of [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]) {
    if (resources?.limits) resources.requests = { ...resources.limits, ...resources.requests };
    if (pod.spec.hostNetwork) for (const port of ports) port.hostPort ??= port.containerPort;
  }
}

/** The Event fields that have a different name in events.k8s.io than in the core API. */
interface RenamedFields {
  regarding?: ObjectReference;
  note?: string;
  deprecatedFirstTimestamp?: string;
  deprecatedLastTimestamp?: string;
}

function setEventDefaults(event: Event & RenamedFields): void {
  event.involvedObject ??= event.regarding ?? {};
  event.message ??= event.note ?? '';
  event.firstTimestamp ??= event.deprecatedFirstTimestamp ?? event.eventTime ?? '';
  event.lastTimestamp ??=
    event.series?.lastObservedTime ?? event.deprecatedLastTimestamp ?? event.firstTimestamp;
}
