/** The settings of one Raft member. Time is counted in ticks, and a leader sends a heartbeat with each tick. */
export interface RaftConfig<State> {
  readonly id: string;
  /** Without a leader, a member starts an election after this many ticks, or up to twice as many. At least 3. */
  readonly electionTick: number;
  /** The maximum number of entries in one append message (MsgApp). */
  readonly maxEntriesPerMsg: number;
  /** How many MsgApp a follower may leave unanswered before the leader waits. */
  readonly maxInflightMsgs: number;
  /**
   * How a leader confirms that it still leads before a read. `ReadOnlySafe` asks a majority each time.
   * `ReadOnlyLeaseBased` trusts recent heartbeat replies, which is only safe if all members tick equally
   * fast.
   */
  readonly readOnlyOption: 'ReadOnlySafe' | 'ReadOnlyLeaseBased';
  /** A random integer from 0 to `bound - 1`. */
  random(bound: number): number;
  /**
   * Returns the state machine's current state. It's sent as a snapshot to a follower that needs entries that
   * have been compacted.
   */
  appliedState(): State;
}
