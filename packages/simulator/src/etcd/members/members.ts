/**
 * Connects a cluster's `Etcd` to a group of members that run Raft, which replace its default single member.
 */

import { StatusError } from '../../api/status.ts';
import type { KeyValue } from '../../api/types/key-value.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { STEP, type Step } from '../../sim/step.ts';
import { seconds } from '../../sim/time.ts';
import { type Trace, UNTRACED } from '../../trace/trace.ts';
import { type Etcd, type Replicas, toPutEventData } from '../etcd.ts';
import type { RangeRequest, RangeResponse, StoreEvent } from '../key-value-store.ts';
import type { Request, ResponseTo } from '../requests.ts';
import { byRevision, eventsAfter } from '../store-history.ts';
import { type CallOptions, EtcdClient, type Watcher } from './client.ts';
import { type ApplyResult, DeadlineExceeded } from './errors.ts';
import { EtcdCluster } from './etcd-cluster.ts';
import type { EtcdSettings } from './settings.ts';
import { type Command, StateMachine } from './state-machine.ts';
import { pathOf, Tracer } from './tracer.ts';

/**
 * The API server's timeouts for reads and writes, each with the end of its error message.
 * Source: k8s.io/apiserver, server/filters/timeout.go and endpoints/handlers/rest.go.
 */
const deadlines = {
  read: { timeout: seconds(60), detail: 'the allotted timeout' },
  write: { timeout: seconds(34), detail: 'requested timeout - context deadline exceeded' },
};

/** The trace event and the step of the book that a request or a revision belongs to. */
interface Origin {
  cause: number | undefined;
  readonly step: Step | undefined;
}

export class Members implements Replicas {
  readonly cluster: EtcdCluster;
  readonly tracer: Tracer;
  readonly #sim: Simulation;
  readonly #trace: Trace;
  readonly #etcd: Etcd;
  readonly #client: EtcdClient;
  /**
   * The keys and leases as of the last entry that any member has applied. Used by the trace and `Etcd.peek`.
   */
  readonly #committed: StateMachine;
  readonly #watcher: Watcher;
  readonly #writes = new Map<number, Origin & { readonly request: Request }>();
  /** The revisions that are committed, but haven't reached the API server's watch yet. Oldest first. */
  readonly #unwatched = new Map<number, Origin>();

  constructor(sim: Simulation, trace: Trace, etcd: Etcd, settings: EtcdSettings) {
    this.#sim = sim;
    this.#trace = trace;
    this.#etcd = etcd;
    this.#committed = new StateMachine(etcd.store);
    for (const [lease, { ttlSeconds, expiry: cancelExpiry }] of etcd.leases) {
      cancelExpiry?.();
      this.#committed.leases.set(lease, ttlSeconds);
    }
    const tracer = (this.tracer = new Tracer(sim, trace));
    this.cluster = new EtcdCluster({
      clock: tracer,
      ticker: sim,
      seed: sim.seed,
      settings,
      state: this.#committed.copy(),
      // Swap a write that was parsed from disk for the original. The API server attaches managedFields to
      // stored objects by identity, so an equal copy wouldn't work.
      revive: ({ id, write }) => ({
        id,
        write: (this.#writes.get(id)?.request as typeof write | undefined) ?? write,
      }),
    });
    this.cluster.observer = {
      changed: (member) => tracer.traceState(member),
      sent: (message, span) => tracer.traceMessage(message, span),
      applied: (member, { data }, isFirst) => {
        if (!isFirst || !data) return;
        tracer.traceState(member);
        this.#commit(member.name, data);
      },
    };
    for (const member of this.cluster.members.values()) tracer.traceState(member);
    this.#watcher = {
      revision: etcd.revision,
      receive: (events) => this.#notify(events),
      onCompacted(revision) {
        throw new Error(`etcd has compacted revision ${revision} before the API server's watch got there.`);
      },
    };
    this.#client = new EtcdClient(this.cluster);
    this.#client.watch(this.#watcher);
  }

  /** The last revision that the API server's watch has received. It's safe to compact up to here. */
  get watchedRevision(): number {
    return this.#watcher.revision;
  }

  preload(kv: KeyValue): void {
    this.cluster.preload(kv);
  }

  /** Sends one of the API server's requests. */
  async send<R extends Request>(request: R): Promise<ResponseTo<R>> {
    // Untraced reads skip Raft too. They fill the cache of a component that loads on demand, which on a real
    // cluster would have happened long ago.
    if (request.type === 'range' && (request.range.cached || this.#sim.cause === UNTRACED))
      return this.#readFromWatchCache(request.range) as ResponseTo<R>;
    return this.#callWithDeadline(request.type === 'range' ? 'read' : 'write', request);
  }

  /** Reads a key for admission. The read is part of a write request, so it gets the write's timeout. */
  async readBeforeWrite(key: string): Promise<void> {
    await this.#callWithDeadline('write', { type: 'range', range: { key } });
  }

  async #callWithDeadline<R extends Request>(
    deadline: keyof typeof deadlines,
    request: R,
  ): Promise<ResponseTo<R>> {
    const { timeout, detail } = deadlines[deadline];
    try {
      return await this.call('kube-apiserver', request, { timeout });
    } catch (error) {
      if (!(error instanceof DeadlineExceeded)) throw error;
      throw new StatusError(504, 'Timeout', `Timeout: request did not complete within ${detail}`, {});
    }
  }

  /** The API server's health check of etcd: a read with a timeout of 2 seconds. */
  isHealthy(): Promise<boolean> {
    const read = { type: 'range', range: { key: '/registry/health' } } as const;
    return this.call('kube-apiserver', read, { timeout: seconds(2) }).then(
      () => true,
      () => false,
    );
  }

  /** Sends a request, and blocks the running process until it's answered. Rejects with an EtcdError. */
  async call<R extends Request>(actor: string, request: R, options: CallOptions): Promise<ResponseTo<R>> {
    const sim = this.#sim;
    const emit = this.#trace.emitter(actor);
    const call = this.#client.nextId;
    const serializable = request.type === 'range' && request.serializable && { serializable: true };
    emit('etcd.requested', STEP.etcd, { call, type: request.type, ...pathOf(request), ...serializable });
    const origin = { cause: this.tracer.emitOptions.cause, step: sim.step, request };
    if (request.type !== 'range') this.#writes.set(call, origin);
    let route: string | undefined = '';
    const routed = (member: string | undefined): void => {
      if (member !== route)
        emit('etcd.routed', STEP.etcd, { call, ...(member && { member }) }, { cause: origin.cause });
      route = member;
    };
    const outcome = await sim.block<ApplyResult>('etcd', (wake) =>
      this.#client.call(request, { ...options, onRouted: routed }, wake),
    );
    const error = 'error' in outcome && { error: outcome.error.message };
    emit('etcd.answered', STEP.etcd, { call, ...error }, { cause: origin.cause });
    if ('error' in outcome) throw outcome.error;
    return outcome.response as ResponseTo<R>;
  }

  #readFromWatchCache(range: RangeRequest): RangeResponse {
    const { store } = this.#committed;
    const [firstUnwatched = store.revision + 1] = this.#unwatched.keys();
    const revision = firstUnwatched - 1;
    return { ...store.range({ revision, ...range }), revision };
  }

  /**
   * Called when the first member applies a command. Updates `#committed`, and emits the same trace events as
   * a single-member etcd.
   */
  #commit(member: string, { id, write }: Command): void {
    const { revision } = this.#committed.store;
    if ('error' in this.#committed.apply(write)) return;
    if (write.type === 'leaseGrant') this.#etcd.leases.set(write.lease, { ttlSeconds: write.ttlSeconds });
    if (write.type === 'leaseRevoke') this.#etcd.leases.delete(write.lease);
    const changes = eventsAfter(this.#committed.store, revision);
    const origin: Origin = this.#writes.get(id) ?? { cause: undefined, step: undefined };
    const emit = this.#trace.emitter(member);
    const step = origin.step ?? STEP.etcd;
    const options = { cause: origin.cause, aside: true };
    if (write.type === 'compact') emit('etcd.compacted', step, { revision: write.revision }, options);
    if (write.type === 'leaseGrant')
      emit('lease.granted', step, { lease: write.lease, ttlSeconds: write.ttlSeconds }, options);
    if (write.type === 'leaseRevoke')
      emit('lease.expired', step, { lease: write.lease, keys: changes.map(({ kv }) => kv.key) }, options);
    for (const { type, kv } of changes) {
      origin.cause =
        type === 'PUT'
          ? emit('etcd.put', step, toPutEventData(kv), options)
          : emit('etcd.deleted', step, { key: kv.key, revision: kv.modRevision }, options);
      this.#unwatched.set(kv.modRevision, origin);
    }
  }

  #notify(events: readonly StoreEvent[]): void {
    const sim = this.#sim;
    sim.spawn('etcd watch', async () => {
      for (const [revision, changes] of byRevision(events)) {
        const origin = this.#unwatched.get(revision);
        this.#unwatched.delete(revision);
        sim.cause = origin?.cause;
        sim.step = origin?.step;
        this.#etcd.notify(changes, revision);
      }
    });
  }
}
