/**
 * Runs a reader's controller on the same informer and work queue code as the built-in controllers. Like an
 * operator, it's a separate API client, outside kube-controller-manager.
 * Source: sigs.k8s.io/controller-runtime, pkg/internal/controller.
 */
import { ApiClient } from '../../api/client/client.ts';
import type { InformerHandlers } from '../../api/client/informer.ts';
import { controllerOf, deepCopy, isJsonObject, type KubeObject, objectKey } from '../../api/object.ts';
import { selectorFromSet } from '../../api/selectors.ts';
import { duration, options } from '../../api/validation/shapes.ts';
import type { Controller, Named } from '../../plugin-api/controllers/controller.ts';
import type { Watchdog } from '../../sim/node-watchdog.ts';
import type { ProcessError, Simulation } from '../../sim/simulation.ts';
import { STEP } from '../../sim/step.ts';
import { type Duration, formatDuration, type Micros, parseDuration } from '../../sim/time.ts';
import type { Emit, Trace } from '../../trace/trace.ts';
import { DEFAULT_RATE_LIMIT, withRateLimit } from '../rate-limit.ts';
import { collectionPath, type ServedResource } from '../served-resources.ts';
import { SharedInformers } from '../shared-informers.ts';
import { Retry, WorkQueue } from '../work-queue.ts';
import { type ApiWrite, createControllerApi, type ResourceCache } from './controller-api.ts';
import {
  chainsOf,
  findTriggeringChain,
  hasWrittenTooManyObjects,
  isHotLoop,
  newChain,
  type ReconcileChain,
  recordProgress,
} from './hot-loops.ts';
import { KindFinder } from './kinds.ts';
import {
  asError,
  endlessError,
  errorText,
  hotLoopError,
  isStaleCacheError,
  reportControllerError,
  tooManyObjectsError,
} from './messages.ts';
import { callReconcile } from './reconcile-call.ts';
import type { CacheRead, ControllerEvents, Reconcile } from './trace-events.ts';

type Change = ControllerEvents['reconcile.queued']['change'];

export interface OwnControllerOptions {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly client: ApiClient;
  readonly watchdog: Watchdog | undefined;
  /** Returns the controller's current definition, because its `reconcile` can be replaced during a run. */
  controller(): Controller;
}

/** The step of the book that a controller's trace events belong to. */
const CONTROLLER_STEP = STEP.watch;
const READS_TRACED = 8;
/** A 404 or 409 error is only shown to the reader once a key has failed this many times in a row. */
const ROUTINE_FAILURES = 3;

export class OwnController {
  readonly name: string;
  readonly kinds: KindFinder;
  readonly informers: SharedInformers;
  readonly queue: WorkQueue;
  readonly #options: OwnControllerOptions;
  readonly #writer: ApiClient;
  readonly #emit: Emit;
  /** The informers' caches. The first one holds the kind that the controller reconciles. */
  readonly #caches: ResourceCache[] = [];
  /** For each queued key, the longest chain of reconciles that led to it. Used to detect hot loops. */
  readonly #chains = new Map<string, ReconcileChain>();
  readonly #reported = new Set<string>();
  #kind = '';
  #lastError = new Error();
  #isStopped = false;

  constructor(options: OwnControllerOptions) {
    const { sim, trace } = options;
    const { name } = options.controller();
    const client = new ApiClient(options.client.transport, name);
    this.name = name;
    this.kinds = new KindFinder(client);
    this.informers = new SharedInformers(sim, client);
    this.queue = new WorkQueue({
      sim,
      name,
      workers: 1,
      sync: (key) => this.#reconcile(key),
      onRetry: (key, after) => this.#handleRetry(key, after),
    });
    this.#options = options;
    this.#writer = withRateLimit(sim, client, DEFAULT_RATE_LIMIT);
    this.#emit = trace.emitter(`controller/${name}`);
  }

  /**
   * Starts the informers and waits for their caches. From then on, each change queues the keys that it
   * affects.
   */
  async watch(
    watched: ServedResource,
    owned: readonly ServedResource[],
    others: readonly ServedResource[],
  ): Promise<void> {
    this.#kind = watched.kind;
    const ownerKey = (object: KubeObject): string[] => {
      const owner = controllerOf(object);
      if (owner?.kind !== watched.kind) return [];
      return [watched.namespaced ? `${object.metadata.namespace}/${owner.name}` : owner.name];
    };
    this.#watchResource(watched, (object) => [objectKey(object)]);
    for (const resource of owned) this.#watchResource(resource, ownerKey);
    for (const resource of others)
      this.#watchResource(resource, () => [...(this.#caches[0]?.objects.keys() ?? [])]);
    await this.informers.start();
  }

  #watchResource(resource: ServedResource, keysFor: (object: KubeObject) => readonly string[]): void {
    const changed = (type: Change['type'], object: KubeObject, before = object): void => {
      for (const key of new Set([...keysFor(before), ...keysFor(object)]))
        this.#enqueue(key, { type, kind: resource.kind, key: objectKey(object) });
    };
    const handlers: InformerHandlers<KubeObject> = {
      added: (object) => changed('ADDED', object),
      updated: (before, after) => changed('MODIFIED', after, before),
      deleted: (object) => changed('DELETED', object),
    };
    this.#caches.push({ resource, objects: this.informers.watch(collectionPath(resource), handlers) });
  }

  /** The watched object with this key, if the controller is responsible for it. */
  #subject(key: string): Named<KubeObject> | undefined {
    const object = this.#isStopped ? undefined : this.#caches[0]?.objects.get(key);
    const { labels = {} } = this.#options.controller();
    return object && selectorFromSet(labels).matches(object.metadata.labels)
      ? (object as Named<KubeObject>)
      : undefined;
  }

  #enqueue(key: string, change: Change): void {
    if (!this.#subject(key)) return;
    const { sim, trace } = this.#options;
    const { cause } = sim;
    const queued = trace.event(
      this.#emit('reconcile.queued', CONTROLLER_STEP, { ...this.#eventFields(key), change }),
    );
    const chain = queued && findTriggeringChain(trace, chainsOf(sim), queued);
    if (chain && chain.length > (this.#chains.get(key)?.length ?? 0)) this.#chains.set(key, chain);
    this.queue.add(key);
    sim.cause = cause;
  }

  async #reconcile(key: string): Promise<void> {
    const { sim, trace, watchdog, controller } = this.#options;
    const { name, kinds } = this;
    await sim.outages.waitUntilUp(`controller/${name}`);
    const chain = this.#chains.get(key) ?? newChain();
    this.#chains.delete(key);
    const subject = this.#subject(key);
    if (!subject) return;
    if (isHotLoop(chain)) this.#stop(key, hotLoopError(name, chain));
    if (hasWrittenTooManyObjects(chain)) this.#stop(key, tooManyObjectsError(name, chain));
    chain.tree.size++;

    const failures = this.queue.failures(key);
    const started = trace.event(
      this.#emit('reconcile.started', CONTROLLER_STEP, { ...this.#eventFields(key), failures }),
    );
    if (started) chainsOf(sim).set(started, chain);
    const reads: CacheRead[] = [];
    const onRead = (read: CacheRead): void => void (reads.length < READS_TRACED && reads.push(read));
    const written = new Set<string>();
    const onWrite = ({ method, kind, path }: ApiWrite): void => {
      written.add(path);
      // A create doesn't count as progress if it could repeat forever: when the controller hasn't checked
      // what exists, or when the new object needs a reconcile too.
      if (method !== 'create' || (reads.length > 0 && kind !== this.#kind)) recordProgress(chain, path);
    };
    const parts = { client: this.#writer, kinds, caches: this.#caches, subject, onRead, onWrite };
    const outcome = await callReconcile({
      sim,
      name,
      watchdog,
      written,
      run: async (send) =>
        parseRequeueAfter(
          await controller().reconcile(deepCopy(subject), createControllerApi({ ...parts, send })),
        ),
    });

    if ('endless' in outcome) this.#stop(key, endlessError(name, key, outcome.endless));
    if ('error' in outcome) {
      this.#lastError = asError(outcome.error);
      throw new Retry(`${name} has failed`);
    }
    const requeueAfter = outcome.value as Micros | undefined;
    this.#emit('reconcile.finished', CONTROLLER_STEP, {
      ...this.#eventFields(key),
      reads: [...reads],
      ...(requeueAfter && { requeueAfter }),
    });
    if (requeueAfter) this.queue.addAfter(key, requeueAfter);
  }

  #handleRetry(key: string, retryAfter: Micros): void {
    if (this.#isStopped) return;
    const error = this.#lastError;
    this.#emit('reconcile.failed', CONTROLLER_STEP, {
      ...this.#eventFields(key),
      error: errorText(error),
      retryAfter,
    });
    if (isStaleCacheError(error) && this.queue.failures(key) < ROUTINE_FAILURES) return;
    const identity = `${error.message} ${error.stack?.split('\n', 2)}`;
    if (this.#reported.has(identity)) return;
    this.#reported.add(identity);
    const retry = `It's tried again in ${formatDuration(retryAfter)}, and the wait doubles with each failure.`;
    reportControllerError(this.name, error, `The reconcile of ${key} has failed. ${retry}`);
  }

  /** Stops the controller. The error rejects the Cluster calls that the reader's code is awaiting. */
  #stop(key: string, error: ProcessError): never {
    this.#isStopped = true;
    this.#emit('reconcile.failed', CONTROLLER_STEP, { ...this.#eventFields(key), error: error.message });
    throw error;
  }

  #eventFields(key: string): Reconcile {
    return { controller: this.name, kind: this.#kind, key };
  }
}

/**
 * Returns the `requeueAfter` delay in the result of `reconcile`, if any. Ignores an API object, so that
 * `reconcile` may end with `return api.update(…)`.
 */
function parseRequeueAfter(result: unknown): Micros | undefined {
  if (!isJsonObject(result) || 'metadata' in result) return undefined;
  options({ requeueAfter: duration })(result, 'The result of reconcile');
  if (result.requeueAfter === undefined) return undefined;
  const delay = parseDuration(result.requeueAfter as Duration);
  if (delay > 0) return delay;
  throw new RangeError("The requeueAfter that reconcile returns must be more than 0, such as '1s'.");
}
