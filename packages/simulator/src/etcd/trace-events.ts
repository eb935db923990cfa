import type { ConfState, EntryId, MessageType } from '../raft/messages.ts';
import type { EtcdFaults, MemberStatus } from './members/controls.ts';
import type { Request } from './requests.ts';

/** An entry in a member's log. `call` is the request that it came from, and `path` is the first key that it writes. */
export interface TracedEntry extends EntryId {
  /**
   * The request's type. A leader also adds `empty` when it's elected, and `memberChanged` to end a joint
   * configuration.
   */
  readonly type: Request['type'] | 'empty' | 'memberChanged';
  readonly call?: number;
  readonly path?: string;
}

/** The trace events of etcd. */
export interface EtcdEvents {
  'etcd.put': {
    readonly key: string;
    readonly revision: number;
    readonly createRevision: number;
    readonly version: number;
    readonly value: unknown;
    readonly lease?: number;
  };
  'etcd.deleted': { readonly key: string; readonly revision: number };
  'etcd.compacted': { readonly revision: number };
  'lease.granted': { readonly lease: number; readonly ttlSeconds: number };
  'lease.expired': { readonly lease: number; readonly keys: readonly string[] };
  // The remaining events only occur when etcd's members are simulated with Raft.
  'etcd.requested': {
    readonly call: number;
    readonly type: Request['type'];
    readonly path?: string;
    readonly serializable?: boolean;
  };
  /**
   * The client has sent a request to `member`. If that's missing, the request waits for a member that has a
   * leader.
   */
  'etcd.routed': { readonly call: number; readonly member?: string };
  'etcd.answered': { readonly call: number; readonly error?: string };
  /**
   * A fault was injected or repaired. The event lists all current faults: cut links such as `etcd-1>etcd-2`,
   * and each slow disk's latency in microseconds.
   */
  'etcd.fault': {
    readonly fault: keyof EtcdFaults;
    readonly members: readonly string[];
    readonly cuts: readonly string[];
    readonly slowDisks: Readonly<Record<string, number>>;
    readonly flaky: boolean;
  };
  /** A member's status has changed. `tail` is the end of its log. */
  'raft.state': MemberStatus & { readonly conf: ConfState; readonly tail: readonly TracedEntry[] };
  /**
   * A member has sent a Raft message. Heartbeats and their responses aren't traced. A lost message has no
   * `arrivesAt`.
   */
  'raft.sent': {
    readonly to: string;
    readonly type: MessageType;
    readonly term: number;
    readonly entries?: number;
    readonly reject?: boolean;
    readonly arrivesAt?: number;
  };
}
