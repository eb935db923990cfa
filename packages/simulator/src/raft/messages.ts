/** What Raft members store and send to each other. The names are those of etcd-io/raft's raftpb. */

/** Who belongs to the cluster. */
export interface ConfState {
  readonly voters: readonly string[];
  /** The old voters during a membership change, when decisions need a majority of both old and new voters. */
  readonly votersOutgoing: readonly string[];
  /** Members that get the log, but don't count toward a majority. */
  readonly learners: readonly string[];
}

/** An entry's place in a log. Two entries with the same index and term are the same entry. */
export interface EntryId {
  readonly index: number;
  readonly term: number;
}

/** What to add to the log. A new leader adds an entry with neither field. */
export interface Proposal<Data> {
  readonly data?: Data;
  readonly conf?: ConfState;
}

export interface Entry<Data> extends EntryId, Proposal<Data> {}

/** The state after applying all entries up to `index`. It replaces those entries in the log. */
export interface Snapshot<State> extends EntryId {
  readonly conf: ConfState;
  readonly state: State;
}

/** What a member must remember after a crash, besides its log. */
export interface HardState {
  readonly term: number;
  readonly vote: string | undefined;
  readonly commit: number;
}

/** The read with this id may be answered once the member has applied the entry at `index`. */
export interface ReadState {
  readonly id: number;
  readonly index: number;
}

/** Identifies a heartbeat, and comes back in the response: its number, and the leader's tick when it was sent. */
export interface HeartbeatContext {
  readonly round: number;
  readonly tick: number;
}

export type MessageBody<Data, State> =
  /**
   * Requests a vote. `transfer` marks a leadership transfer, in which members vote despite having a leader.
   */
  | { readonly type: 'MsgPreVote' | 'MsgVote'; readonly last: EntryId; readonly transfer: boolean }
  | { readonly type: 'MsgPreVoteResp' | 'MsgVoteResp'; readonly reject: boolean }
  | {
      readonly type: 'MsgApp';
      readonly prev: EntryId;
      readonly entries: readonly Entry<Data>[];
      readonly commit: number;
    }
  /**
   * Confirms that the logs match up to `index`. If `rejectHint` is set, they differ at `index` instead, and
   * the hint is the last entry that may match.
   */
  | { readonly type: 'MsgAppResp'; readonly index: number; readonly rejectHint?: EntryId }
  | { readonly type: 'MsgHeartbeat'; readonly commit: number; readonly context: HeartbeatContext }
  | { readonly type: 'MsgHeartbeatResp'; readonly context: HeartbeatContext }
  | { readonly type: 'MsgSnap'; readonly snapshot: Snapshot<State> }
  | { readonly type: 'MsgTimeoutNow' }
  | { readonly type: 'MsgProp'; readonly data: Data }
  | { readonly type: 'MsgReadIndex'; readonly id: number }
  | { readonly type: 'MsgReadIndexResp'; readonly read: ReadState };

export type Message<Data, State> = MessageBody<Data, State> & {
  readonly from: string;
  readonly to: string;
  readonly term: number;
};

export type MessageType = MessageBody<unknown, unknown>['type'];

/** What a member has on its disk, and starts from. */
export interface Persisted<Data, State> {
  readonly hardState: HardState;
  readonly snapshot: Snapshot<State>;
  readonly entries: readonly Entry<Data>[];
}

/** The work that Raft hands to its caller. Handle the fields in order, and then call `advance`. */
export interface Ready<Data, State> {
  /** Messages to send right away, so that a leader and its followers write to disk in parallel. */
  readonly messages: readonly Message<Data, State>[];
  /** Entries to apply to the state machine. They're committed, and on this member's disk. */
  readonly committedEntries: readonly Entry<Data>[];
  readonly readStates: readonly ReadState[];
  /**
   * Save `snapshot`, `entries` and `hardState` to disk. A snapshot replaces the log and the state. An entry
   * replaces all saved entries from its index on.
   */
  readonly snapshot: Snapshot<State> | undefined;
  readonly entries: readonly Entry<Data>[];
  readonly hardState: HardState;
  /** Whether to wait for fsync. False if only the commit index changed, because the leader resends that. */
  readonly mustSync: boolean;
  /**
   * Votes and acknowledgments. Send them only once everything is on disk, so that a crash can't undo them.
   */
  readonly messagesAfterSync: readonly Message<Data, State>[];
}
