/** The methods of `cluster.etcd`, which let you break, repair and query etcd. */
import type { Role } from '../../raft/raft.ts';
import type { Duration } from '../../sim/time.ts';

/** What goes wrong with the messages between etcd's members. */
export interface NetworkFaults {
  /** The share of messages that get lost, from 0 to 1. */
  readonly drop?: number;
  /** The share of messages that arrive twice. */
  readonly duplicate?: number;
  /** How much longer every message takes. */
  readonly delay?: Duration;
  /** The maximum random delay added to each message. Jitter lets messages arrive out of order. */
  readonly jitter?: Duration;
}

/** The state of an etcd member. For a stopped member, it's the last state before the member stopped. */
export interface MemberStatus {
  readonly name: string;
  readonly role: Role | 'learner' | 'stopped' | 'removed';
  /** The Raft term that the member is in. Each election starts a new term. */
  readonly term: number;
  /** The member that this member believes is the leader. */
  readonly leader?: string;
  /** The index of the last entry in the member's Raft log (its list of writes). */
  readonly lastIndex: number;
  /** The index of the last entry on the member's disk. */
  readonly synced: number;
  /** The index of the last entry that the member knows is committed. */
  readonly committed: number;
  /** The index of the last entry that the member has applied to its keys. */
  readonly applied: number;
  readonly revision: number;
}

/** The ways to break and repair etcd. */
export interface EtcdFaults<Result = Promise<void>> {
  /**
   * Cuts a member's power, so the member loses any writes that it hasn't synced to disk.
   * With `tornWrite`, the crash also leaves a half-written record on the disk.
   */
  crash(member: string, options?: { readonly tornWrite?: boolean }): Result;
  /** Starts a member from the data on its disk. A running member is crashed first. */
  restart(member: string): Result;
  /**
   * Splits the members into groups that can't reach each other: `partition(['etcd-1'], ['etcd-2'])`. The
   * members that you don't list form one more group.
   */
  partition(...groups: (readonly string[])[]): Result;
  /** Cuts the link between two members. With `oneWay`, only messages from `from` to `to` are lost. */
  cut(from: string, to: string, options?: { readonly oneWay?: boolean }): Result;
  /** Repairs the link between two members. Without arguments, it repairs the whole network. */
  heal(one?: string, other?: string): Result;
  /** Sets how long a member's disk takes to sync: `slowDisk('etcd-2', '500ms')`. A healthy disk takes `2ms`. */
  slowDisk(member: string, latency?: Duration): Result;
  /** Makes all links unreliable: `flakyNetwork({ drop: 0.2, jitter: '50ms' })`. */
  flakyNetwork(faults: NetworkFaults): Result;
}

/**
 * `cluster.etcd` breaks and repairs etcd, and does what you'd do with etcdctl.
 * If a request fails or times out, its promise rejects with etcd's error.
 */
export interface EtcdControls extends EtcdFaults {
  /** The current state of each member. `display` shows the result as a table. */
  status(): Promise<readonly MemberStatus[]>;
  /**
   * Reads a key, such as `/registry/pods/default/nginx`. With `serializable`, the member answers from its own copy
   * without checking with the leader, so the value may be out of date.
   */
  get(key: string, options?: { readonly member?: string; readonly serializable?: boolean }): Promise<unknown>;
  /** Writes a key of your own, outside `/registry/`. Returns the revision. */
  put(key: string, value: string, options?: { readonly member?: string }): Promise<number>;
  /** Drops the old versions of all keys. */
  compact(): Promise<void>;
  /** Makes `member` the leader. */
  moveLeader(member: string): Promise<void>;
  /**
   * Adds and starts a member, such as `etcd-4`. The new member is a learner, which receives the Raft log but
   * doesn't vote.
   */
  addMember(member: string): Promise<void>;
  /** Lets a learner (a non-voting member) vote. The learner's log must have caught up with the leader's. */
  promoteMember(member: string): Promise<void>;
  /** Removes a member for good. */
  removeMember(member: string): Promise<void>;
}

const faults = ['crash', 'restart', 'partition', 'cut', 'heal', 'slowDisk', 'flakyNetwork'] as const;
const memberChanges = ['moveLeader', 'addMember', 'promoteMember', 'removeMember'] as const;
const methods = [...faults, 'status', 'get', 'put', 'compact', ...memberChanges] as const;

/** Creates controls that pass every call to `run`, so that the implementation can load on first use. */
export const etcdControls = (
  run: (method: keyof EtcdControls, args: unknown[]) => Promise<unknown>,
): EtcdControls =>
  Object.fromEntries(
    methods.map((method) => [method, (...args: unknown[]) => run(method, args)]),
  ) as unknown as EtcdControls;
