/**
 * The API for custom controllers. The code in controllers/own/ runs them. Source:
 * sigs.k8s.io/controller-runtime.
 */

import type { CronJob, Job } from '../../api/generated/batch-v1.ts';
import type {
  ConfigMap,
  Namespace,
  Node,
  PersistentVolumeClaim,
  Pod,
  Secret,
  Service,
  ServiceAccount,
} from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import type { Deployment, ReplicaSet, StatefulSet } from '../../api/types/apps-v1.ts';
import type { Duration } from '../../sim/time.ts';

/**
 * Your own controller. Pass it to `new Cluster({ controllers: [MyController] })`. `T` is the type of the objects that
 * it watches, such as `ConfigMap`. For a custom resource, write an interface that extends `KubeObject`.
 *
 * When a watched object is created or changed, its name goes into a queue. The controller takes one name at a time, and
 * calls `reconcile` with the newest version of that object. Several changes may lead to one call, and your own writes
 * lead to another. So compare what the object asks for with what exists, and only write if they differ.
 *
 * If `reconcile` throws, you see the error once. It's called again after 5 ms, and the wait doubles with each failure, up
 * to 1,000 seconds. The trace has `reconcile.queued`, `reconcile.started`, `reconcile.finished` and
 * `reconcile.failed` events.
 *
 * A controller that never comes to rest is stopped, and the call that your program is waiting for rejects. That happens
 * if one `reconcile` waits for 3 seconds on the cluster's clock or sends more than 100 requests, or if 50 of them in a
 * row each trigger the next. If it's working through different objects, the limits are 500 requests and 500 objects. A
 * loop that never awaits is stopped after 5 real seconds.
 *
 * In `reconcile`, `Date.now()` and `new Date()` read the cluster's clock, so you can compare them with timestamps.
 *
 * The cluster's clock only moves while your program waits, so give the controller time: `await cluster.sleep('1s')`. To
 * pause it, call `cluster.stop('controller/NAME')`.
 */
export interface Controller<T extends KubeObject = KubeObject> {
  /** The controller's name in the trace and in messages, such as `site-keeper`. */
  readonly name: string;
  /**
   * The kind to reconcile, in all namespaces, such as `ConfigMap`. If it's a custom resource, the controller starts
   * when you create the CustomResourceDefinition. If two groups have the kind, add the group: `Service.example.com`.
   */
  readonly watch: T['kind'] | `${T['kind']}.${string}`;
  /**
   * Reconciles only objects with these labels and values. For other conditions, return early from
   * `reconcile`.
   */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * The kinds that the controller creates with an `owner`. When such an object changes or is deleted, its
   * owner is reconciled.
   */
  readonly owns?: readonly KindName[];
  /**
   * Other kinds that the controller reads. When any such object changes, all watched objects are reconciled.
   */
  readonly alsoWatch?: readonly KindName[];
  /**
   * Makes the cluster match one object. You get a copy, which you may change. It isn't called for an object that's
   * gone. To clean up first, add a finalizer, and look for `metadata.deletionTimestamp`.
   */
  reconcile(object: Named<T>, api: ControllerApi): ReconcileResult | Promise<ReconcileResult>;
}

/** What `reconcile` returns: nothing, or `{ requeueAfter: '10s' }` to be called again even if nothing changes. */
export type ReconcileResult = void | { readonly requeueAfter: Duration };

/**
 * How `reconcile` reads and writes objects.
 *
 * Reads return at once, with copies from the controller's cache. The cache has the kinds in `watch`, `owns` and
 * `alsoWatch`, and can be a moment behind your own writes. Give what you create a fixed name, so that you can't
 * create it twice.
 *
 * Writes go to the API server, so `await` them. They reject with a `StatusError` if the API server refuses. The
 * controller is allowed to do everything, at 20 requests per second after a burst of 30.
 */
export interface ControllerApi {
  /**
   * One object, or undefined: `api.get('Pod', 'web')`. It's in the namespace of the object that's being reconciled,
   * unless you write `kube-system/web`. Do that if you reconcile a kind without a namespace, such as Namespace itself.
   * For a custom resource, name its type: `api.get<Website>('Website', 'blog')`.
   */
  get<K extends keyof Kinds>(kind: K, name: string): Named<Kinds[K]> | undefined;
  get<T extends KubeObject>(kind: T['kind'], name: string): Named<T> | undefined;
  /** All objects of a kind, in all namespaces. */
  list<K extends keyof Kinds>(kind: K): Named<Kinds[K]>[];
  list<T extends KubeObject>(kind: T['kind']): Named<T>[];
  /** The objects of a kind whose owner is the object that's being reconciled, including those that are terminating. */
  owned<K extends keyof Kinds>(kind: K): Named<Kinds[K]>[];
  owned<T extends KubeObject>(kind: T['kind']): Named<T>[];
  /**
   * Creates an object, by default in the namespace of the object that's being reconciled, or else in `default`. With an
   * `owner`, it gets an owner reference: it wakes your controller if its kind is in `owns`, and is deleted with its owner.
   */
  create<T extends KubeObject>(object: T, options?: { readonly owner?: KubeObject }): Promise<T>;
  /** Stores an object that you've read and changed. If it has changed in the meantime, this rejects with a conflict. */
  update<T extends KubeObject>(object: T): Promise<T>;
  /** Changes some fields with a JSON merge patch: `api.patch(pod, { metadata: { labels: { team: 'web' } } })`. */
  patch<T extends KubeObject>(object: T, patch: object): Promise<T>;
  /**
   * Changes some fields of the status: `api.patchStatus(site, { ready: true })`. A custom resource needs
   * `subresources: { status: {} }` in its definition.
   */
  patchStatus<T extends KubeObject>(object: T, status: object): Promise<T>;
  /** Deletes an object. Nothing happens if it's already gone. */
  delete(object: KubeObject): Promise<void>;
}

/** An object from the cluster, which always has a name. */
export type Named<T extends KubeObject> = T & { metadata: { name: string } };

/** The kinds whose types the editor knows. A controller can use all others too. */
export interface Kinds {
  ConfigMap: ConfigMap;
  CronJob: CronJob;
  Deployment: Deployment;
  Job: Job;
  Namespace: Namespace;
  Node: Node;
  PersistentVolumeClaim: PersistentVolumeClaim;
  Pod: Pod;
  ReplicaSet: ReplicaSet;
  Secret: Secret;
  Service: Service;
  ServiceAccount: ServiceAccount;
  StatefulSet: StatefulSet;
}

/** A kind as it's written in an object, such as `Pod`. */
export type KindName = keyof Kinds | (string & {});
