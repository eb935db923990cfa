/**
 * kube-scheduler finds a node for every Pod that doesn't have one (textbook steps 13 to 15).
 *
 * 1. Informers deliver nodes and Pods (this file).
 * 2. A Pod without a node goes into the queue (queue/).
 * 3. The loop takes one Pod at a time and picks a node (schedule-one.ts), using a cluster snapshot (cache/).
 * 4. Plugins run at each stage, such as filtering and scoring (framework/, plugins/). Custom ones get copies (isolation/).
 * 5. A separate process binds the Pod to the node (bind.ts).
 *
 * decision.ts reads the trace, and shows what happened as a table.
 *
 * Source: pkg/scheduler, scheduler.go and eventhandlers.go, 1.36.4.
 */
import type { ApiClient } from '../api/client/client.ts';
import { Informer } from '../api/client/informer.ts';
import type { Node, Pod } from '../api/generated/core-v1.ts';
import { type DeepReadonly, type KubeObject, objectKey } from '../api/object.ts';
import type { ClusterEvent } from '../plugin-api/scheduling/cluster-events.ts';
import type { Handle, ListedResource, Plugin } from '../plugin-api/scheduling/framework.ts';
import type { ReadonlyPod } from '../plugin-api/scheduling/readonly-pod.ts';
import type { Simulation } from '../sim/simulation.ts';
import { micros, seconds } from '../sim/time.ts';
import type { Emit, Trace } from '../trace/trace.ts';
import { SchedulerCache } from './cache/cache.ts';
import { UNFINISHED, WatchedObjects } from './cache/watched-resources.ts';
import type { SchedulerConfiguration } from './configuration/scheduler-configuration.ts';
import { defaultSetup, type SchedulerSetup } from './configuration/setup.ts';
import { Decision, decisionOf } from './decision.ts';
import { EventRecorder } from './event-recorder.ts';
import type { Extenders } from './extenders/extenders.ts';
import { countAllNodes } from './fast-path/tallies.ts';
import { Framework } from './framework/framework-runtime.ts';
import { type Profile, type ReaderPlugins, registeredEvents } from './framework/profile.ts';
import { Preemption } from './preemption/preemption.ts';
import { nodeUpdateEvents } from './queue/node-events.ts';
import { podUpdateEvents } from './queue/pod-events.ts';
import {
  BACKOFF_FLUSH_MICROS,
  type QueueOptions,
  SchedulingQueue,
  schedulerNameOf,
  UNSCHEDULABLE_FLUSH_MICROS,
} from './queue/queue.ts';
import { scheduleOne } from './schedule-one.ts';
import type { SchedulingContext } from './scheduling-context.ts';
import type { StatusWriter } from './status-writer.ts';
import { ClaimBinder } from './volumes/volume-binder.ts';
import type { NodeChange } from './what-if.ts';

export interface SchedulerOptions extends ReaderPlugins {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly client: ApiClient;
  /** A KubeSchedulerConfiguration, as YAML, JSON or an object. An invalid one causes an Error. */
  readonly config?: string | SchedulerConfiguration;
  /** The hostname in the scheduler's Events. By default, it's `control-plane`. */
  readonly hostname?: string;
}

export class Scheduler {
  #options: SchedulerOptions;
  readonly #sim: Simulation;
  readonly #trace: Trace;
  readonly #emit: Emit;
  readonly #cache = new SchedulerCache();
  #queue!: SchedulingQueue;
  #profiles!: () => Profile[];
  /** The scheduling context (plugins, cache, queue) for each `schedulerName`. */
  readonly #contexts = new Map<string, SchedulingContext>();
  #setup!: SchedulerSetup;
  #extenders: Extenders | undefined;
  /** Maps a Pod's uid to the index in the node list at which that Pod's latest search began. */
  readonly #startNodeIndex = new Map<string, number>();
  readonly #pods: Informer<Pod>;
  readonly #nodes: Informer<Node>;
  readonly #otherObjects: WatchedObjects;
  #wake: (() => void) | undefined;
  /** The queues that have a timer set to retry their Pods, such as `backoffQ`. */
  readonly #armedFlushes = new Set<string>();

  constructor(options: SchedulerOptions) {
    const { sim, trace, client } = options;
    this.#sim = sim;
    this.#trace = trace;
    this.#emit = trace.emitter('kube-scheduler');
    this.#pods = new Informer<Pod>(sim, client, '/api/v1/pods', { fieldSelector: UNFINISHED });
    this.#nodes = new Informer<Node>(sim, client, '/api/v1/nodes');
    this.#otherObjects = new WatchedObjects(sim, client, (event, before, after) => {
      this.#queue.moveAll(event, before, after);
      this.#queueChanged();
    });
    this.#options = options;
    if (options.config === undefined) this.#configure(defaultSetup);
  }

  /** Creates the queue and the profiles. A profile is a set of plugins with its own `schedulerName`. */
  #configure(setup: SchedulerSetup): void {
    this.#setup = setup;
    const options = this.#options;
    const { sim, client } = options;
    const writer = async (): Promise<StatusWriter> => {
      const status = await sim.load(() => import('./status-writer.ts'));
      return new status.StatusWriter(sim, client);
    };
    const handles = new Map<string, Handle>();
    const handleOf = (name: string): Handle => {
      const handle = handles.get(name) ?? this.#createHandle(client, writer, () => this.#contextOf(name));
      handles.set(name, handle);
      return handle;
    };
    // Don't inline `profilesNow`: doing so delays garbage collection of an unused cluster.
    const profilesNow = (): Profile[] => setup.makeProfiles(this.#options, handleOf, this.#cache.snapshot);
    this.#profiles = profilesNow;
    const profiles = profilesNow();
    const nominatedPods: Handle['nominatedPods'] = (nodeName) => this.#queue.nominatedPods(nodeName);
    const frameworks = new Map(
      profiles.map(({ schedulerName, plugins, order }) => [
        schedulerName,
        new Framework(sim, plugins, nominatedPods, this.#cache.snapshot, order),
      ]),
    );
    const frameworkOf = (pod: ReadonlyPod): Framework | undefined => frameworks.get(schedulerNameOf(pod));
    const [first] = frameworks.values();
    this.#queue = new SchedulingQueue({
      now: () => sim.now,
      less: first?.less ?? (() => false),
      preEnqueue: (pod) => frameworkOf(pod)?.runPreEnqueue(pod),
      registered: this.#collectRegisteredEvents(profiles),
      initialBackoffMicros: seconds(setup.podInitialBackoffSeconds),
      maxBackoffMicros: seconds(setup.podMaxBackoffSeconds),
      emit: this.#emit,
    });
    const hostname = options.hostname ?? 'control-plane';
    for (const { schedulerName, percentageOfNodesToScore } of profiles) {
      const framework = frameworks.get(schedulerName);
      if (!framework) continue;
      this.#contexts.set(schedulerName, {
        sim,
        emit: this.#emit,
        framework,
        handle: handleOf(schedulerName),
        cache: this.#cache,
        queue: this.#queue,
        queueChanged: () => this.#queueChanged(),
        writer,
        recorder: new EventRecorder({ sim, client, reportingController: schedulerName, hostname }),
        mayBatch: true,
        percentageOfNodesToScore: percentageOfNodesToScore ?? setup.percentageOfNodesToScore,
        extenders: this.#extenders,
        nextStartNodeIndex: 0,
        livePod: (pod) => this.#pods.store.get(objectKey(pod)),
      });
    }
  }

  /** Starts the informers and the scheduling loop. Throws an Error if the configuration is invalid. */
  async start(): Promise<void> {
    const { config } = this.#options;
    if (config !== undefined) {
      const { loadSchedulerSetup } = await this.#sim.load(() => import('./configuration/configured.ts'));
      const [setup, extenders] = await loadSchedulerSetup(this.#sim, config);
      this.#extenders = extenders;
      this.#configure(setup);
    }
    for (const { framework } of this.#contexts.values()) await framework.isolate();
    this.#nodes.handle({
      added: (node) => this.#nodeAdded(node),
      updated: (before, after) => this.#nodeUpdated(before, after),
      deleted: (node) => this.#nodeDeleted(node),
    });
    this.#pods.handle({
      added: (pod) => this.#podChanged(undefined, pod),
      updated: (before, after) => this.#podChanged(before, after),
      deleted: (pod) => this.#podChanged(pod, undefined),
    });
    await this.#otherObjects.start();
    await this.#nodes.start();
    await this.#pods.start();
    this.#sim.spawn('kube-scheduler', async () => {
      for (const informer of [this.#otherObjects, this.#nodes, this.#pods]) await informer.synced();
      await this.#run();
    });
  }

  /** Returns the framework that runs the plugins of the profile with this name. */
  frameworkOf(schedulerName: string): Framework {
    return this.#contextOf(schedulerName).framework;
  }

  /** Replaces the custom plugins. The built-in plugins keep their state. */
  use(readers: ReaderPlugins = {}): void {
    this.#options = { ...this.#options, plugins: [], score: [], ...readers };
    const profiles = this.#profiles();
    const [first] = this.#contexts.values();
    for (const { schedulerName, plugins, order } of profiles) {
      const { framework } = this.#contextOf(schedulerName);
      const running = ({ name }: Plugin) =>
        framework.plugins.find(({ builtIn, plugin }) => builtIn && plugin.name === name);
      const merged = plugins.map((entry) => (entry.builtIn ? (running(entry.plugin) ?? entry) : entry));
      framework.use(merged, order);
    }
    if (first)
      this.#queue.use({ less: first.framework.less, registered: this.#collectRegisteredEvents(profiles) });
  }

  /** Explains the last attempt to schedule a Pod: which node won and why, or why no node fit. */
  decision(podKey: string): Decision | undefined {
    const swapped = [...this.#contexts.values()].flatMap(({ framework }) => framework.swapped);
    return decisionOf(this.#trace.events, podKey, swapped, this.#cache.snapshot.names);
  }

  /** Explains why a Pod gets no attempt at all. Returns undefined if the Pod is only waiting for its turn. */
  explainSkipped(pod: ReadonlyPod): Decision | undefined {
    const { metadata, spec } = pod;
    const skip = (reason: string): Decision =>
      new Decision(
        `${metadata.namespace}/${metadata.name}`,
        [],
        spec.nodeName,
        `The scheduler skips ${metadata.name}, because ${reason}.`,
      );
    if (spec.nodeName) return skip(`it already has a node, ${spec.nodeName}`);
    if (!this.#contexts.has(schedulerNameOf(pod)))
      return skip(`it names another scheduler, ${spec.schedulerName}`);
    return spec.schedulingGates?.length ? skip('it has a scheduling gate') : undefined;
  }

  /**
   * Compares how a Pod would be placed now with how it would be placed if one node were different. The cluster isn't
   * changed. Rejects with an Error if there's no such Pod or node.
   */
  async whatIf(podKey: string, change: NodeChange): Promise<Decision> {
    const { whatIf, noSuchPod } = await this.#sim.load(() => import('./what-if.ts'));
    const pod = this.#pods.store.get(podKey);
    if (!pod) throw noSuchPod(podKey);
    const schedulerName = schedulerNameOf(pod);
    const context = this.#contextOf(schedulerName);
    return whatIf(pod, change, {
      cache: this.#cache.copy(),
      context,
      nextStartNodeIndex: this.#startNodeIndex.get(pod.metadata.uid ?? '') ?? context.nextStartNodeIndex,
      handle: this.#createHandle(this.#options.client, context.writer, () => context),
      profile: (handle) => {
        const profiles = this.#setup.makeProfiles(this.#options, () => handle);
        return profiles.find((profile) => profile.schedulerName === schedulerName) as Profile;
      },
    });
  }

  async #run(): Promise<void> {
    for (;;) {
      await this.#sim.outages.waitUntilUp('kube-scheduler');
      const queued = this.#queue.pop();
      if (queued) {
        this.#sim.cause = queued.cause || undefined;
        const context = this.#contextOf(schedulerNameOf(queued.pod));
        this.#startNodeIndex.set(queued.pod.metadata.uid ?? '', context.nextStartNodeIndex);
        await scheduleOne(context, queued);
        // The next search resumes at this index in the node list, whichever `schedulerName` the next Pod has.
        for (const other of this.#contexts.values()) other.nextStartNodeIndex = context.nextStartNodeIndex;
        this.#armFlushes();
      } else {
        await this.#sim.block<void>('a pod in the scheduling queue', (wake) => {
          this.#wake = wake;
        });
      }
    }
  }

  /**
   * Called after every change to the queue. Wakes the scheduling loop, and starts the timers that retry Pods.
   */
  #queueChanged(): void {
    if (this.#queue.ready) this.#wake?.();
    this.#armFlushes();
  }

  /** Starts the timers that move Pods out of backoffQ and the unschedulable set, if any Pods are there. */
  #armFlushes(): void {
    const queue = this.#queue;
    if (queue.backingOff > 0) this.#armFlush('backoffQ', BACKOFF_FLUSH_MICROS, () => queue.flushBackoff());
    if (queue.unschedulableCount > 0)
      this.#armFlush('unschedulable pods', UNSCHEDULABLE_FLUSH_MICROS, () => queue.flushUnschedulable());
  }

  #armFlush(name: string, period: number, flush: () => void): void {
    if (this.#armedFlushes.has(name)) return;
    this.#armedFlushes.add(name);
    this.#sim.after(micros(period - (this.#sim.now % period)), () => {
      this.#sim.spawn(`kube-scheduler ${name}`, async () => {
        await this.#sim.outages.waitUntilUp('kube-scheduler');
        this.#armedFlushes.delete(name);
        flush();
        this.#queueChanged();
      });
    });
  }

  #nodeAdded(node: DeepReadonly<Node>): void {
    this.#cache.addNode(node);
    this.#queue.moveAll({ resource: 'Node', action: 'Add' }, undefined, node);
    this.#queueChanged();
  }

  #nodeUpdated(before: DeepReadonly<Node>, after: DeepReadonly<Node>): void {
    this.#cache.updateNode(after);
    for (const event of nodeUpdateEvents(before, after)) this.#queue.moveAll(event, before, after);
    this.#queueChanged();
  }

  #nodeDeleted(node: DeepReadonly<Node>): void {
    this.#queue.moveAll({ resource: 'Node', action: 'Delete' }, node, undefined);
    this.#cache.removeNode(node.metadata.name ?? '');
    this.#queueChanged();
  }

  /**
   * Puts a Pod where it belongs: in the queue if it has no node, or in the cache if it has a node. A finished
   * or deleted Pod is removed from both.
   */
  #podChanged(before: ReadonlyPod | undefined, after: ReadonlyPod | undefined): void {
    const [was, is] = [this.#placeOf(before), this.#placeOf(after)];
    if (before && was === 'queue' && is !== 'queue') {
      this.#queue.delete(before);
      if (is !== 'cache') this.#onPendingPodDeleted(before);
    }
    if (after && is === 'queue') {
      if (before && was === 'queue') this.#onPendingPodUpdated(before, after);
      else this.#queue.add(after);
    }
    if (after && is === 'cache') this.#onAssignedPodChanged(was === 'cache' ? before : undefined, after);
    if (before && !after) this.#startNodeIndex.delete(before.metadata.uid ?? '');
    if (before && was === 'cache' && is !== 'cache') {
      this.#cache.removePod(before);
      this.#queue.moveAll(assignedPodDeleted, before, undefined);
    }
    this.#queueChanged();
  }

  #placeOf(pod: ReadonlyPod | undefined): 'queue' | 'cache' | undefined {
    if (!pod || pod.status?.phase === 'Succeeded' || pod.status?.phase === 'Failed') return undefined;
    if (pod.spec.nodeName) return 'cache';
    return this.#contexts.has(schedulerNameOf(pod)) ? 'queue' : undefined;
  }

  /** Frees any room that the scheduler was holding for a Pod that was deleted before it was bound. */
  #onPendingPodDeleted(pod: ReadonlyPod): void {
    if (this.#cache.isAssumed(pod)) this.#onAssumedPodDeleted(pod);
    else if (pod.status?.nominatedNodeName) this.#nominationEnded(pod);
  }

  /**
   * Frees the room held for a Pod that was deleted after the scheduler chose its node, but before it was
   * bound. The attempt to bind the Pod continues, and will fail.
   */
  #onAssumedPodDeleted(pod: ReadonlyPod): void {
    const assumed = this.#cache.assumed(pod);
    const waiting = this.#contexts.get(schedulerNameOf(pod))?.framework.waitingPod(pod.metadata.uid ?? '');
    if (waiting) waiting.reject('', 'removed');
    else this.#cache.forget(pod);
    this.#queue.moveAll(assignedPodDeleted, assumed, undefined);
  }

  #nominationEnded(pod: ReadonlyPod): void {
    const wasBlocked = (other: ReadonlyPod): boolean =>
      (other.spec.priority ?? 0) <= (pod.spec.priority ?? 0);
    this.#queue.moveAll(assignedPodDeleted, pod, undefined, wasBlocked);
  }

  #onPendingPodUpdated(before: ReadonlyPod, after: ReadonlyPod): void {
    if (this.#cache.isAssumed(after)) {
      if (after.metadata.deletionTimestamp && !before.metadata.deletionTimestamp)
        this.#onAssumedPodDeleted(after);
      return;
    }
    this.#queue.update(before, after);
    const nominated = before.status?.nominatedNodeName;
    if (nominated && nominated !== after.status?.nominatedNodeName) this.#nominationEnded(before);
  }

  #onAssignedPodChanged(before: ReadonlyPod | undefined, after: ReadonlyPod): void {
    this.#cache.addPod(after);
    if (!before) return this.#queue.moveAll(assignedPodAdded, undefined, after);
    if (!this.#queue.hasWaitingPods) return;
    for (const event of podUpdateEvents(before, after)) this.#queue.moveAll(event, before, after);
  }

  #collectRegisteredEvents(profiles: readonly Profile[]): QueueOptions['registered'] {
    const all = new Map(profiles.map((each) => [each.schedulerName, registeredEvents(each.plugins)]));
    this.#extenders?.register(all);
    return all;
  }

  #contextOf(schedulerName: string): SchedulingContext {
    const context = this.#contexts.get(schedulerName);
    if (!context) throw new Error(`there is no profile with scheduler name ${schedulerName}`);
    return context;
  }

  #store(resource: ListedResource): ReadonlyMap<string, DeepReadonly<KubeObject>> | undefined {
    if (resource === 'nodes') return this.#nodes.store;
    return resource === 'pods' ? this.#pods.store : this.#otherObjects.store(resource);
  }

  #createHandle(
    client: ApiClient,
    writer: SchedulingContext['writer'],
    context: () => SchedulingContext,
  ): Handle {
    const framework = (): Framework => context().framework;
    const sim = this.#sim;
    const snapshot = this.#cache.snapshot;
    const preemption = new Preemption({
      sim,
      client,
      writer,
      recorder: () => context().recorder,
      livePod: (pod) => this.#pods.store.get(objectKey(pod)),
      cancelBinding: (victim) =>
        this.#contexts.get(schedulerNameOf(victim))?.framework.cancelBinding(victim) ?? false,
      nominatedPods: (nodeName) => this.#queue.nominatedPods(nodeName),
      activate: (pod) => {
        this.#queue.activate([pod]);
        this.#queueChanged();
      },
    });
    return {
      client,
      nodes: () => snapshot.list,
      node: (name) => snapshot.get(name),
      nodesWithAffinity: () => snapshot.withAffinity,
      nodesWithRequiredAntiAffinity: () => snapshot.withRequiredAntiAffinity,
      tally: (tally) => countAllNodes(tally, snapshot.list),
      list: (resource) => [...(this.#store(resource)?.values() ?? [])],
      get: (resource, key) => this.#store(resource)?.get(key),
      sleep: (span) => sim.timer(span),
      // Not an arrow function: what-if.ts copies this method to another object, which must become `this`.
      async volumeBinder(bindTimeoutSeconds) {
        return new ClaimBinder({ ...this, sleep: (span) => sim.sleep(span) }, bindTimeoutSeconds, (pod) =>
          framework().cancellationOf(pod),
        );
      },
      runFilters: (pod, node, state) => framework().runFiltersWithNominatedPods(pod, node, state),
      runAddPod: (pod, added, node, state) => framework().runAddPod(pod, added, node, state),
      runRemovePod: (pod, removed, node, state) => framework().runRemovePod(pod, removed, node, state),
      nominatedPods: (nodeName) => this.#queue.nominatedPods(nodeName),
      waitingPod: (uid) =>
        [...this.#contexts.values()].map((each) => each.framework.waitingPod(uid)).find(Boolean),
      callExtenders: (pod, candidates) => this.#extenders?.preempt(pod, candidates, context()),
      preempt: (preemptor, victims, nodeName) => preemption.start(preemptor, victims, nodeName),
      isPreempting: (uid) => preemption.isRunning(uid),
    };
  }
}

const assignedPodAdded: ClusterEvent = { resource: 'AssignedPod', action: 'Add' };
const assignedPodDeleted: ClusterEvent = { resource: 'AssignedPod', action: 'Delete' };
