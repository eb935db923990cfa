/** Implements `cluster.etcd`, `cluster.stop` and `cluster.start`. Call it from a simulated process. */
import type { Simulation } from '../../sim/simulation.ts';
import { STEP } from '../../sim/step.ts';
import { type Micros, millis, seconds } from '../../sim/time.ts';
import type { Trace } from '../../trace/trace.ts';
import { type Etcd, EtcdError } from '../etcd.ts';
import type { MemberChange, Request, ResponseTo } from '../requests.ts';
import type { EtcdControls, EtcdFaults, MemberStatus } from './controls.ts';
import { FSYNC_LATENCY } from './disk.ts';
import { createEtcdFaults } from './faults.ts';
import { Members } from './members.ts';
import { type EtcdSettings, MEMBERS_MAX } from './settings.ts';
import { statusOf, withTableView } from './status.ts';

/** etcdctl's `--command-timeout`. */
export const COMMAND_TIMEOUT: Micros = seconds(5);

type RequestOptions = Parameters<EtcdControls['get']>[1];

export class Operator implements Omit<EtcdControls, keyof EtcdFaults> {
  readonly members: Members;
  readonly #sim: Simulation;
  readonly #trace: Trace;
  readonly #faults: EtcdFaults<void>;

  /** Switches etcd from a single member to Raft. */
  constructor(sim: Simulation, trace: Trace, etcd: Etcd, settings: EtcdSettings) {
    this.#sim = sim;
    this.#trace = trace;
    etcd.replicas = this.members = new Members(sim, trace, etcd, settings);
    this.#faults = createEtcdFaults(this.members.cluster);
  }

  /** Runs one of the methods of `cluster.etcd`. */
  async run(method: keyof EtcdControls, args: readonly unknown[]): Promise<unknown> {
    if (!this.#isFault(method)) return Reflect.apply(this[method], this, args);
    Reflect.apply(this.#faults[method], undefined, args);
    const { network, members } = this.members.cluster;
    const slow = [...members.values()].filter(({ disk }) => disk.latency > FSYNC_LATENCY);
    const emit = this.#trace.emitter('operator');
    emit('etcd.fault', STEP.etcd, {
      fault: method,
      members: args.flat().filter((name): name is string => members.has(name as string)),
      cuts: [...network.cuts],
      slowDisks: Object.fromEntries(slow.map(({ name, disk }) => [name, disk.latency])),
      flaky: Object.values(network.quality).some((amount) => amount > 0),
    });
    return undefined;
  }

  /**
   * Shuts a member down gracefully. A leader first transfers its leadership. Source: etcd
   * server/etcdserver/server.go, `Stop`.
   */
  async stop(name: string): Promise<void> {
    const { cluster } = this.members;
    const member = cluster.member(name);
    const next = cluster.conf.voters.find((other) => other !== name && cluster.areConnected(name, other));
    try {
      if (next && member.server?.node.raft.leadership)
        await this.#call({ type: 'moveLeader', member: next }, name);
    } catch (error) {
      // If the leader can't hand over, it stops anyway.
      if (!(error instanceof EtcdError)) throw error;
    }
    cluster.crash(member);
  }

  start(name: string): void {
    const { cluster } = this.members;
    cluster.start(cluster.member(name));
  }

  async status(): Promise<readonly MemberStatus[]> {
    const { cluster, tracer } = this.members;
    const all = [...tracer.states.values()].map(({ conf: _, tail: __, ...last }) => {
      const server = cluster.serverOf(last.name);
      return server ? statusOf(server.node) : last;
    });
    return withTableView(all.filter(({ role }) => role !== 'removed'));
  }

  async get(key: string, { member, serializable }: RequestOptions = {}): Promise<unknown> {
    checkKey(key);
    return (await this.#call({ type: 'range', range: { key }, serializable }, member)).kvs[0]?.value;
  }

  async put(key: string, value: string, { member }: RequestOptions = {}): Promise<number> {
    checkKey(key);
    if (key.startsWith('/registry/'))
      throw new Error(
        'The keys under /registry/ belong to the API server. Use kubectl, or pick another key.',
      );
    if (typeof value !== 'string') throw new Error(`The value must be a string: put('${key}', 'blue').`);
    const success = [{ type: 'put', key, value }] as const;
    return (await this.#call({ type: 'txn', transaction: { success } }, member)).revision;
  }

  async compact(): Promise<void> {
    await this.#call({ type: 'compact', revision: this.members.watchedRevision });
  }

  async moveLeader(member: string): Promise<void> {
    await this.#call({ type: 'moveLeader', member });
  }

  async addMember(member: string): Promise<void> {
    const { members, conf } = this.members.cluster;
    if (!/^etcd-\d{1,2}$/.test(member) || members.get(member)?.removed)
      throw new Error(`A new member needs a new name, such as etcd-${members.size + 1}.`);
    if (conf.voters.length >= MEMBERS_MAX)
      throw new Error(`etcd can have at most ${MEMBERS_MAX} members here.`);
    await this.#changeMembership({ type: 'memberAdd', member });
  }

  promoteMember(member: string): Promise<void> {
    return this.#changeMembership({ type: 'memberPromote', member });
  }

  removeMember(member: string): Promise<void> {
    return this.#changeMembership({ type: 'memberRemove', member });
  }

  #isFault(method: string): method is keyof EtcdFaults {
    return method in this.#faults;
  }

  /**
   * Changes the membership. etcd responds once Raft's joint configuration (old and new voters together) is
   * committed, so this also waits until only the new voters remain.
   */
  async #changeMembership(change: MemberChange): Promise<void> {
    const deadline = this.#sim.now + COMMAND_TIMEOUT;
    await this.#call(change);
    while (this.members.cluster.conf.votersOutgoing.length > 0 && this.#sim.now < deadline)
      await this.#sim.sleep(millis(5));
  }

  #call<R extends Request>(request: R, member?: string): Promise<ResponseTo<R>> {
    if (member !== undefined) this.members.cluster.member(member);
    return this.members.call('program', request, { timeout: COMMAND_TIMEOUT, member });
  }
}

function checkKey(key: unknown): void {
  if (typeof key !== 'string' || key === '') throw new EtcdError('etcdserver: key is not provided');
}
