/**
 * etcd's members, with their disks and the network between them.
 *
 * A request goes from client.ts to one member's server.ts, which hands it to Raft. raft-node.ts writes Raft's entries to
 * wal.ts on disk.ts, sends its messages through network.ts, and applies what's committed to state-machine.ts.
 * faults.ts breaks these parts. members.ts puts all this behind the API server.
 */
import type { KeyValue } from '../../api/types/key-value.ts';
import type { ConfState, Entry, Snapshot } from '../../raft/messages.ts';
import { membersOf } from '../../raft/quorum.ts';
import { RandomStream } from '../../sim/random.ts';
import { type Micros, micros } from '../../sim/time.ts';
import type { Clock } from './clock.ts';
import { Disk } from './disk.ts';
import { PeerNetwork } from './network.ts';
import type { MemberDisk, PeerMessage } from './raft-node.ts';
import { EtcdServer } from './server.ts';
import { type EtcdSettings, TICK } from './settings.ts';
import { type Command, type Preload, StateMachine } from './state-machine.ts';

export interface Member {
  readonly name: string;
  readonly disk: MemberDisk;
  readonly random: RandomStream;
  /** The member's etcd process, or undefined while the member is stopped. */
  server: EtcdServer | undefined;
  removed: boolean;
}

/** Watches the members, for the trace and for tests. An observer must not change anything. */
export interface Observer {
  changed?(member: Member): void;
  /** Called for each message between members. `span` is its travel time, or undefined if it's lost. */
  sent?(message: PeerMessage, span: Micros | undefined): void;
  /** Called when a member applies an entry. `isFirst` means that no member has applied it before. */
  applied?(member: Member, entry: Entry<Command>, isFirst: boolean): void;
}

export interface EtcdClusterOptions {
  readonly clock: Clock;
  readonly seed: number;
  readonly settings: EtcdSettings;
  /** The keys and leases that every member starts with. */
  readonly state?: StateMachine;
  /** The clock for the members' Raft ticks. The default is `clock`. */
  readonly ticker?: Clock;
  revive?(command: Command): Command;
}

export class EtcdCluster {
  readonly members: Map<string, Member> = new Map();
  readonly network: PeerNetwork<PeerMessage>;
  readonly clock: Clock;
  observer: Observer = {};
  readonly #options: EtcdClusterOptions;
  readonly #preloads: Preload[] = [];
  /** The index of the last entry that any member has applied. */
  #applied = 0;
  #conf: ConfState;

  /** Starts the members and elects etcd-1 as the leader. This first election takes no simulated time. */
  constructor(options: EtcdClusterOptions) {
    const { clock, seed, settings, state = new StateMachine() } = options;
    this.#options = options;
    // Until the election is over, timers are collected here and fired without a delay.
    let startupTimers: (() => void)[] | undefined = [];
    this.clock = {
      get now() {
        return clock.now;
      },
      after(span, fire) {
        if (!startupTimers) return clock.after(span, fire);
        startupTimers.push(fire);
        return () => {};
      },
    };
    this.network = new PeerNetwork(this.clock, new RandomStream(seed, 'etcd network'), (message) =>
      this.serverOf(message.to)?.receive(message),
    );
    const voters = Array.from({ length: settings.members }, (_, index) => `etcd-${index + 1}`);
    this.#conf = { voters, votersOutgoing: [], learners: [] };
    for (const name of voters) this.#install(name, { index: 1, term: 1, conf: this.#conf, state });
    const { node } = this.serverOf('etcd-1') as EtcdServer;
    node.raft.campaign({ transfer: true });
    node.run();
    for (const fire of startupTimers) fire();
    startupTimers = undefined;
  }

  /** The voting and non-voting members, as of the last committed membership change. */
  get conf(): ConfState {
    return this.#conf;
  }

  /**
   * The running leader with the highest term. There can be several, as a partitioned leader may not know yet
   * that it has been replaced.
   */
  get leader(): Member | undefined {
    const termOf = ({ server }: Member): number => server?.node.raft.term ?? 0;
    const leaders = [...this.members.values()].filter(({ server }) => server?.node.raft.leadership);
    return leaders.sort((a, b) => termOf(b) - termOf(a))[0];
  }

  /** Returns the member with this name, or throws an error that lists the valid names. */
  member(name: string): Member {
    const member = this.members.get(name);
    if (member) return member;
    const names = [...this.members.keys()].join(', ');
    throw new Error(`There's no etcd member ${name}. This cluster has ${names}.`);
  }

  serverOf(name: string): EtcdServer | undefined {
    return this.members.get(name)?.server;
  }

  areConnected(one: string, other: string): boolean {
    if (!this.serverOf(one) || !this.serverOf(other)) return false;
    return !this.network.isCut(one, other) && !this.network.isCut(other, one);
  }

  /** Starts a stopped member from what's on its disk. */
  start(member: Member): void {
    if (member.server || member.removed) return;
    const { name, disk, random } = member;
    const { settings, clock, ticker = clock, revive = (command) => command } = this.#options;
    const server = new EtcdServer({
      name,
      disk,
      settings,
      random,
      revive,
      clock,
      preloads: this.#preloads,
      send: (message) => {
        const span = this.network.send(message);
        this.observer.sent?.(message, span);
      },
      isRunning: (other) => !!this.serverOf(other),
      isConnected: (other) => this.areConnected(name, other),
      applied: (entry) => this.#handleApplied(member, entry),
      changed: () => this.observer.changed?.(member),
    });
    const tick = (): void => {
      if (member.server !== server) return;
      server.tick();
      ticker.after(TICK, tick);
    };
    member.server = server;
    ticker.after(micros(1 + random.below(TICK)), tick);
    server.node.run();
  }

  crash(member: Member, tornWrite = false): void {
    member.disk.crash(tornWrite ? member.random : undefined);
    member.server?.close();
    member.server = undefined;
    this.observer.changed?.(member);
  }

  preload({ key, value, modRevision }: KeyValue): void {
    this.#preloads.push({ index: this.#applied, key, value, revision: modRevision });
    for (const { server } of this.members.values())
      server?.node.state.preload(this.#preloads, server.node.applied);
  }

  #install(name: string, snapshot: Snapshot<StateMachine>): void {
    const random = new RandomStream(this.#options.seed, name);
    const member = { name, random, disk: new Disk(this.clock, snapshot), server: undefined, removed: false };
    this.members.set(name, member);
    this.start(member);
  }

  #handleApplied(member: Member, entry: Entry<Command>): void {
    const isFirst = entry.index > this.#applied;
    if (isFirst) this.#applied = entry.index;
    this.observer.applied?.(member, entry, isFirst);
    if (!isFirst || !entry.conf) return;
    this.#conf = entry.conf;
    this.clock.after(micros(0), () => this.#provision());
  }

  /**
   * Does the administrator's part of a membership change: starts new members with an empty disk, and shuts
   * down removed ones.
   */
  #provision(): void {
    const names = membersOf(this.#conf);
    const conf = { voters: [], votersOutgoing: [], learners: [] };
    for (const name of names)
      if (!this.members.has(name))
        this.#install(name, { index: 0, term: 0, conf, state: new StateMachine() });
    for (const member of this.members.values()) {
      if (member.removed || names.includes(member.name)) continue;
      member.removed = true;
      this.crash(member);
    }
  }
}
