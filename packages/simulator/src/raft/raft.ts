/**
 * One Raft member, as a state machine without a clock, a disk or a network.
 *
 * The program around it calls `tick` at a steady pace, `step` with each message, and `propose` and `readIndex` for its
 * clients. After each call, it asks for a `ready`, does the work in it, and calls `advance`.
 *
 * This file has the elections and what followers do. leadership.ts has what leaders do.
 * Source: Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm"; the names are etcd-io/raft's.
 */
import type { RaftConfig } from './config.ts';
import { Leadership } from './leadership.ts';
import { RaftLog } from './log.ts';
import type {
  HardState,
  Message,
  MessageBody,
  MessageType,
  Persisted,
  ReadState,
  Ready,
  Snapshot,
} from './messages.ts';
import { hasQuorum, isVoter, membersOf } from './quorum.ts';

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader';

type RoleState<Data, State> =
  | { readonly role: 'follower'; readonly lead: string | undefined }
  | { readonly role: 'pre-candidate' | 'candidate'; readonly votes: Map<string, boolean> }
  | { readonly role: 'leader'; readonly leadership: Leadership<Data, State> };

type MessageOf<Type extends MessageType, Data, State> = Message<Data, State> & { readonly type: Type };

const sentAfterSync: ReadonlySet<MessageType> = new Set(['MsgVote', 'MsgVoteResp', 'MsgAppResp']);

export class Raft<Data, State> {
  readonly id: string;
  readonly log: RaftLog<Data>;
  readonly #config: RaftConfig<State>;
  #term: number;
  #vote: string | undefined;
  #state: RoleState<Data, State> = { role: 'follower', lead: undefined };
  #electionTimeout = 0;
  #electionElapsed = 0;
  /** How many more ticks this member ignores vote requests for, because it recently heard from a leader. */
  #ticksUntilVoting: number;
  /** The term, vote and commit index that `ready()` last returned for saving. */
  #saved: HardState;
  #awaitsAdvance = false;
  #unsavedSnapshot: Snapshot<State> | undefined;
  readonly #messages: Message<Data, State>[] = [];
  readonly #messagesAfterSync: Message<Data, State>[] = [];
  /** The member's votes and acknowledgments to itself. They only count once its state is on disk. */
  readonly #ownMessages: Message<Data, State>[] = [];
  #ownMessagesSyncing: Message<Data, State>[] = [];
  readonly #readStates: ReadState[] = [];

  constructor(config: RaftConfig<State>, persisted: Persisted<Data, State>) {
    this.id = config.id;
    this.log = new RaftLog(persisted);
    this.#config = config;
    this.#term = persisted.hardState.term;
    this.#vote = persisted.hardState.vote;
    this.#saved = this.hardState;
    // Don't vote right after a restart: a leader's lease may rely on our last heartbeat reply.
    this.#ticksUntilVoting = config.readOnlyOption === 'ReadOnlyLeaseBased' ? config.electionTick : 0;
    this.#resetElectionTimer();
  }

  get role(): Role {
    return this.#state.role;
  }

  get term(): number {
    return this.#term;
  }

  get hardState(): HardState {
    return { term: this.#term, vote: this.#vote, commit: this.log.committed };
  }

  /** The leader, as far as this member knows. */
  get lead(): string | undefined {
    if (this.#state.role === 'follower') return this.#state.lead;
    return this.#state.role === 'leader' ? this.id : undefined;
  }

  /** The leader's state and operations, such as changing the members. Undefined unless this member leads. */
  get leadership(): Leadership<Data, State> | undefined {
    return this.#state.role === 'leader' ? this.#state.leadership : undefined;
  }

  tick(): void {
    if (this.#ticksUntilVoting > 0) this.#ticksUntilVoting--;
    const { leadership } = this;
    leadership?.tick();
    if (leadership?.mustStepDown) this.#becomeFollower(this.#term);
    if (!leadership && ++this.#electionElapsed >= this.#electionTimeout) this.campaign();
  }

  /**
   * Starts an election. First, the member asks whether it would win (pre-vote), so that one that's cut off doesn't keep
   * raising its term. With `transfer`, it skips that, and the others vote even if they have a leader.
   */
  campaign({ transfer = false }: { readonly transfer?: boolean } = {}): void {
    if (this.leadership) return;
    const { log, id } = this;
    // A removed voter may still campaign until the entry that removes it is committed.
    const isNeeded = isVoter(log.conf, id) || isVoter(log.confAt(log.committed), id);
    if (isNeeded) this.#askForVotes(transfer ? 'candidate' : 'pre-candidate', transfer);
    else this.#becomeFollower(this.#term);
  }

  /**
   * Proposes an entry, forwarding it to the leader if needed. Returns false if the proposal was dropped. An
   * accepted proposal can still get lost.
   */
  propose(data: Data): boolean {
    const { lead, leadership } = this;
    if (leadership) return leadership.propose(data);
    if (lead !== undefined) this.#send(lead, { type: 'MsgProp', data });
    return lead !== undefined;
  }

  /**
   * Requests a linearizable read, whose answer arrives in `Ready.readStates`. The request can get lost, so
   * retry it. Never reuse an id for another read.
   */
  readIndex(id: number): void {
    if (this.lead !== undefined) this.#send(this.lead, { type: 'MsgReadIndex', id });
  }

  step(message: Message<Data, State>): void {
    if (!this.#checkTerm(message)) return;
    this.#handle(message);
    if (this.leadership?.mustStepDown) this.#becomeFollower(this.#term);
  }

  /** Returns the pending work. Undefined if there's none, or if the last Ready still awaits `advance`. */
  ready(): Ready<Data, State> | undefined {
    if (this.#awaitsAdvance) return undefined;
    const { log } = this;
    const snapshot = this.#unsavedSnapshot;
    const { term, vote, commit } = this.#saved;
    const mustSync = !!snapshot || log.stable < log.lastIndex || term !== this.#term || vote !== this.#vote;
    const applicable = Math.min(log.committed, log.stable);
    const queued =
      this.#messages.length +
      this.#messagesAfterSync.length +
      this.#ownMessages.length +
      this.#readStates.length;
    if (!mustSync && queued === 0 && commit === log.committed && applicable === log.applied) return undefined;
    const committedEntries = log.slice(log.applied + 1, applicable);
    log.applied = applicable;
    this.#awaitsAdvance = true;
    this.#saved = this.hardState;
    this.#unsavedSnapshot = undefined;
    this.#ownMessagesSyncing = this.#ownMessages.splice(0);
    return {
      messages: this.#messages.splice(0),
      committedEntries,
      readStates: this.#readStates.splice(0),
      snapshot,
      entries: log.slice(log.stable + 1),
      hardState: this.#saved,
      mustSync,
      messagesAfterSync: this.#messagesAfterSync.splice(0),
    };
  }

  /** Reports that the work in a Ready is done. */
  advance({ entries }: Ready<Data, State>): void {
    this.#awaitsAdvance = false;
    // A new leader may have replaced some of the entries in the meantime.
    const saved = entries.findLast((entry) => this.log.has(entry));
    if (saved) this.log.stable = saved.index;
    for (const message of this.#ownMessagesSyncing) this.step(message);
  }

  /** Moves on to the message's term if that's newer. Returns false if the message must be ignored. */
  #checkTerm(message: Message<Data, State>): boolean {
    const { type, term, from } = message;
    if (type === 'MsgProp' || type === 'MsgReadIndex') return true;
    if (term < this.#term) {
      // The answer tells the sender about the newer term.
      if (type === 'MsgApp' || type === 'MsgHeartbeat') this.#send(from, { type: 'MsgAppResp', index: 0 });
      if (type === 'MsgPreVote') this.#send(from, { type: 'MsgPreVoteResp', reject: true });
      return false;
    }
    const hasLeader = this.role === 'leader' || this.#ticksUntilVoting > 0;
    if ((type === 'MsgVote' || type === 'MsgPreVote') && hasLeader && !message.transfer) return false;
    // Don't adopt a pre-vote's term, because that term hasn't started yet.
    const isPreVote = type === 'MsgPreVote' || (type === 'MsgPreVoteResp' && !message.reject);
    if (term > this.#term && !isPreVote) this.#becomeFollower(term);
    return true;
  }

  #handle(message: Message<Data, State>): void {
    const { from } = message;
    switch (message.type) {
      case 'MsgPreVote':
      case 'MsgVote':
        return this.#handleVoteRequest(message);
      case 'MsgPreVoteResp':
      case 'MsgVoteResp':
        return this.#countVote(message);
      case 'MsgApp':
        return this.#handleAppend(message);
      case 'MsgSnap':
        return this.#handleSnapshot(message);
      case 'MsgHeartbeat':
        this.#follow(from);
        this.log.commitTo(message.commit);
        return this.#send(from, { type: 'MsgHeartbeatResp', context: message.context });
      case 'MsgTimeoutNow':
        return this.campaign({ transfer: true });
      case 'MsgReadIndexResp':
        return void this.#readStates.push(message.read);
      case 'MsgAppResp':
        return this.leadership?.handleAppendResponse(from, message.index, message.rejectHint);
      case 'MsgHeartbeatResp':
        return this.leadership?.handleHeartbeatResponse(from, message.context);
      case 'MsgProp':
        return void this.propose(message.data);
      case 'MsgReadIndex':
        return this.leadership?.readIndex(from, message.id);
    }
  }

  #askForVotes(role: 'pre-candidate' | 'candidate', transfer: boolean): void {
    const term = this.#term + 1;
    const type = role === 'candidate' ? 'MsgVote' : 'MsgPreVote';
    if (role === 'candidate') {
      this.#term = term;
      this.#vote = this.id;
    }
    this.#state = { role, votes: new Map() };
    this.#resetElectionTimer();
    const { conf, last } = this.log;
    for (const id of membersOf(conf))
      if (id !== this.id && isVoter(conf, id)) this.#send(id, { type, last, transfer }, term);
    this.#send(this.id, { type: `${type}Resp`, reject: false }, term);
  }

  #handleVoteRequest({ type, from, term, last }: MessageOf<'MsgPreVote' | 'MsgVote', Data, State>): void {
    const canVote = term > this.#term || (this.#vote ?? from) === from;
    const grants = canVote && this.log.isUpToDate(last);
    if (grants && type === 'MsgVote') {
      this.#vote = from;
      this.#resetElectionTimer();
    }
    this.#send(from, { type: `${type}Resp`, reject: !grants }, grants ? term : this.#term);
  }

  #countVote({ type, from, term, reject }: MessageOf<'MsgPreVoteResp' | 'MsgVoteResp', Data, State>): void {
    const state = this.#state;
    const isPreVote = type === 'MsgPreVoteResp';
    if (!('votes' in state) || isPreVote !== (state.role === 'pre-candidate')) return;
    if (isPreVote && !reject && term !== this.#term + 1) return;
    const { votes } = state;
    votes.set(from, !reject);
    if (hasQuorum(this.log.conf, (id) => votes.get(id) === true)) {
      if (isPreVote) this.#askForVotes('candidate', false);
      else this.#becomeLeader();
    } else if (!hasQuorum(this.log.conf, (id) => votes.get(id) !== false)) this.#becomeFollower(this.#term);
  }

  #handleAppend({ from, prev, entries, commit }: MessageOf<'MsgApp', Data, State>): void {
    this.#follow(from);
    const { log } = this;
    if (prev.index < log.committed) return this.#send(from, { type: 'MsgAppResp', index: log.committed });
    if (!log.has(prev)) {
      const rejectHint = log.findConflictByTerm(prev);
      return this.#send(from, { type: 'MsgAppResp', index: prev.index, rejectHint });
    }
    const index = prev.index + entries.length;
    log.merge(entries);
    log.commitTo(Math.min(commit, index));
    this.#send(from, { type: 'MsgAppResp', index });
  }

  #handleSnapshot({ from, snapshot }: MessageOf<'MsgSnap', Data, State>): void {
    this.#follow(from);
    const { log } = this;
    if (log.has(snapshot)) log.commitTo(snapshot.index);
    if (snapshot.index > log.committed) {
      log.restore(snapshot);
      this.#unsavedSnapshot = snapshot;
    }
    this.#send(from, { type: 'MsgAppResp', index: log.committed });
  }

  #follow(lead: string): void {
    if (lead !== this.lead) this.#becomeFollower(this.#term, lead);
    this.#electionElapsed = 0;
    this.#ticksUntilVoting = this.#config.electionTick;
  }

  #becomeFollower(term: number, lead?: string): void {
    if (term > this.#term) this.#vote = undefined;
    this.#term = term;
    this.#state = { role: 'follower', lead };
    this.#resetElectionTimer();
  }

  #becomeLeader(): void {
    const leadership = new Leadership(this.#config, this.#term, this.log, (to, body) => this.#send(to, body));
    this.#state = { role: 'leader', leadership };
  }

  /** Picks a new random election timeout, so that members rarely start an election at the same time. */
  #resetElectionTimer(): void {
    const { electionTick } = this.#config;
    this.#electionElapsed = 0;
    this.#electionTimeout = electionTick + this.#config.random(electionTick);
  }

  #send(to: string, body: MessageBody<Data, State>, term = this.#term): void {
    const message = { from: this.id, to, term, ...body };
    if (sentAfterSync.has(body.type))
      (to === this.id ? this.#ownMessages : this.#messagesAfterSync).push(message);
    else if (to === this.id) this.#handle(message);
    else this.#messages.push(message);
  }
}
