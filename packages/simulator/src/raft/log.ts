import type { ConfState, Entry, EntryId, Persisted, Snapshot } from './messages.ts';

/** A member's log in memory. Invariant: compacted ≤ applied ≤ committed ≤ lastIndex, and stable ≤ lastIndex. */
export class RaftLog<Data> {
  committed: number;
  applied: number;
  /** The index of the last entry that's on disk. */
  stable: number;
  /** The last entry that compaction has dropped. */
  #compacted: EntryId;
  #entries: Entry<Data>[] = [];
  /** The members as of the snapshot, and after each later change. */
  #confs: { readonly index: number; readonly conf: ConfState }[];

  constructor({ snapshot: { index, term, conf }, entries, hardState }: Persisted<Data, unknown>) {
    this.#compacted = { index, term };
    this.#confs = [{ index, conf }];
    this.committed = this.applied = index;
    for (const entry of entries) this.append(entry);
    this.stable = this.lastIndex;
    this.commitTo(hardState.commit);
  }

  get firstIndex(): number {
    return this.#compacted.index + 1;
  }

  get lastIndex(): number {
    return this.#compacted.index + this.#entries.length;
  }

  get last(): EntryId {
    const { index, term } = this.#entries.at(-1) ?? this.#compacted;
    return { index, term };
  }

  /**
   * The current membership. A change takes effect as soon as it's in the log, even before it's committed.
   * Source: Ongaro's dissertation, section 4.1.
   */
  get conf(): ConfState {
    return this.confAt(this.lastIndex);
  }

  get isConfCommitted(): boolean {
    return this.conf === this.confAt(this.committed);
  }

  confAt(index: number): ConfState {
    const latest = this.#confs.findLast((change) => change.index <= index);
    if (!latest) throw new Error(`Entry ${index} is older than the snapshot.`);
    return latest.conf;
  }

  /** The term of the entry at `index`. Undefined if the entry has been compacted, or doesn't exist yet. */
  term(index: number): number | undefined {
    return index === this.#compacted.index
      ? this.#compacted.term
      : this.#entries[index - this.firstIndex]?.term;
  }

  has({ index, term }: EntryId): boolean {
    return this.term(index) === term;
  }

  /** The entries from `first` to `last`, including both, as far as the log has them. */
  slice(first: number, last: number = this.lastIndex): Entry<Data>[] {
    const offset = this.firstIndex;
    return this.#entries.slice(Math.max(0, first - offset), Math.max(0, last + 1 - offset));
  }

  /** Whether a log that ends with `other` is at least as new as this one. Source: the Raft paper, section 5.4.1. */
  isUpToDate(other: EntryId): boolean {
    const { index, term } = this.last;
    return other.term > term || (other.term === term && other.index >= index);
  }

  /**
   * Finds the last entry whose index and term are at most those of `other`. No later entry can match the
   * other log, so a leader can skip a whole term with one probe.
   */
  findConflictByTerm(other: EntryId): EntryId {
    let index = Math.min(other.index, this.lastIndex);
    while ((this.term(index) ?? 0) > other.term) index--;
    return { index, term: this.term(index) ?? 0 };
  }

  append(entry: Entry<Data>): void {
    this.#entries.push(entry);
    if (entry.conf) this.#confs.push({ index: entry.index, conf: entry.conf });
  }

  /** Appends a leader's entries. At the first conflict, drops this log's entries from that index on. */
  merge(entries: readonly Entry<Data>[]): void {
    for (const entry of entries) {
      if (this.has(entry)) continue;
      if (entry.index <= this.lastIndex) this.#truncateFrom(entry.index);
      this.append(entry);
    }
  }

  commitTo(index: number): void {
    if (index > this.lastIndex)
      throw new Error(`Entry ${index} is committed, but the log ends at ${this.lastIndex}. Was data lost?`);
    this.committed = Math.max(this.committed, index);
  }

  /** A snapshot with `state`, which must be the result of the applied entries. */
  snapshot<State>(state: State): Snapshot<State> {
    const index = this.applied;
    return { index, term: this.term(index) as number, conf: this.confAt(index), state };
  }

  /** Drops the applied entries up to `index`. */
  compact(index: number): void {
    const term = this.term(index);
    if (term === undefined || index > this.applied) return;
    this.#entries = this.slice(index + 1);
    this.#compacted = { index, term };
  }

  /** Starts over from a leader's snapshot. */
  restore({ index, term, conf }: Snapshot<unknown>): void {
    this.#compacted = { index, term };
    this.#entries = [];
    this.#confs = [{ index, conf }];
    this.committed = this.applied = this.stable = index;
  }

  #truncateFrom(index: number): void {
    if (index <= this.committed) throw new Error(`A leader wants to replace the committed entry ${index}.`);
    this.#entries.length = index - this.firstIndex;
    this.#confs = this.#confs.filter((change) => change.index < index);
    this.stable = Math.min(this.stable, index - 1);
  }
}
