/**
 * The etcd process of one member, from its start until it stops. It answers clients. All that survives it is the disk.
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
  applyResultOf,
  CONNECTION_CLOSED,
  LEASE_NOT_FOUND,
  NO_LEADER,
  NOT_LEADER,
  NotAccepted,
  TIMED_OUT,
  Unavailable,
} from './errors.ts';
import { Lessor } from './lessor.ts';
import { changedMembers } from './membership.ts';
import { type NodeOptions, type PeerMessage, RaftNode } from './raft-node.ts';
import { ELECTION_TICKS, REQUEST_TIMEOUT, TICK } from './settings.ts';
import type { Command } from './state-machine.ts';

const READ_RETRY_TICKS = 5;
/** After this long without a leader, a member ends its watches, so that clients look for another member. */
const NO_LEADER_TICKS_MAX = 3 * ELECTION_TICKS;

export interface ServerOptions extends NodeOptions {
  readonly clock: Clock;
  /** A member notices right away that another has stopped, because the connection closes. */
  isRunning(member: string): boolean;
  isConnected(member: string): boolean;
  applied(entry: Entry<Command>): void;
  changed(): void;
}

/** A watch of all keys. */
export interface WatchStream {
  /** The changes up to here have been sent. */
  revision: number;
  send(events: readonly StoreEvent[]): void;
  /** With `compactRevision`, the next changes are gone for good. Without it, another member may have them. */
  closed(compactRevision?: number): void;
}

export class EtcdServer {
  readonly node: RaftNode;
  readonly watches: Set<WatchStream> = new Set();
  readonly #options: ServerOptions;
  /** How to answer each open request, by its id. */
  readonly #waiting = new Map<number, (outcome: ApplyResult) => void>();
  /** A read waits for its index from the leader, and then for that entry to be applied. */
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
      changed: () => this.#changed(),
    });
  }

  /** Whether it's worth sending requests here. */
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

  /** Calls `answer` exactly once, at the latest after 7 seconds. */
  serve(id: number, request: Request, answer: (outcome: ApplyResult) => void): void {
    if (request.type === 'range' && request.serializable)
      return answer(applyResultOf(() => this.node.state.store.range(request.range)));
    const { clock } = this.#options;
    const startedAt = clock.now;
    const cancel = clock.after(REQUEST_TIMEOUT, () =>
      this.#answer(id, { error: new Unavailable(TIMED_OUT + this.#timeoutReason(request, startedAt)) }),
    );
    this.#waiting.set(id, (outcome) => {
      cancel();
      answer(outcome);
    });
    const begun = applyResultOf(() => this.#begin(id, request));
    if ('error' in begun) this.#answer(id, begun);
    this.node.run();
  }

  watch(stream: WatchStream): void {
    this.watches.add(stream);
    this.#feedWatches();
  }

  /** The process is gone, and so are its connections. */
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
    const conf = changedMembers(log.conf, write, {
      isConnected: this.#options.isConnected,
      shareOfLog: (member) => (leadership.progress.get(member)?.match ?? 0) / log.lastIndex,
    });
    if (conf instanceof EtcdError) throw conf;
    if (!leadership.proposeConfChange(conf, { id, write })) throw new NotAccepted(NOT_LEADER);
  }

  #changed(): void {
    const { raft, applied } = this.node;
    if (raft.lead !== this.#lead) this.#leaderChanged();
    this.#options.changed();
    this.#feedWatches();
    for (const [id, { index, read }] of this.#reads)
      if (index <= applied) this.#answer(id, applyResultOf(read));
    for (const [id, member] of this.#transfers)
      if (member === raft.lead) this.#answer(id, { response: undefined });
  }

  #leaderChanged(): void {
    const { raft, state } = this.node;
    this.#lead = raft.lead;
    this.#lessor = raft.leadership && new Lessor(state.leases);
    if (raft.lead !== undefined) this.#electedAt = this.#options.clock.now;
    for (const id of this.#reads.keys())
      this.#answer(id, { error: new NotAccepted('etcdserver: leader changed') });
  }

  /** Source: etcd server/etcdserver/server.go, `parseProposeCtxErr`. */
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
