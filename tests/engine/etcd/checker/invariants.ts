/** Checks the guarantees in figure 3 of the Raft paper whenever an etcd member's state changes. */
import type { Member, Observer } from '@one-pod/simulator/internal/etcd/members/etcd-cluster.ts';
import type { Command } from '@one-pod/simulator/internal/etcd/members/state-machine.ts';
import type { RaftLog } from '@one-pod/simulator/internal/raft/log.ts';
import type { Entry } from '@one-pod/simulator/internal/raft/messages.ts';

export type Property =
  | 'election safety'
  | 'log matching'
  | 'leader completeness'
  | 'state machine safety'
  | 'linearizability'
  | 'watch without gaps'
  | 'recovery'
  /** Violated when the implementation throws, such as from a failed assertion. */
  | 'no panic';

export class Violation extends Error {
  readonly property: Property;

  constructor(property: Property, detail: string) {
    super(`${property}: ${detail}`);
    this.property = property;
  }
}

/** Stores the first value reported for each key, and throws a Violation if a later report differs. */
class Agreement<Key> extends Map<Key, string> {
  expect(key: Key, value: string, property: Property, subject: string): void {
    const known = this.get(key) ?? value;
    if (known !== value) throw new Violation(property, `${subject} ${key} is both ${known} and ${value}`);
    this.set(key, value);
  }
}

export class Invariants implements Observer {
  readonly #leaders = new Agreement<number>();
  readonly #entries = new Agreement<string>();
  readonly #applied = new Agreement<number>();
  readonly #stores = new Agreement<number>();
  /** Maps each committed log index to its entry's term, and the term in which it was committed. */
  readonly #committed = new Map<number, { readonly term: number; readonly inTerm: number }>();
  readonly #checked = new Map<string, string>();
  readonly #logs = new Map<string, RaftLog<Command>>();

  get elections(): number {
    return this.#leaders.size;
  }

  changed({ name, server }: Member): void {
    if (!server) return void this.#checked.delete(name);
    const { raft, applied, state } = server.node;
    const { log, role, term } = raft;
    const summary = `${role} ${term} ${log.lastIndex} ${log.last.term} ${log.committed} ${applied}`;
    if (this.#checked.get(name) === summary) return;
    this.#checked.set(name, summary);

    if (role === 'leader') this.#leaders.expect(term, name, 'election safety', 'the leader of term');
    for (const entry of log.slice(applied)) {
      // If equal entries always have equal predecessors, the logs are equal all the way back.
      const content = `${contentOf(entry)} after term ${log.term(entry.index - 1)}`;
      this.#entries.expect(`${entry.term}/${entry.index}`, content, 'log matching', 'entry');
    }
    this.#logs.set(name, log);
    if (role === 'leader' && !this.#committed.has(log.committed)) this.#expectNoRival(log);
    for (let index = log.committed; index >= log.firstIndex && !this.#committed.has(index); index--)
      this.#committed.set(index, { term: log.term(index) as number, inTerm: term });
    for (const [index, committed] of role === 'leader' ? this.#committed : [])
      if (committed.inTerm < term && index >= log.firstIndex && log.term(index) !== committed.term)
        throw new Violation(
          'leader completeness',
          `${name} leads term ${term} without the committed entry ${index}`,
        );
    const { store } = state;
    const keys = `revision ${store.revision} with ${store.keys.map((key) => store.get(key)?.value)}`;
    this.#stores.expect(applied, keys, 'state machine safety', 'the store after entry');
  }

  /**
   * Throws if a member could win an election without the entry that the leader is committing. Any member
   * whose log ends in a later term than that entry could win.
   */
  #expectNoRival(leader: RaftLog<Command>): void {
    const entry = { index: leader.committed, term: leader.term(leader.committed) as number };
    for (const [name, log] of this.#logs)
      if (log.last.term > entry.term && entry.index >= log.firstIndex && !log.has(entry))
        throw new Violation(
          'leader completeness',
          `${name} could be elected without the committed entry ${entry.index}`,
        );
  }

  applied(_: Member, entry: Entry<Command>): void {
    this.#applied.expect(
      entry.index,
      `${contentOf(entry)} of term ${entry.term}`,
      'state machine safety',
      'applied entry',
    );
  }
}

const contentOf = ({ data, conf }: Entry<Command>): string =>
  data ? `request ${data.id}` : conf ? `voters ${conf.voters}` : 'empty';
