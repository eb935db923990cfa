/**
 * The write-ahead log. Each record is a line with a checksum and JSON. As in etcd, the checksum is a CRC-32C that
 * continues from the previous record, so a missing record is noticed, too. Source: etcd server/storage/wal.
 */
import type { Entry, HardState, Persisted, Snapshot } from '../../raft/messages.ts';
import type { Disk } from './disk.ts';

type WalRecord<Data> = { readonly entry: Entry<Data> } | { readonly state: HardState };

const CHECKSUM_DIGITS = 8;

export class Wal<Data, State> {
  readonly #disk: Disk<Snapshot<State>>;
  #crc = 0;
  #state: HardState = { term: 0, vote: undefined, commit: 0 };

  constructor(disk: Disk<Snapshot<State>>) {
    this.#disk = disk;
  }

  /**
   * Replays the log from the disk. Call this once, before `save`. A half-written tail is cut off, which is
   * safe because it was never synced or acknowledged. Any other damage throws an Error.
   */
  open(): Persisted<Data, State> & { readonly repaired: boolean } {
    const { snapshot, log } = this.#disk.read();
    const entries: Entry<Data>[] = [];
    this.#state = stateOf(snapshot);
    let length = 0;
    for (const line of log.split('\n').slice(0, -1)) {
      if (line.includes('\0')) break;
      const json = line.slice(CHECKSUM_DIGITS + 1);
      if (this.#frame(json) !== line) throw new Error(`walpb: crc mismatch at offset ${length}`);
      length += line.length + 1;
      const record = JSON.parse(json) as WalRecord<Data>;
      if ('state' in record) this.#state = record.state;
      else entries.splice(record.entry.index - snapshot.index - 1, Infinity, record.entry);
    }
    this.#disk.truncate(length);
    return { snapshot, entries, hardState: this.#state, repaired: length < log.length };
  }

  /**
   * Appends the state and the entries, without syncing. Passing a snapshot starts a new log, so `entries`
   * must then include every entry after the snapshot.
   */
  save(state: HardState, entries: readonly Entry<Data>[], snapshot?: Snapshot<State>): void {
    if (snapshot) {
      this.#disk.startOver(snapshot);
      this.#crc = 0;
      this.#state = stateOf(snapshot);
    }
    // A crash can cut the log after any record. So write the term before its entries, and the commit index
    // after them.
    const { term, vote, commit } = this.#state;
    if (state.term !== term || state.vote !== vote) this.#write({ state: { ...state, commit } });
    for (const entry of entries) this.#write({ entry });
    if (state.commit !== commit) this.#write({ state });
    this.#state = state;
  }

  #write(record: WalRecord<Data>): void {
    this.#disk.append(`${this.#frame(JSON.stringify(record))}\n`);
  }

  #frame(json: string): string {
    this.#crc = crc32c(json, this.#crc);
    return `${this.#crc.toString(16).padStart(CHECKSUM_DIGITS, '0')} ${json}`;
  }
}

const stateOf = ({ term, index }: Snapshot<unknown>): HardState => ({ term, vote: undefined, commit: index });

const CASTAGNOLI = 0x82f63b78;
const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? CASTAGNOLI : 0);
  return crc;
});

/** Computes a CRC-32C checksum, continuing from `previous`. Characters beyond Latin-1 count as two bytes. */
export function crc32c(text: string, previous = 0): number {
  let crc = ~previous;
  for (let at = 0; at < text.length; at++) {
    const code = text.charCodeAt(at);
    crc = (crc >>> 8) ^ (table[(crc ^ code) & 255] as number);
    if (code > 255) crc = (crc >>> 8) ^ (table[(crc ^ (code >>> 8)) & 255] as number);
  }
  return ~crc >>> 0;
}
