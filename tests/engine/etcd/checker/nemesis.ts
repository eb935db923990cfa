/**
 * Makes up a schedule while it runs. Faults at random times rarely hit the few milliseconds that matter, so it also
 * waits for an election or a commit, and strikes right then.
 */
import type { EtcdOptions } from '#engine';
import { RandomStream } from '../../../../src/engine/sim/random.ts';
import type { Call, Schedule, Step } from './schedule.ts';
import { type Implementation, KEYS, Trial } from './trial.ts';

const MOVES = 30;

export class Nemesis {
  readonly schedule: Schedule;
  readonly trial: Trial;
  readonly #random: RandomStream;
  readonly #steps: Step[] = [];
  #added = 0;

  constructor(implementation: Implementation, seed: number) {
    this.#random = new RandomStream(seed, 'nemesis');
    const etcd: EtcdOptions = {
      members: this.#pick([1, 3, 3, 3, 3, 3, 5, 5]),
      ...this.#pick([{}, { snapshotCount: 4, snapshotCatchUpEntries: 2 }]),
      ...this.#pick([{}, { maxEntriesPerMsg: 1, maxInflightMsgs: 1 + this.#random.below(2) }]),
      ...this.#pick([{}, { readOnlyOption: 'ReadOnlyLeaseBased' } as const]),
    };
    this.schedule = { seed, etcd, steps: this.#steps };
    this.trial = new Trial(implementation, this.schedule);
  }

  /** Throws if the implementation breaks a promise. */
  run(): void {
    // Each schedule uses only a few kinds of faults, so that they repeat and pile up.
    const faults = this.#faults();
    const chosen = Array.from({ length: 1 + this.#random.below(5) }, () => this.#pick(faults));
    for (let move = 0; move < MOVES; move++) {
      for (let requests = this.#random.below(4); requests > 0; requests--) this.#request();
      this.#wait();
      this.#pick(chosen)();
      this.#wait();
    }
    for (const call of this.trial.repairs()) this.#make(call);
    this.trial.awaitRecovery();
    for (const key of KEYS) this.#make(['get', key]);
    this.trial.finish();
  }

  #faults(): (() => void)[] {
    const { cluster } = this.trial;
    const crash = (name: string): void => {
      const stopped = this.#names().filter((other) => !cluster.serverOf(other));
      this.#make(['crash', name, { tornWrite: this.#pick([true, false]) }]);
      for (const other of stopped) if (this.#random.below(5) > 0) this.#make(['restart', other]);
    };
    const isolate = (names: string[]): void => {
      if (cluster.network.cuts.size > 0) this.#make(['heal']);
      this.#make(['partition', [...new Set(names)]]);
    };
    return [
      () => crash(this.#member()),
      () => crash(this.#leader()),
      () => this.#make(['restart', this.#member()]),
      () => {
        for (const name of this.#names()) this.#make(['restart', name]);
      },
      () => isolate([this.#leader()]),
      () => isolate([this.#leader(), this.#member()]),
      () => {
        const [from, to] = [this.#member(), this.#member()];
        this.#make(from === to ? ['heal'] : ['cut', from, to, { oneWay: this.#pick([true, false]) }]);
      },
      () => this.#make(['slowDisk', this.#member(), this.#pick(['2ms', '2ms', '40ms', '300ms', '1500ms'])]),
      () => {
        const [drop, duplicate] = [this.#pick([0, 0.1, 0.3]), this.#pick([0, 0.3])];
        this.#make([
          'flakyNetwork',
          {
            drop,
            duplicate,
            delay: this.#pick(['0s', '20ms']),
            jitter: this.#pick(['5ms', '200ms', '900ms']),
          },
        ]);
      },
      () => this.#make(['moveLeader', this.#member()]),
      () => this.#changeMembers(),
      () => this.#make(this.#pick<Call>([['compact'], ['heal']])),
    ];
  }

  #changeMembers(): void {
    const { voters, learners } = this.trial.cluster.conf;
    if (learners[0]) this.#make(['promoteMember', learners[0]]);
    else if (voters.length > 1 + this.#random.below(4)) this.#make(['removeMember', this.#member()]);
    else this.#make(['addMember', `etcd-${6 + this.#added++}`]);
  }

  #request(): void {
    const key = this.#pick(KEYS);
    const options = this.#pick([{}, { member: this.#leader() }, { member: this.#member() }]);
    const value = `v${this.#steps.length}`;
    this.#make(
      this.#pick<Call>([
        ['get', key, options],
        ['put', key, value, options],
      ]),
    );
    this.#sleep(this.#pick([100, 10_000]));
  }

  #wait(): void {
    const { clock, cluster, invariants } = this.trial;
    const rafts = [...cluster.members.values()].flatMap(({ server }) => server?.node.raft ?? []);
    const counter = this.#pick([
      undefined,
      undefined,
      () => invariants.elections,
      () => invariants.elections + Math.max(...rafts.map(({ log }) => log.committed)),
      () => rafts.reduce((sum, { term }) => sum + term, 0),
    ]);
    if (!counter) return this.#sleep(this.#pick([3_000, 3_000, 100_000, 1_500_000]));
    const before = counter();
    clock.runUntil(
      clock.now + (cluster.leader && cluster.network.cuts.size === 0 ? 300_000 : 2_500_000),
      () => counter() > before,
    );
  }

  #sleep(atMost: number): void {
    this.trial.clock.runUntil(this.trial.clock.now + this.#random.below(atMost));
  }

  #make(call: Call): void {
    const { clock } = this.trial;
    clock.runUntil(clock.now + 1);
    this.#steps.push({ at: clock.now, call });
    this.trial.make(call);
  }

  #names(): string[] {
    return [...this.trial.cluster.members.values()].filter(({ removed }) => !removed).map(({ name }) => name);
  }

  #member(): string {
    return this.#pick(this.#names());
  }

  #leader(): string {
    return this.trial.cluster.leader?.name ?? this.#member();
  }

  #pick<T>(choices: readonly T[]): T {
    return choices[this.#random.below(choices.length)] as T;
  }
}
