import type { RaftConfig } from './config.ts';
import type { RaftLog } from './log.ts';
import type { ConfState, EntryId, HeartbeatContext, MessageBody, Proposal } from './messages.ts';
import { Progress } from './progress.ts';
import { hasQuorum, isJoint, isVoter, membersOf, quorumValue } from './quorum.ts';

/** The leader's lease (see `#hasLease`) ends this many ticks early, because members don't tick in sync. */
const LEASE_MARGIN_TICKS = 2;

type Send<Data, State> = (to: string, body: MessageBody<Data, State>) => void;

/** What a member knows and does while it's the leader. It lasts for one term. */
export class Leadership<Data, State> {
  /** How much of the log each member has replicated, including the leader itself. */
  readonly progress: Map<string, Progress> = new Map();
  readonly #config: RaftConfig<State>;
  readonly #term: number;
  readonly #log: RaftLog<Data>;
  readonly #send: Send<Data, State>;
  #tick = 0;
  #round = 0;
  /**
   * The pending reads. Each waits until a majority has answered heartbeat `round`, the first one sent after
   * the read arrived.
   */
  readonly #reads: { readonly from: string; readonly id: number; readonly round: number }[] = [];
  #transfer: { readonly to: string; readonly untilTick: number } | undefined;
  /**
   * Whether this leader has sent a MsgTimeoutNow. If so, it can't rely on its lease, because the message
   * could arrive at any later time and get another leader elected.
   */
  #sentTimeoutNow = false;
  #lostQuorum = false;

  constructor(config: RaftConfig<State>, term: number, log: RaftLog<Data>, send: Send<Data, State>) {
    this.#config = config;
    this.#term = term;
    this.#log = log;
    this.#send = send;
    this.#trackMembers(log.conf);
    // Committing this empty entry also commits what earlier leaders have left behind.
    this.#append({});
  }

  get mustStepDown(): boolean {
    return this.#lostQuorum || (!isVoter(this.#log.conf, this.#config.id) && this.#log.isConfCommitted);
  }

  tick(): void {
    this.#tick++;
    if (this.#tick === this.#transfer?.untilTick) this.#transfer = undefined;
    if (this.#tick % this.#config.electionTick === 0) this.#checkQuorum();
    if (!this.#lostQuorum) this.#broadcastHeartbeat();
  }

  /**
   * Appends an entry. Returns false instead during a leadership transfer, so the next leader can catch up.
   */
  propose(data: Data): boolean {
    if (this.#transfer) return false;
    this.#append({ data });
    return true;
  }

  /** Proposes new members, via joint consensus if the voters change. Returns false if it can't do so now. */
  proposeConfChange({ voters, learners }: Omit<ConfState, 'votersOutgoing'>, data?: Data): boolean {
    const { conf, isConfCommitted } = this.#log;
    const isSettled = isConfCommitted && !isJoint(conf) && this.#hasCommittedInTerm && !this.#transfer;
    if (!isSettled || voters.length === 0) return false;
    const sameVoters = voters.length === conf.voters.length && voters.every((id) => isVoter(conf, id));
    const votersOutgoing = sameVoters ? [] : conf.voters;
    this.#append({ conf: { voters, votersOutgoing, learners }, ...(data !== undefined && { data }) });
    return true;
  }

  /** Hands over to another voter once it has the whole log. Gives up after an election timeout. */
  transferTo(to: string): void {
    if (to === this.#config.id || !isVoter(this.#log.conf, to)) return;
    this.#transfer = { to, untilTick: this.#tick + this.#config.electionTick };
    this.#maybeHandOver(to);
  }

  /**
   * Answers a linearizable read with the commit index, once a lease or a round of heartbeats confirms that
   * this member still leads. Source: Ongaro's dissertation, section 6.4.
   */
  readIndex(from: string, id: number): void {
    if (this.#hasLease && this.#hasCommittedInTerm) return this.#answerRead(from, id);
    this.#reads.push({ from, id, round: this.#round + 1 });
    this.#broadcastHeartbeat();
  }

  handleAppendResponse(from: string, index: number, rejectHint: EntryId | undefined): void {
    const progress = this.progress.get(from);
    if (!progress) return;
    progress.recentActive = true;
    if (rejectHint) progress.handleRejection(index, this.#log.findConflictByTerm(rejectHint).index);
    else progress.handleAck(index);
    this.#maybeCommit();
    if (from === this.#config.id) return;
    this.#sendMissing(from, progress);
    if (!progress.isPaused && progress.sentCommit < this.#log.committed) this.#sendAppend(from, progress);
    this.#maybeHandOver(from);
  }

  handleHeartbeatResponse(from: string, context: HeartbeatContext): void {
    const progress = this.progress.get(from);
    if (!progress) return;
    progress.recentActive = true;
    const isNewTick = context.tick > progress.heard.tick;
    if (context.round > progress.heard.round) progress.heard = context;
    this.#releaseReads();
    if (isNewTick && progress.match < this.#log.lastIndex) this.#retry(from, progress);
  }

  /**
   * Whether this leader has committed an entry of its own term. Until then, its commit index may be stale.
   */
  get #hasCommittedInTerm(): boolean {
    return this.#log.term(this.#log.committed) === this.#term;
  }

  /**
   * Whether the leader may answer reads without asking a majority. The lease relies on members refusing to
   * vote for one election timeout after a heartbeat.
   */
  get #hasLease(): boolean {
    const { readOnlyOption, electionTick } = this.#config;
    if (readOnlyOption !== 'ReadOnlyLeaseBased' || this.#sentTimeoutNow) return false;
    return this.#tick < this.#quorumValue(({ heard }) => heard.tick) + electionTick - LEASE_MARGIN_TICKS;
  }

  #quorumValue(reached: (progress: Progress) => number): number {
    return quorumValue(this.#log.conf, (id) => reached(this.progress.get(id) as Progress));
  }

  #trackMembers(conf: ConfState): void {
    const members = membersOf(conf);
    for (const id of this.progress.keys()) if (!members.includes(id)) this.progress.delete(id);
    for (const id of members)
      if (!this.progress.has(id))
        this.progress.set(id, new Progress(this.#log.lastIndex + 1, this.#config.maxInflightMsgs));
  }

  #append(proposal: Proposal<Data>): void {
    const index = this.#log.lastIndex + 1;
    if (proposal.conf) this.#trackMembers(proposal.conf);
    this.#log.append({ index, term: this.#term, ...proposal });
    for (const [id, progress] of this.progress) {
      // The leader acknowledges to itself, so that its own copy also counts only once it's on disk.
      if (id === this.#config.id) this.#send(id, { type: 'MsgAppResp', index });
      else this.#sendMissing(id, progress);
    }
  }

  #maybeCommit(): void {
    const log = this.#log;
    const index = this.#quorumValue(({ match }) => match);
    if (index <= log.committed) return;
    // An earlier leader's entry can still be replaced, even if a majority has it.
    if (log.term(index) !== this.#term) return;
    log.commitTo(index);
    for (const [id, progress] of this.progress)
      if (id !== this.#config.id && !progress.isPaused) this.#sendAppend(id, progress);
    this.#releaseReads();
    if (isJoint(log.conf) && log.isConfCommitted) this.#append({ conf: { ...log.conf, votersOutgoing: [] } });
  }

  #sendMissing(to: string, progress: Progress): void {
    while (!progress.isPaused && progress.next <= this.#log.lastIndex) this.#sendAppend(to, progress);
  }

  /** Sends another MsgApp to a member that answers heartbeats but is behind, in case a message was lost. */
  #retry(to: string, progress: Progress): void {
    const { flow } = progress;
    if (flow.state === 'StateProbe') flow.sent = false;
    if (flow.state === 'StateSnapshot') {
      if (this.#tick < flow.tick + this.#config.electionTick) return;
      progress.becomeProbe(flow.index + 1);
    }
    this.#sendAppend(to, progress);
  }

  #sendAppend(to: string, progress: Progress): void {
    const log = this.#log;
    const index = progress.next - 1;
    const term = log.term(index);
    if (term === undefined) {
      const snapshot = log.snapshot(this.#config.appliedState());
      progress.flow = { state: 'StateSnapshot', index: snapshot.index, tick: this.#tick };
      return this.#send(to, { type: 'MsgSnap', snapshot });
    }
    const entries = progress.isPaused ? [] : log.slice(index + 1, index + this.#config.maxEntriesPerMsg);
    progress.sentEntries(entries.length);
    progress.sentCommit = log.committed;
    this.#send(to, { type: 'MsgApp', prev: { index, term }, entries, commit: log.committed });
  }

  #broadcastHeartbeat(): void {
    const context = { round: ++this.#round, tick: this.#tick };
    for (const [id, progress] of this.progress) {
      // Cap the commit index at `match`, because the member's later entries may differ from the leader's.
      const commit = Math.min(progress.match, this.#log.committed);
      if (id === this.#config.id) progress.heard = context;
      else this.#send(id, { type: 'MsgHeartbeat', commit, context });
    }
    this.#releaseReads();
  }

  #checkQuorum(): void {
    const isActive = (id: string): boolean => id === this.#config.id || !!this.progress.get(id)?.recentActive;
    this.#lostQuorum = !hasQuorum(this.#log.conf, isActive);
    for (const progress of this.progress.values()) progress.recentActive = false;
  }

  #releaseReads(): void {
    if (this.#reads.length === 0 || !this.#hasCommittedInTerm) return;
    const confirmed = this.#quorumValue(({ heard }) => heard.round);
    const count = this.#reads.findLastIndex(({ round }) => round <= confirmed) + 1;
    for (const { from, id } of this.#reads.splice(0, count)) this.#answerRead(from, id);
  }

  #answerRead(to: string, id: number): void {
    this.#send(to, { type: 'MsgReadIndexResp', read: { id, index: this.#log.committed } });
  }

  #maybeHandOver(to: string): void {
    if (to !== this.#transfer?.to || this.progress.get(to)?.match !== this.#log.lastIndex) return;
    this.#sentTimeoutNow = true;
    this.#send(to, { type: 'MsgTimeoutNow' });
  }
}
