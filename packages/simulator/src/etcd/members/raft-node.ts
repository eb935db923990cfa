/** Connects Raft to a member's disk, network and keys. Source: etcd server/etcdserver/raft.go. */
import type { Entry, Message, ReadState, Ready, Snapshot } from '../../raft/messages.ts';
import { Raft } from '../../raft/raft.ts';
import type { RandomStream } from '../../sim/random.ts';
import type { Disk } from './disk.ts';
import type { ApplyResult } from './errors.ts';
import { ELECTION_TICKS, type EtcdSettings } from './settings.ts';
import type { Command, Preload, StateMachine } from './state-machine.ts';
import { Wal } from './wal.ts';

export type PeerMessage = Message<Command, StateMachine>;
export type MemberDisk = Disk<Snapshot<StateMachine>>;

export interface NodeOptions {
  readonly name: string;
  readonly settings: EtcdSettings;
  readonly disk: MemberDisk;
  readonly random: RandomStream;
  readonly preloads: readonly Preload[];
  send(message: PeerMessage): void;
  /**
   * Maps each command that's read from the disk to the one that the member uses, like a reviver in
   * `JSON.parse`.
   */
  revive(command: Command): Command;
}

export interface NodeListener {
  applied(entry: Entry<Command>, outcome: ApplyResult | undefined): void;
  confirmed(read: ReadState): void;
  /** Called whenever the member's role, log or keys may have changed. */
  changed(): void;
}

export class RaftNode {
  readonly raft: Raft<Command, StateMachine>;
  /** Whether the log on the disk ended with a half-written record, which was cut off at startup. */
  readonly repaired: boolean;
  state: StateMachine;
  /** The index of the last entry that has been applied to `state`. */
  applied: number;
  readonly #options: NodeOptions;
  readonly #listener: NodeListener;
  readonly #wal: Wal<Command, StateMachine>;
  #snapshotIndex: number;

  constructor(options: NodeOptions, listener: NodeListener) {
    const { name, settings, disk, random, revive } = options;
    this.#options = options;
    this.#listener = listener;
    this.#wal = new Wal(disk);
    const { snapshot, hardState, entries, repaired } = this.#wal.open();
    this.repaired = repaired;
    this.state = snapshot.state.copy();
    this.applied = this.#snapshotIndex = snapshot.index;
    this.raft = new Raft(
      {
        ...settings,
        id: name,
        electionTick: ELECTION_TICKS,
        random: (bound) => random.below(bound),
        appliedState: () => this.state.copy(),
      },
      {
        snapshot,
        hardState,
        entries: entries.map((entry) => (entry.data ? { ...entry, data: revive(entry.data) } : entry)),
      },
    );
  }

  /**
   * Handles Raft's pending batches of work (`Ready`). Call it after each input to Raft. While the disk is
   * syncing, the work piles up, as in etcd.
   */
  run(): void {
    for (let ready = this.raft.ready(); ready; ready = this.raft.ready()) this.#handle(ready);
    this.state.preload(this.#options.preloads, this.applied);
    this.#listener.changed();
  }

  #handle(ready: Ready<Command, StateMachine>): void {
    const { disk, send } = this.#options;
    for (const message of ready.messages) send(message);
    this.#apply(ready);
    const acknowledge = (): void => {
      for (const message of ready.messagesAfterSync) send(message);
      this.raft.advance(ready);
    };
    const mustSync = this.#save(ready);
    if (!mustSync) return acknowledge();
    disk.sync(() => {
      acknowledge();
      this.run();
    });
  }

  #apply({ snapshot, committedEntries, readStates }: Ready<Command, StateMachine>): void {
    if (snapshot) {
      this.state = snapshot.state.copy();
      this.applied = this.#snapshotIndex = snapshot.index;
    }
    for (const entry of committedEntries) {
      this.state.preload(this.#options.preloads, this.applied);
      this.applied = entry.index;
      this.#listener.applied(entry, entry.data && this.state.apply(entry.data.write));
    }
    for (const read of readStates) this.#listener.confirmed(read);
  }

  /** Writes the Ready to the disk, with a new snapshot if it's time for one. Returns whether it must be synced. */
  #save({ hardState, entries, snapshot, mustSync }: Ready<Command, StateMachine>): boolean {
    const { snapshotCount, snapshotCatchUpEntries } = this.#options.settings;
    if (this.applied - this.#snapshotIndex <= snapshotCount) {
      this.#wal.save(hardState, entries, snapshot);
      return mustSync;
    }
    const { log } = this.raft;
    this.#snapshotIndex = this.applied;
    this.#wal.save(hardState, log.slice(this.applied + 1), log.snapshot(this.state.copy()));
    log.compact(this.applied - snapshotCatchUpEntries);
    return true;
  }
}
