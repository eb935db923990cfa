import type { HeartbeatContext } from './messages.ts';

export type ReplicationState =
  /** The leader doesn't know where the logs match, so it sends one append message (MsgApp) and waits. */
  | { readonly state: 'StateProbe'; sent: boolean }
  /** The leader sends without waiting. `inflights` has the last index of each unanswered MsgApp. */
  | { readonly state: 'StateReplicate'; readonly inflights: number[] }
  /** The leader sent a snapshot of the log up to `index` at time `tick`, and waits for the reply. */
  | { readonly state: 'StateSnapshot'; readonly index: number; readonly tick: number };

/** What a leader knows about one member. Invariant: match < next. */
export class Progress {
  /** The highest index up to which the member is known to have the leader's log on disk. */
  match = 0;
  /** The index of the next entry to send. */
  next: number;
  /** The commit index in the last MsgApp. */
  sentCommit = 0;
  flow: ReplicationState = { state: 'StateProbe', sent: false };
  /** Whether the member has answered since the leader last checked its quorum. */
  recentActive = false;
  /** The newest heartbeat that the member has answered. */
  heard: HeartbeatContext = { round: 0, tick: Number.MIN_SAFE_INTEGER };
  readonly #maxInflight: number;

  constructor(next: number, maxInflight: number) {
    this.next = next;
    this.#maxInflight = maxInflight;
  }

  get isPaused(): boolean {
    const { flow } = this;
    if (flow.state === 'StateReplicate') return flow.inflights.length >= this.#maxInflight;
    return flow.state === 'StateSnapshot' || flow.sent;
  }

  becomeProbe(next: number): void {
    this.flow = { state: 'StateProbe', sent: false };
    this.next = Math.max(next, this.match + 1);
  }

  sentEntries(count: number): void {
    if (this.flow.state === 'StateProbe') this.flow.sent = true;
    if (this.flow.state !== 'StateReplicate' || count === 0) return;
    this.next += count;
    this.flow.inflights.push(this.next - 1);
  }

  handleAck(index: number): void {
    if (index < this.match) return;
    this.match = index;
    this.next = Math.max(this.next, index + 1);
    const { flow } = this;
    if (flow.state === 'StateReplicate') {
      while ((flow.inflights[0] ?? Infinity) <= index) flow.inflights.shift();
    } else if (flow.state === 'StateProbe' || index >= flow.index) {
      this.flow = { state: 'StateReplicate', inflights: [] };
      this.next = index + 1;
    }
  }

  /**
   * Handles a rejected MsgApp: the logs differ at `index`, and may match at `hint`. Ignores stale rejections.
   */
  handleRejection(index: number, hint: number): void {
    const { state } = this.flow;
    const isCurrent = state === 'StateProbe' ? index === this.next - 1 : index > this.match;
    if (isCurrent && state !== 'StateSnapshot') this.becomeProbe(Math.min(index, hint + 1));
  }
}
