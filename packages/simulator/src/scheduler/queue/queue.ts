/**
 * The scheduling queue. Here, an "event" is a cluster change, such as a new node. A Pod is in one of these:
 * - activeQ has the Pods to try next, in the QueueSort plugin's order.
 * - backoffQ has Pods that were tried recently, until their back-off ends (1 s, 2 s, 4 s, … 10 s).
 * - The unschedulable pool has Pods that a plugin rejected. They wait up to five minutes for a helpful event.
 * - The in-flight list has Pods that are being scheduled right now.
 *
 * The caller supplies the time, so the queue works with any clock.
 * Source: pkg/scheduler/backend/queue, scheduling_queue.go, active_queue.go, backoff_queue.go, 1.36.4.
 */
import { type DeepReadonly, type KubeObject, objectKey } from '../../api/object.ts';
import {
  type ClusterEvent,
  type ClusterEventWithHint,
  type EventAction,
  eventLabel,
  eventMatches,
} from '../../plugin-api/scheduling/cluster-events.ts';
import type { QueuedPod } from '../../plugin-api/scheduling/framework.ts';
import { type PodInfo, podInfoOf } from '../../plugin-api/scheduling/node-info.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import type { Status } from '../../plugin-api/scheduling/status.ts';
import type { Emit } from '../../trace/trace.ts';
import { heapPop, heapPush, heapRemove } from './heap.ts';
import { podUpdateEvents } from './pod-events.ts';

const POD_INITIAL_BACKOFF_MICROS = 1_000_000;
const POD_MAX_BACKOFF_MICROS = 10_000_000;
/** In the back-off queue, Pods whose back-offs end in the same second are sorted by priority. */
const BACKOFF_WINDOW_MICROS = 1_000_000;
/** How often the scheduler looks for Pods whose back-off has ended. */
export const BACKOFF_FLUSH_MICROS = 1_000_000;
export const UNSCHEDULABLE_FLUSH_MICROS = 30_000_000;
export const UNSCHEDULABLE_MICROS_MAX = 300_000_000;

type Less = (a: QueuedPodInfo, b: QueuedPodInfo) => boolean;
type QueueName = 'Active' | 'Backoff' | 'Unschedulable';

export interface QueuedPodInfo extends QueuedPod {
  pod: ReadonlyPod;
  info: PodInfo;
  timestamp: number;
  attempts: number;
  unschedulableCount: number;
  consecutiveErrors: number;
  backoffEnds: number | undefined;
  /** When the Pod was last retried just because it had been unschedulable for five minutes. */
  flushedAt: number | undefined;
  /** The plugins that rejected the Pod in its last attempt. */
  unschedulablePlugins: Set<string>;
  /** The plugins that returned the status `Pending`. A retry that they ask for skips the back-off. */
  pendingPlugins: Set<string>;
  /** The PreEnqueue plugin that says the Pod isn't ready to be scheduled, such as SchedulingGates. */
  gatedBy: string | undefined;
  /** The id of the trace event for the Pod's last move between the queues. */
  cause: number | undefined;
}

export interface QueueOptions {
  now(): number;
  less(a: QueuedPod, b: QueuedPod): boolean;
  preEnqueue(pod: ReadonlyPod): Status | undefined;
  /**
   * The cluster changes that trigger a retry, by scheduler name and then by plugin name.
   * An entry of `undefined` means "retry on every change".
   */
  registered: ReadonlyMap<string, ReadonlyMap<string, readonly ClusterEventWithHint[] | undefined>>;
  readonly initialBackoffMicros?: number;
  readonly maxBackoffMicros?: number;
  /** Adds a trace entry each time a Pod moves between queues. */
  readonly emit?: Emit;
}

/** Whether and when to retry a Pod after an event. */
export type Strategy = 'skip' | 'afterBackoff' | 'immediately';

/** A change in the cluster, such as a new Node, with the object before and after. */
interface Change {
  readonly event: ClusterEvent;
  readonly before?: DeepReadonly<KubeObject> | undefined;
  readonly after?: DeepReadonly<KubeObject> | undefined;
}

export class SchedulingQueue {
  readonly #options: QueueOptions;
  readonly #registered = new Map<string, ReadonlyMap<string, readonly ClusterEventWithHint[] | undefined>>();
  readonly #active: QueuedPodInfo[] = [];
  readonly #backoff: QueuedPodInfo[] = [];
  /** Pods that are backing off after an error. `pop` never takes these Pods early. */
  readonly #errorBackoff: QueuedPodInfo[] = [];
  readonly #unschedulable = new Map<string, QueuedPodInfo>();
  /** For each Pod being scheduled, the position in `#inFlightEvents` at which the Pod's attempt began. */
  readonly #inFlight = new Map<string, number>();
  #inFlightEvents: Change[] = [];
  #inFlightOffset = 0;
  #popped = 0;
  readonly #nominatedByNode = new Map<string, ReadonlyPod[]>();
  readonly #nominatedNode = new Map<string, string>();

  constructor(options: QueueOptions) {
    this.#options = { ...options };
    this.use(options);
  }

  /** Switches to new plugins: how they sort Pods, and which cluster changes they want to know about. */
  use({ less, registered: all }: Pick<QueueOptions, 'less' | 'registered'>): void {
    this.#options.less = less;
    for (const [schedulerName, registered] of all) {
      const events = [...registered].map(([plugin, each]) => [plugin, each && withNodeTaints(each)] as const);
      this.#registered.set(schedulerName, new Map(events));
    }
    this.#reorder('active');
    this.#reorder('backoff');
  }

  /** The number of the current scheduling cycle. Each Pod that `pop` returns starts a new cycle. */
  get schedulingCycle(): number {
    return this.#popped;
  }

  /** Whether `pop` would return a Pod. Pods in `#backoff` count, because `pop` can take them early. */
  get ready(): boolean {
    return this.#active.length > 0 || this.#backoff.length > 0;
  }

  /** Whether any Pod is unschedulable, or is being scheduled and could still be rejected. */
  get hasWaitingPods(): boolean {
    return this.#unschedulable.size > 0 || this.#inFlight.size > 0;
  }

  get backingOff(): number {
    return this.#backoff.length + this.#errorBackoff.length;
  }

  get unschedulableCount(): number {
    return this.#unschedulable.size;
  }

  /** Finds a waiting Pod and its queue. Undefined if the Pod is unknown or is being scheduled right now. */
  find(uid: string): { queue: Lowercase<QueueName> | 'gated'; info: QueuedPodInfo } | undefined {
    const among = (list: readonly QueuedPodInfo[]): QueuedPodInfo | undefined =>
      list.find(({ pod }) => pod.metadata.uid === uid);
    const active = among(this.#active);
    if (active) return { queue: 'active', info: active };
    const backoff = among(this.#backoff) ?? among(this.#errorBackoff);
    if (backoff) return { queue: 'backoff', info: backoff };
    const info = this.#unschedulable.get(uid);
    return info && { queue: info.gatedBy === undefined ? 'unschedulable' : 'gated', info };
  }

  /** Adds a new Pod that doesn't have a node. */
  add(pod: ReadonlyPod, event = 'UnschedulablePodAdd'): void {
    const info: QueuedPodInfo = {
      pod,
      info: podInfoOf(pod),
      timestamp: this.#options.now(),
      attempts: 0,
      unschedulableCount: 0,
      consecutiveErrors: 0,
      backoffEnds: undefined,
      flushedAt: undefined,
      unschedulablePlugins: new Set(),
      pendingPlugins: new Set(),
      gatedBy: undefined,
      cause: undefined,
    };
    this.#moveToActive(info, event);
    if (info.gatedBy === undefined) this.nominate(pod, pod.status?.nominatedNodeName ?? '');
  }

  /** Returns the next Pod to try. If the active queue is empty, takes a Pod from the back-off queue early. */
  pop(): QueuedPodInfo | undefined {
    const info = heapPop(this.#active, this.#options.less) ?? heapPop(this.#backoff, this.#backoffLess);
    if (!info) return undefined;
    this.#popped++;
    info.attempts++;
    info.backoffEnds = undefined;
    this.#inFlight.set(uidOf(info.pod), this.#inFlightOffset + this.#inFlightEvents.length);
    return info;
  }

  /** Stops tracking a Pod that `pop` returned, because the Pod won't come back to the queue. */
  done(pod: ReadonlyPod): void {
    this.#endFlight(uidOf(pod));
    this.#options.emit?.('queue.left', { pod: objectKey(pod), why: 'done' }, { aside: true });
  }

  #endFlight(uid: string): void {
    this.#inFlight.delete(uid);
    const oldest = Math.min(...this.#inFlight.values());
    const dropped = this.#inFlight.size === 0 ? this.#inFlightEvents.length : oldest - this.#inFlightOffset;
    this.#inFlightEvents.splice(0, dropped);
    this.#inFlightOffset += dropped;
  }

  /**
   * Puts a Pod back in the queue after a failed attempt. A rejected Pod normally waits for a cluster change
   * that could help. It skips that wait if such a change happened during the attempt.
   */
  addUnschedulable(info: QueuedPodInfo): void {
    const uid = uidOf(info.pod);
    if (this.find(uid)) return this.#endFlight(uid);
    const error = failedWithError(info);
    if (error) info.consecutiveErrors++;
    else {
      info.unschedulableCount++;
      info.consecutiveErrors = 0;
    }
    info.timestamp = this.#options.now();
    info.backoffEnds = undefined;
    info.flushedAt = undefined;
    const strategy = error ? 'afterBackoff' : this.#strategyOfInFlightEvents(info);
    this.#requeue(info, strategy, 'ScheduleAttemptFailure');
    this.#endFlight(uid);
  }

  /** Updates a Pod, and requeues it if the change could make it schedulable. */
  update(before: ReadonlyPod, after: ReadonlyPod): void {
    const uid = uidOf(after);
    if (this.#inFlight.has(uid)) {
      for (const event of podUpdateEvents(before, after)) this.#logInFlight({ event, before, after });
      return;
    }
    const found = this.find(uid);
    if (!found) return this.add(after, 'UnschedulablePodUpdate');
    const { info, queue } = found;
    info.pod = after;
    info.info = podInfoOf(after);
    this.#renominate(before, after);
    if (queue === 'active' || queue === 'backoff') return this.#reorder(queue);
    for (const event of podUpdateEvents(before, after)) {
      this.#requeueIfHelped(info, { event, before, after });
      if (!this.#unschedulable.has(uid)) return;
    }
  }

  delete(pod: ReadonlyPod): void {
    this.nominate(pod, '');
    if (!this.#remove(uidOf(pod))) return;
    this.#options.emit?.('queue.left', { pod: objectKey(pod), why: 'deleted' }, { aside: true });
  }

  /** Removes a waiting Pod. Returns false if the Pod isn't waiting. */
  #remove(uid: string): boolean {
    return (
      this.#unschedulable.delete(uid) ||
      this.#removeFrom(this.#active, uid, this.#options.less) ||
      this.#removeFrom(this.#backoff, uid, this.#backoffLess) ||
      this.#removeFrom(this.#errorBackoff, uid, this.#errorBackoffLess)
    );
  }

  /** Requeues each unschedulable Pod that this cluster change could help. */
  moveAll(
    event: ClusterEvent,
    before?: DeepReadonly<KubeObject>,
    after?: DeepReadonly<KubeObject>,
    concerns: (pod: ReadonlyPod) => boolean = () => true,
  ): void {
    if (!this.hasWaitingPods || !this.#isOfInterest(event)) return;
    const concerned = [...this.#unschedulable.values()].filter(({ pod }) => concerns(pod));
    this.#move(concerned, { event, before, after });
  }

  /** Moves Pods to activeQ, no matter which plugins rejected them. */
  activate(pods: readonly ReadonlyPod[]): void {
    for (const pod of pods) {
      const found = this.find(uidOf(pod));
      if (!found || found.queue === 'active') continue;
      this.#remove(uidOf(pod));
      if (found.queue === 'backoff') this.#enterActive(found.info, 'ForceActivate');
      else this.#moveToActive(found.info, 'ForceActivate');
    }
  }

  /** Moves Pods whose back-off is over to activeQ. Called every second. */
  flushBackoff(): void {
    for (const [heap, less] of [
      [this.#backoff, this.#backoffLess],
      [this.#errorBackoff, this.#errorBackoffLess],
    ] as const) {
      for (let info = heap[0]; info && !this.#isBackingOff(info); info = heap[0]) {
        heapPop(heap, less);
        this.#enterActive(info, 'BackoffComplete');
      }
    }
  }

  /** Retries Pods that have been unschedulable for five minutes. Called every 30 seconds. */
  flushUnschedulable(): void {
    const now = this.#options.now();
    const stale = [...this.#unschedulable.values()].filter(
      ({ timestamp, flushedAt = 0 }) => now - Math.max(timestamp, flushedAt) > UNSCHEDULABLE_MICROS_MAX,
    );
    if (stale.length === 0) return;
    for (const info of stale) info.flushedAt = now;
    this.#move(stale, { event: { resource: '*', action: '*', label: 'UnschedulableTimeout' } });
  }

  /** The time at which the Pod's back-off ends. Undefined if the Pod hasn't failed yet. */
  backoffEnd(info: QueuedPodInfo): number | undefined {
    const count = info.consecutiveErrors > 0 ? info.consecutiveErrors : info.unschedulableCount;
    if (count === 0) return undefined;
    info.backoffEnds ??= toWindow(info.timestamp + this.#backoffMicros(count));
    return info.backoffEnds;
  }

  /** Records that preemption is making room for the Pod on this node. An empty name clears the nomination. */
  nominate(pod: ReadonlyPod, nodeName: string): void {
    const uid = uidOf(pod);
    const before = this.#nominatedNode.get(uid);
    if (before !== undefined) {
      const others = (this.#nominatedByNode.get(before) ?? []).filter((other) => uidOf(other) !== uid);
      this.#nominatedByNode.set(before, others);
      this.#nominatedNode.delete(uid);
    }
    if (nodeName !== '') {
      this.#nominatedNode.set(uid, nodeName);
      this.#nominatedByNode.set(nodeName, [...(this.#nominatedByNode.get(nodeName) ?? []), pod]);
    }
    if (nodeName === (before ?? '')) return;
    const node = nodeName !== '' && { node: nodeName };
    this.#options.emit?.('pod.nominated', { pod: objectKey(pod), ...node }, { aside: true });
  }

  /**
   * Copies the Pod's `status.nominatedNodeName` into the queue's records. If the scheduler has nominated a
   * node but the status doesn't show it yet, that nomination is kept.
   */
  #renominate({ status: before }: ReadonlyPod, pod: ReadonlyPod): void {
    const named = pod.status?.nominatedNodeName ?? '';
    const existing =
      !before?.nominatedNodeName && named === '' ? this.#nominatedNode.get(uidOf(pod)) : undefined;
    this.nominate(pod, existing ?? named);
  }

  nominatedPods(nodeName: string): readonly ReadonlyPod[] {
    if (this.#nominatedNode.size === 0) return noPods;
    return this.#nominatedByNode.get(nodeName) ?? noPods;
  }

  #move(infos: readonly QueuedPodInfo[], change: Change): void {
    for (const info of infos) if (this.#gateListens(info, change.event)) this.#requeueIfHelped(info, change);
    this.#logInFlight(change);
  }

  #requeueIfHelped(info: QueuedPodInfo, change: Change): void {
    const strategy = this.#strategy(info, change);
    if (strategy === 'skip') return;
    this.#unschedulable.delete(uidOf(info.pod));
    this.#requeue(info, strategy, eventLabel(change.event));
  }

  #logInFlight(change: Change): void {
    if (this.#inFlight.size > 0) this.#inFlightEvents.push(change);
  }

  #strategyOfInFlightEvents(info: QueuedPodInfo): Strategy {
    const since = this.#inFlight.get(uidOf(info.pod));
    if (since === undefined) return 'afterBackoff';
    let strategy: Strategy = 'skip';
    for (const change of this.#inFlightEvents.slice(since - this.#inFlightOffset)) {
      const one = this.#strategy(info, change);
      if (one === 'immediately') return one;
      if (one === 'afterBackoff') strategy = one;
    }
    return strategy;
  }

  #strategy(info: QueuedPodInfo, { event, before, after }: Change): Strategy {
    const { pod, unschedulablePlugins, pendingPlugins } = info;
    return this.worthRequeuing(pod, [...unschedulablePlugins], event, before, after, pendingPlugins);
  }

  /** Asks the plugins that rejected a Pod if a change is worth a retry. Source: `isPodWorthRequeuing`. */
  worthRequeuing(
    pod: ReadonlyPod,
    unschedulablePlugins: readonly string[],
    event: ClusterEvent,
    before: DeepReadonly<KubeObject> | undefined,
    after: DeepReadonly<KubeObject> | undefined,
    pendingPlugins: ReadonlySet<string> = new Set(),
  ): Strategy {
    const rejectors = new Set([...unschedulablePlugins, ...pendingPlugins]);
    if (rejectors.size === 0) return 'afterBackoff';
    if (event.resource === '*')
      return after === undefined || after.metadata.uid === pod.metadata.uid ? 'afterBackoff' : 'skip';
    const registered = this.#registered.get(schedulerNameOf(pod));
    if (!registered) return 'afterBackoff';
    let strategy: Strategy = 'skip';
    for (const plugin of rejectors) {
      const registrations = registered.get(plugin);
      const helps = registrations
        ? registrations.some(
            (one) => eventMatches(one, event) && (!one.hint || one.hint(pod, before, after) === 'Queue'),
          )
        : registered.has(plugin);
      if (!helps) continue;
      if (pendingPlugins.has(plugin)) return 'immediately';
      strategy = 'afterBackoff';
    }
    return strategy;
  }

  #isOfInterest(event: ClusterEvent): boolean {
    if (event.resource === '*') return true;
    for (const registered of this.#registered.values())
      for (const registrations of registered.values())
        if (!registrations || registrations.some((one) => eventMatches(one, event))) return true;
    return false;
  }

  #requeue(info: QueuedPodInfo, strategy: Strategy, event: string): void {
    if (strategy === 'skip') this.#moveToUnschedulable(info, event);
    else if (strategy === 'afterBackoff' && this.#isBackingOff(info)) this.#moveToBackoff(info, event);
    else this.#moveToActive(info, event);
  }

  /** Whether the event matters to the plugin that blocks (gates) the Pod. True if the Pod isn't blocked. */
  #gateListens({ pod, gatedBy }: QueuedPodInfo, event: ClusterEvent): boolean {
    if (gatedBy === undefined || event.resource === '*') return true;
    const registered = this.#registered.get(schedulerNameOf(pod));
    if (!registered?.has(gatedBy)) return false;
    return registered.get(gatedBy)?.some((one) => eventMatches(one, event)) ?? true;
  }

  #moveToActive(info: QueuedPodInfo, event: string): void {
    if (!this.#isGated(info, event)) this.#enterActive(info, event);
  }

  /** Adds a Pod to activeQ without running the PreEnqueue plugins. */
  #enterActive(info: QueuedPodInfo, event: string): void {
    heapPush(this.#active, info, this.#options.less);
    this.#traceMove(info, 'Active', event);
  }

  #moveToBackoff(info: QueuedPodInfo, event: string): void {
    if (this.#isGated(info, event)) return;
    if (failedWithError(info)) heapPush(this.#errorBackoff, info, this.#errorBackoffLess);
    else heapPush(this.#backoff, info, this.#backoffLess);
    this.#traceMove(info, 'Backoff', event);
  }

  #moveToUnschedulable(info: QueuedPodInfo, event: string): void {
    this.#unschedulable.set(uidOf(info.pod), info);
    this.#traceMove(info, 'Unschedulable', event);
  }

  #traceMove(info: QueuedPodInfo, queue: QueueName, event: string): void {
    const { pod, gatedBy, backoffEnds } = info;
    info.cause = this.#options.emit?.('queue.moved', {
      pod: objectKey(pod),
      queue,
      event,
      ...(gatedBy !== undefined && { gatedBy }),
      ...(queue === 'Backoff' && backoffEnds !== undefined && { until: backoffEnds }),
    });
  }

  #isGated(info: QueuedPodInfo, event: string): boolean {
    const status = this.#options.preEnqueue(info.pod);
    info.gatedBy = status?.plugin;
    if (!status) return false;
    info.unschedulablePlugins.add(status.plugin);
    this.#moveToUnschedulable(info, event);
    return true;
  }

  #reorder(queue: 'active' | 'backoff'): void {
    const [heap, less] =
      queue === 'active' ? [this.#active, this.#options.less] : [this.#backoff, this.#backoffLess];
    for (const info of heap.splice(0)) heapPush(heap, info, less);
  }

  #removeFrom(heap: QueuedPodInfo[], uid: string, less: Less): boolean {
    const index = heap.findIndex(({ pod }) => pod.metadata.uid === uid);
    if (index >= 0) heapRemove(heap, index, less);
    return index >= 0;
  }

  /** Whether the Pod is still backing off. A back-off due to end when the clock reads 5.2 s ends at 6 s. */
  #isBackingOff(info: QueuedPodInfo): boolean {
    const end = this.backoffEnd(info);
    return end !== undefined && end >= toWindow(this.#options.now());
  }

  #backoffMicros(count: number): number {
    const { initialBackoffMicros = POD_INITIAL_BACKOFF_MICROS, maxBackoffMicros = POD_MAX_BACKOFF_MICROS } =
      this.#options;
    let span = initialBackoffMicros;
    for (let doubled = 1; doubled < count && span < maxBackoffMicros; doubled++) span *= 2;
    return Math.min(span, maxBackoffMicros);
  }

  readonly #backoffLess = (a: QueuedPodInfo, b: QueuedPodInfo): boolean => {
    const [first, second] = [this.backoffEnd(a) ?? 0, this.backoffEnd(b) ?? 0];
    return first === second ? this.#options.less(a, b) : first < second;
  };

  readonly #errorBackoffLess = (a: QueuedPodInfo, b: QueuedPodInfo): boolean =>
    (this.backoffEnd(a) ?? 0) < (this.backoffEnd(b) ?? 0);
}

/**
 * A new node often can't take Pods until a taint is removed. So a plugin that waits for new nodes must also
 * learn about taint changes. Source: scheduler.go, `registerPluginEvents`.
 */
function withNodeTaints(events: readonly ClusterEventWithHint[]): readonly ClusterEventWithHint[] {
  const has = (action: EventAction): boolean =>
    events.some(({ resource, actions }) => resource === 'Node' && actions.includes(action));
  if (!has('Add') || has('UpdateNodeTaint')) return events;
  return [...events, { resource: 'Node', actions: ['UpdateNodeTaint'] }];
}

/** Whether the Pod's last attempt ended with an error, as opposed to a plugin's rejection. */
const failedWithError = ({ unschedulablePlugins, pendingPlugins }: QueuedPodInfo): boolean =>
  unschedulablePlugins.size === 0 && pendingPlugins.size === 0;

const noPods: readonly ReadonlyPod[] = [];

export const schedulerNameOf = ({ spec }: ReadonlyPod): string => spec.schedulerName ?? 'default-scheduler';

const uidOf = (pod: ReadonlyPod): string => pod.metadata.uid ?? objectKey(pod);

const toWindow = (at: number): number => Math.floor(at / BACKOFF_WINDOW_MICROS) * BACKOFF_WINDOW_MICROS;
