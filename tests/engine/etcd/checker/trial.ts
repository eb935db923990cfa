/** Runs a schedule (a timed list of faults and requests) against etcd, and checks etcd's guarantees. */

import type { RangeResponse } from '@one-pod/simulator/internal/etcd/key-value-store.ts';
import type { ApplyResult } from '@one-pod/simulator/internal/etcd/members/errors.ts';
import { COMMAND_TIMEOUT } from '@one-pod/simulator/internal/etcd/members/operator.ts';
import { resolveEtcdSettings } from '@one-pod/simulator/internal/etcd/members/settings.ts';
import type { Request } from '@one-pod/simulator/internal/etcd/requests.ts';
import { ManualClock } from '@one-pod/simulator/internal/tests/etcd/manual-clock.ts';
import type * as implementation from './implementation.ts';
import { Invariants, Violation } from './invariants.ts';
import { findNonLinearizableKey, type Operation } from './linearizability.ts';
import { type Call, type Schedule, SETTLE_MICROS } from './schedule.ts';

export type Implementation = typeof implementation;

export const KEYS = ['x', 'y'] as const;
const RECOVERY_MAX = 60_000_000;
const memberRequests = {
  moveLeader: 'moveLeader',
  addMember: 'memberAdd',
  promoteMember: 'memberPromote',
  removeMember: 'memberRemove',
} as const;

export class Trial {
  readonly clock = new ManualClock();
  readonly invariants = new Invariants();
  readonly history: Operation[] = [];
  readonly cluster: implementation.EtcdCluster;
  readonly #client: implementation.EtcdClient;
  readonly #faults: ReturnType<Implementation['createEtcdFaults']>;
  #watchedRevision = 1;

  constructor(
    { EtcdCluster, EtcdClient, createEtcdFaults }: Implementation,
    { seed, etcd }: Omit<Schedule, 'steps'>,
  ) {
    this.cluster = new EtcdCluster({
      clock: this.clock,
      seed,
      settings: resolveEtcdSettings(etcd),
    });
    this.cluster.observer = this.invariants;
    for (const member of this.cluster.members.values()) this.invariants.changed(member);
    this.#faults = createEtcdFaults(this.cluster);
    this.#client = new EtcdClient(this.cluster);
    const expectNext = (revision: number): void => {
      if (revision !== ++this.#watchedRevision)
        throw new Violation('watch without gaps', `revision ${this.#watchedRevision} is missing`);
    };
    this.#client.watch({
      revision: this.#watchedRevision,
      receive(events) {
        for (const { kv } of events) expectNext(kv.modRevision);
      },
      onCompacted: (revision) => expectNext(revision + 1),
    });
  }

  perform(call: Call): void {
    // Skip calls that name a missing member. Shrinking the schedule may have removed its `addMember` step.
    const names = JSON.stringify(call).match(/etcd-\d+/g) ?? [];
    if (call[0] !== 'addMember' && names.some((name) => this.cluster.members.get(name)?.removed !== false))
      return;
    switch (call[0]) {
      case 'get':
        return this.#access('get', call[1], undefined, call[2]?.member);
      case 'put':
        return this.#access('put', call[1], call[2], call[3]?.member);
      case 'compact':
        return this.#send({ type: 'compact', revision: this.#watchedRevision });
      case 'moveLeader':
      case 'addMember':
      case 'promoteMember':
      case 'removeMember':
        return this.#send({ type: memberRequests[call[0]], member: call[1] });
      default:
        Reflect.apply(this.#faults[call[0]], undefined, call.slice(1));
    }
  }

  /** Returns the calls that undo all faults: they heal the network, reset disk speeds and restart members. */
  repairs(): Call[] {
    const members = [...this.cluster.members.values()].filter(({ removed }) => !removed);
    return [
      ['heal'],
      ...members.map(({ name }): Call => ['slowDisk', name, '2ms']),
      ...members.filter(({ server }) => !server).map(({ name }): Call => ['restart', name]),
    ];
  }

  /** Waits for the outstanding responses, and checks that the history is linearizable. */
  finish(): void {
    this.clock.runUntil(this.clock.now + SETTLE_MICROS);
    const key = findNonLinearizableKey(this.history);
    if (key) throw new Violation('linearizability', `no order explains the reads and writes of ${key}`);
  }

  /** Waits until there's a leader, and all members and the watch have caught up. Throws after a minute. */
  awaitRecovery(): void {
    const { clock, cluster } = this;
    const hasRecovered = (): boolean => {
      const leader = cluster.leader?.server?.node;
      if (leader?.state.store.revision !== this.#watchedRevision) return false;
      return [...cluster.members.values()].every(
        ({ server, removed }) =>
          removed ||
          (server?.node.applied === leader.raft.log.lastIndex && server.node.raft.lead === leader.raft.id),
      );
    };
    let recovered = false;
    clock.runUntil(clock.now + RECOVERY_MAX, () => (recovered ||= hasRecovered()));
    if (!recovered) throw new Violation('recovery', 'the members still differ a minute after all repairs');
  }

  #access(type: Operation['type'], key: string, value: unknown, member: string | undefined): void {
    const operation: Operation = { type, key, value, start: this.clock.now, end: Infinity };
    this.history.push(operation);
    const request: Request =
      type === 'get'
        ? { type: 'range', range: { key } }
        : { type: 'txn', transaction: { success: [{ type, key, value }] } };
    this.#send(request, member, (outcome) => {
      if ('error' in outcome) return;
      operation.end = this.clock.now;
      if (type === 'get') operation.value = (outcome.response as RangeResponse).kvs[0]?.value;
    });
  }

  #send(request: Request, member?: string, done: (outcome: ApplyResult) => void = () => {}): void {
    this.#client.call(request, { timeout: COMMAND_TIMEOUT, member }, done);
  }
}

export function catchViolation(work: () => void): Violation | undefined {
  try {
    work();
    return undefined;
  } catch (error) {
    return error instanceof Violation ? error : new Violation('no panic', (error as Error).message);
  }
}

export function replay(implementation: Implementation, schedule: Schedule): Trial {
  const trial = new Trial(implementation, schedule);
  for (const { at, call } of schedule.steps) {
    trial.clock.runUntil(at);
    trial.perform(call);
  }
  trial.finish();
  return trial;
}
