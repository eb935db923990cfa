/**
 * The resources that the scheduler lists and watches besides nodes and Pods. If an entry has an `event` name,
 * changes to that resource are reported to the scheduling queue. The queue ignores a change unless a plugin
 * has registered for it.
 * Source: pkg/scheduler/eventhandlers.go, `addAllEventHandlers`, and the listers of the default plugins, 1.36.4.
 */
import type { ApiClient } from '../../api/client/client.ts';
import { Informer } from '../../api/client/informer.ts';
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import type { ClusterEvent, EventResource } from '../../plugin-api/scheduling/cluster-events.ts';
import type { ListedResource } from '../../plugin-api/scheduling/framework.ts';
import type { Simulation } from '../../sim/simulation.ts';

/**
 * The field selector for watching Pods. When a Pod finishes, it stops matching, so the watch reports it as
 * deleted. Source: `newPodInformer`.
 */
export const UNFINISHED = 'status.phase!=Succeeded,status.phase!=Failed';

interface WatchedResource {
  readonly resource: ListedResource;
  readonly root: string;
  /** The name that plugins subscribe to, so that a change to this resource can retry unschedulable Pods. */
  readonly event?: EventResource;
}

const watched = (root: string, events: Partial<Record<ListedResource, EventResource | ''>>) =>
  Object.entries(events).map(
    ([resource, event]) => ({ resource, root, ...(event && { event }) }) as WatchedResource,
  );

export const watchedResources: readonly WatchedResource[] = [
  ...watched('/api/v1', {
    namespaces: '',
    services: '',
    replicationcontrollers: '',
    persistentvolumes: 'PersistentVolume',
    persistentvolumeclaims: 'PersistentVolumeClaim',
  }),
  ...watched('/apis/apps/v1', { replicasets: '', statefulsets: '' }),
  ...watched('/apis/policy/v1', { poddisruptionbudgets: '' }),
  ...watched('/apis/storage.k8s.io/v1', {
    storageclasses: 'storage.k8s.io/StorageClass',
    csinodes: 'storage.k8s.io/CSINode',
    csidrivers: 'storage.k8s.io/CSIDriver',
    csistoragecapacities: 'storage.k8s.io/CSIStorageCapacity',
    volumeattachments: 'storage.k8s.io/VolumeAttachment',
  }),
  ...watched('/apis/resource.k8s.io/v1', { resourceclaims: 'resource.k8s.io/ResourceClaim' }),
];

/** The one resource that the scheduler doesn't watch until it's needed. Most Pods have no ResourceClaims. */
const LAZY_RESOURCE = 'resourceclaims';

type Stored = DeepReadonly<KubeObject>;
type ChangeHandler = (event: ClusterEvent, before: Stored | undefined, after: Stored | undefined) => void;

/** The scheduler's copies of the objects, by the resource's plural name. */
export class WatchedObjects {
  readonly #informers = new Map<ListedResource, Informer<KubeObject>>();
  readonly #sim: Simulation;
  #isWatchingClaims = false;

  constructor(sim: Simulation, client: ApiClient, onChange: ChangeHandler) {
    this.#sim = sim;
    for (const { resource, root, event } of watchedResources) {
      const informer = new Informer<KubeObject>(sim, client, `${root}/${resource}`);
      this.#informers.set(resource, informer);
      if (!event) continue;
      informer.handle({
        added: (after) => onChange({ resource: event, action: 'Add' }, undefined, after),
        updated: (before, after) => onChange({ resource: event, action: 'Update' }, before, after),
        deleted: (before) => onChange({ resource: event, action: 'Delete' }, before, undefined),
      });
    }
  }

  async start(): Promise<void> {
    for (const [resource, informer] of this.#informers)
      if (resource !== LAZY_RESOURCE) await informer.start();
  }

  /** Waits until every informer has received its first list. */
  async synced(): Promise<void> {
    for (const informer of this.#informers.values()) await informer.synced();
  }

  store(resource: ListedResource): ReadonlyMap<string, Stored> | undefined {
    const informer = this.#informers.get(resource);
    if (informer && resource === LAZY_RESOURCE && !this.#isWatchingClaims) {
      this.#isWatchingClaims = true;
      this.#sim.spawn(LAZY_RESOURCE, () => informer.start());
    }
    return informer?.store;
  }
}
