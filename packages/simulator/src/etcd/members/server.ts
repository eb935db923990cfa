/**
 * The etcd process of one member, which serves client requests. A restart creates a new server, and only the
 * disk survives.
 * Source: etcd server/etcdserver/v3_server.go.
 */
import type { Entry } from '../../raft/messages.ts';
import { hasQuorum, isVoter } from '../../raft/quorum.ts';
import type { Micros } from '../../sim/time.ts';
import { EtcdError, type StoreEvent } from '../key-value-store.ts';
import type { MemberChange, Request } from '../requests.ts';
import { eventsAfter } from '../store-history.ts';
import type { Clock } from './clock.ts';
import {
  type ApplyResult,
  CONNECTION_CLOSED,
  catchEtcdError,
  LEASE_NOT_FOUND,
  NO_LEADER,
  NOT_LEADER,
  NotAccepted,
  TIMED_OUT,
  Unavailable,
} from './errors.ts';
import { Lessor } from './lessor.ts';
import { applyMemberChange } from './membership.ts';
import { type NodeOptions, type PeerMessage, RaftNode } from './raft-node.ts';
import { ELECTION_TICKS, REQUEST_TIMEOUT, TICK } from './settings.ts';
import type { Command } from './state-machine.ts';

const READ_RETRY_TICKS = 5;
/** After this long without a leader, a member ends its watches, so that clients look for another member. */
const NO_LEADER_TICKS_MAX = 3 * ELECTION_TICKS;

export interface ServerOptions extends NodeOptions {
  readonly clock: Clock;
  /** Whether another member is running. A stop is noticed immediately, because the connection closes. */
  isRunning(member: string): boolean;
  isConnected(member: string): boolean;
  applied(entry: Entry<Command>): void;
  changed(): void;
}

/** A watch of all keys. */
export interface WatchStream {
  /** The last revision that has been sent. */
  revision: number;
  send(events: readonly StoreEvent[]): void;
  /**
   * Called when the watch ends. `compactRevision` is set if the next changes have been compacted. Otherwise,
   * the client can resume at another member.
   */
  closed(compactRevision?: number): void;
}

export class EtcdServer {
  readonly node: RaftNode;
  readonly watches: Set<WatchStream> = new Set();
  readonly #options: ServerOptions;
  /** The response callback of each pending request, by request id. */
  readonly #waiting = new Map<number, (outcome: ApplyResult) => void>();
  /**
   * The pending linearizable reads, by request id. Each waits for a read index from the leader (`Infinity`
   * until then), and then for that entry to be applied.
   */
  readonly #reads = new Map<number, { index: number; read(): unknown }>();
  /** The new leader that each `moveLeader` waits for. */
  readonly #transfers = new Map<number, string>();
  #lessor: Lessor | undefined;
  #lead: string | undefined;
  #electedAt = -Infinity;
  #ticks = 0;
  #ticksWithoutLeader = 0;

  constructor(options: ServerOptions) {
    this.#options = options;
    this.node = new RaftNode(options, {
      applied: (entry, outcome) => {
        options.applied(entry);
        this.#feedWatches();
        if (entry.data && outcome) this.#answer(entry.data.id, outcome);
      },
      confirmed: ({ id, index }) => {
        const read = this.#reads.get(id);
        if (read) read.index = Math.min(read.index, index);
      },
      changed: () => this.#handleChange(),
    });
  }

  /** Whether this member is a voter and knows a running leader, so that it can serve requests. */
  get hasLeader(): boolean {
    const { lead, log, id } = this.node.raft;
    return lead !== undefined && this.#options.isRunning(lead) && isVoter(log.conf, id);
  }

  tick(): void {
    const { raft } = this.node;
    raft.tick();
    if (++this.#ticks % READ_RETRY_TICKS === 0)
      for (const [id, { index }] of this.#reads) if (index === Infinity) raft.readIndex(id);
    for (const lease of this.#lessor?.tick() ?? [])
      raft.propose({ id: 0, write: { type: 'leaseRevoke', lease } });
    this.#ticksWithoutLeader = raft.lead === undefined ? this.#ticksWithoutLeader + 1 : 0;
    if (this.#ticksWithoutLeader >= NO_LEADER_TICKS_MAX) this.#closeWatches();
    this.node.run();
  }

  receive(message: PeerMessage): void {
    this.node.raft.step(message);
    this.node.run();
  }

  /** Handles a client's request. Calls `answer` exactly once, within `REQUEST_TIMEOUT`. */
  serve(id: number, request: Request, answer: (outcome: ApplyResult) => void): void {
    if (request.type === 'range' && request.serializable)
      return answer(catchEtcdError(() => this.node.state.store.range(request.range)));
    const { clock } = this.#options;
    const startedAt = clock.now;
    const cancel = clock.after(REQUEST_TIMEOUT, () =>
      this.#answer(id, { error: new Unavailable(TIMED_OUT + this.#timeoutReason(request, startedAt)) }),
    );
    this.#waiting.set(id, (outcome) => {
      cancel();
      answer(outcome);
    });
    const begun = catchEtcdError(() => this.#begin(id, request));
    if ('error' in begun) this.#answer(id, begun);
    this.node.run();
  }

  watch(stream: WatchStream): void {
    this.watches.add(stream);
    this.#feedWatches();
  }

  /** Fails all pending requests and ends all watches, as when the process dies. */
  close(): void {
    for (const id of this.#waiting.keys()) this.#answer(id, { error: new Unavailable(CONNECTION_CLOSED) });
    this.#closeWatches();
  }

  #begin(id: number, request: Request): void {
    const { raft } = this.node;
    switch (request.type) {
      case 'range':
        return this.#read(id, () => this.node.state.store.range(request.range));
      case 'leaseKeepAlive':
        return this.#read(id, () => this.#renew(request.lease));
      case 'moveLeader':
        if (!raft.leadership) throw new NotAccepted(NOT_LEADER);
        if (!isVoter(raft.log.conf, request.member)) throw new EtcdError('etcdserver: bad leader transferee');
        this.#transfers.set(id, request.member);
        return raft.leadership.transferTo(request.member);
      case 'memberAdd':
      case 'memberPromote':
      case 'memberRemove':
        return this.#changeMembers(id, request);
      default:
        if (!raft.propose({ id, write: request })) throw new NotAccepted(NO_LEADER);
    }
  }

  #read(id: number, read: () => unknown): void {
    this.#reads.set(id, { index: Infinity, read });
    this.node.raft.readIndex(id);
  }

  #renew(lease: number): number {
    if (!this.#lessor) throw new NotAccepted(NOT_LEADER);
    const ttlSeconds = this.#lessor.renew(lease);
    if (ttlSeconds === undefined) throw new EtcdError(LEASE_NOT_FOUND);
    return ttlSeconds;
  }

  #changeMembers(id: number, write: MemberChange): void {
    const { leadership, log } = this.node.raft;
    if (!leadership || !log.isConfCommitted) throw new NotAccepted(NOT_LEADER);
    const conf = applyMemberChange(log.conf, write, {
      isConnected: this.#options.isConnected,
      shareOfLog: (member) => (leadership.progress.get(member)?.match ?? 0) / log.lastIndex,
    });
    if (conf instanceof EtcdError) throw conf;
    if (!leadership.proposeConfChange(conf, { id, write })) throw new NotAccepted(NOT_LEADER);
  }

  #handleChange(): void {
    const { raft, applied } = this.node;
    if (raft.lead !== this.#lead) this.#handleLeaderChange();
    this.#options.changed();
    this.#feedWatches();
    for (const [id, { index, read }] of this.#reads)
      if (index <= applied) this.#answer(id, catchEtcdError(read));
    for (const [id, member] of this.#transfers)
      if (member === raft.lead) this.#answer(id, { response: undefined });
  }

  #handleLeaderChange(): void {
    const { raft, state } = this.node;
    this.#lead = raft.lead;
    this.#lessor = raft.leadership && new Lessor(state.leases);
    if (raft.lead !== undefined) this.#electedAt = this.#options.clock.now;
    for (const id of this.#reads.keys())
      this.#answer(id, { error: new NotAccepted('etcdserver: leader changed') });
  }

  /**
   * Returns the likely cause of a timeout, as a suffix for the error message. Source: etcd
   * server/etcdserver/server.go, `parseProposeCtxErr`.
   */
  #timeoutReason({ type }: Request, startedAt: Micros): string {
    if (type === 'range' || type === 'leaseKeepAlive') return '';
    if (type === 'moveLeader') return ', leader transfer took too long';
    if (startedAt < this.#electedAt && this.#electedAt < startedAt + 2 * ELECTION_TICKS * TICK)
      return ', possibly due to previous leader failure';
    const { lead, leadership, log } = this.node.raft;
    const { isConnected } = this.#options;
    const isCutOff = leadership
      ? !hasQuorum(log.conf, isConnected)
      : lead !== undefined && !isConnected(lead);
    return isCutOff ? ', possibly due to connection lost' : '';
  }

  #answer(id: number, outcome: ApplyResult): void {
    this.#waiting.get(id)?.(outcome);
    for (const open of [this.#waiting, this.#reads, this.#transfers]) open.delete(id);
  }

  #feedWatches(): void {
    const { state } = this.node;
    const { revision, compactedRevision } = state.store;
    for (const stream of this.watches) {
      if (stream.revision < compactedRevision) {
        this.watches.delete(stream);
        stream.closed(compactedRevision);
      } else if (stream.revision < revision) {
        stream.send(eventsAfter(state.store, stream.revision));
        stream.revision = revision;
      }
    }
  }

  #closeWatches(): void {
    for (const stream of this.watches) stream.closed();
    this.watches.clear();
  }
}
