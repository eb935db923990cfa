import type { ApiClient } from '../api/client/client.ts';
import type { InformerHandlers } from '../api/client/informer.ts';
import type { KubeObject } from '../api/object.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { EventRecorder } from './event-recorder.ts';
import type { WorkQueue, WorkQueueOptions } from './work-queue.ts';

/** The tools that kube-controller-manager passes to each controller. */
export interface ControllerContext {
  readonly sim: Simulation;
  /** Sends requests as the controller's service account. */
  readonly client: ApiClient;
  readonly events: EventRecorder;
  /**
   * Returns the cache of a collection such as `/apis/apps/v1/deployments`, by `namespace/name`. Handlers must not
   * block. `added` is also called for every object that exists when the controller starts.
   */
  watch<T extends KubeObject>(path: string, handlers?: InformerHandlers<T>): ReadonlyMap<string, T>;
  /** Waits until the caches are filled. Call it after a `watch` that comes later than the controller's start. */
  synced(): Promise<void>;
  /** Creates a work queue. Its workers start once all caches are filled. */
  queue(options: Omit<WorkQueueOptions, 'sim' | 'name'>): WorkQueue;
}

/** Handlers for `watch` that pass each new or updated object to one function. */
export const onAddOrUpdate = <T>(handle: (object: T) => void): InformerHandlers<T> => ({
  added: handle,
  updated: (_, after) => handle(after),
});

/** Handlers for `watch` that pass each new, updated or deleted object to one function. */
export const onAnyChange = <T>(handle: (object: T) => void): InformerHandlers<T> => ({
  ...onAddOrUpdate(handle),
  deleted: handle,
});
