/**
 * Injects random faults and requests into an etcd cluster, and records them as a replayable schedule. Random
 * times rarely hit the few milliseconds that matter, so it also injects faults right after elections and
 * commits.
 */

import { RandomStream } from '@one-pod/simulator/sim/random.ts';
import type { EtcdOptions } from '#engine';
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

  /** Generates and runs the schedule. Throws if the implementation violates a guarantee. */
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
    for (const call of this.trial.repairs()) this.#perform(call);
    this.trial.awaitRecovery();
    for (const key of KEYS) this.#perform(['get', key]);
    this.trial.finish();
  }

  #faults(): (() => void)[] {
    const { cluster } = this.trial;
    const crash = (name: string): void => {
      const stopped = this.#names().filter((other) => !cluster.serverOf(other));
      this.#perform(['crash', name, { tornWrite: this.#pick([true, false]) }]);
      for (const other of stopped) if (this.#random.below(5) > 0) this.#perform(['restart', other]);
    };
    const isolate = (names: string[]): void => {
      if (cluster.network.cuts.size > 0) this.#perform(['heal']);
      this.#perform(['partition', [...new Set(names)]]);
    };
    return [
      () => crash(this.#member()),
      () => crash(this.#leader()),
      () => this.#perform(['restart', this.#member()]),
      () => {
        for (const name of this.#names()) this.#perform(['restart', name]);
      },
      () => isolate([this.#leader()]),
      () => isolate([this.#leader(), this.#member()]),
      () => {
        const [from, to] = [this.#member(), this.#member()];
        this.#perform(from === to ? ['heal'] : ['cut', from, to, { oneWay: this.#pick([true, false]) }]);
      },
      () =>
        this.#perform(['slowDisk', this.#member(), this.#pick(['2ms', '2ms', '40ms', '300ms', '1500ms'])]),
      () => {
        const [drop, duplicate] = [this.#pick([0, 0.1, 0.3]), this.#pick([0, 0.3])];
        this.#perform([
          'flakyNetwork',
          {
            drop,
            duplicate,
            delay: this.#pick(['0s', '20ms']),
            jitter: this.#pick(['5ms', '200ms', '900ms']),
          },
        ]);
      },
      () => this.#perform(['moveLeader', this.#member()]),
      () => this.#changeMembers(),
      () => this.#perform(this.#pick<Call>([['compact'], ['heal']])),
    ];
  }

  #changeMembers(): void {
    const { voters, learners } = this.trial.cluster.conf;
    if (learners[0]) this.#perform(['promoteMember', learners[0]]);
    else if (voters.length > 1 + this.#random.below(4)) this.#perform(['removeMember', this.#member()]);
    else this.#perform(['addMember', `etcd-${6 + this.#added++}`]);
  }

  #request(): void {
    const key = this.#pick(KEYS);
    const options = this.#pick([{}, { member: this.#leader() }, { member: this.#member() }]);
    const value = `v${this.#steps.length}`;
    this.#perform(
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

  #perform(call: Call): void {
    const { clock } = this.trial;
    clock.runUntil(clock.now + 1);
    this.#steps.push({ at: clock.now, call });
    this.trial.perform(call);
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
