import type { RandomStream } from '../../sim/random.ts';
import { type Micros, millis } from '../../sim/time.ts';
import type { Clock } from './clock.ts';

export const FSYNC_LATENCY: Micros = millis(2);

/** A member's disk, with a snapshot file and a log file. Writes are only durable after `sync`. */
export class Disk<Snapshot> {
  /** How long `sync` takes. */
  latency: Micros = FSYNC_LATENCY;
  readonly #clock: Clock;
  #snapshot: Snapshot;
  #log = '';
  #unsynced = '';
  /**
   * A snapshot that isn't synced yet. While it's set, `#unsynced` is a new log file, and the next sync
   * replaces both files.
   */
  #nextSnapshot: Snapshot | undefined;
  #syncing: { readonly cancel: () => void; readonly done: () => void } | undefined;

  constructor(clock: Clock, snapshot: Snapshot) {
    this.#clock = clock;
    this.#snapshot = snapshot;
  }

  /** Returns the durable contents of both files, which a member reads when it starts. */
  read(): { readonly snapshot: Snapshot; readonly log: string } {
    return { snapshot: this.#snapshot, log: this.#log };
  }

  append(text: string): void {
    this.#unsynced += text;
  }

  truncate(length: number): void {
    this.#log = this.#log.slice(0, length);
  }

  /** Starts a new snapshot file and a new log file. After a crash, either both are there or neither is. */
  startOver(snapshot: Snapshot): void {
    this.#nextSnapshot = snapshot;
    this.#unsynced = '';
  }

  /** Makes the writes durable. Don't write again until `done` is called. */
  sync(done: () => void): void {
    const cancel = this.#clock.after(this.latency, () => {
      this.#log = (this.#nextSnapshot ? '' : this.#log) + this.#unsynced;
      this.#snapshot = this.#nextSnapshot ?? this.#snapshot;
      this.#forgetUnsynced();
      done();
    });
    this.#syncing = { cancel, done };
  }

  /**
   * Sets how long a sync takes. If the disk gets faster, a sync in progress restarts with the new latency.
   */
  setLatency(latency: Micros): void {
    const syncing = latency < this.latency ? this.#syncing : undefined;
    this.latency = latency;
    syncing?.cancel();
    if (syncing) this.sync(syncing.done);
  }

  /**
   * Simulates a power failure, which loses the unsynced writes. With `tear`, random parts of them reach the
   * disk: the beginning, and maybe a later part after a gap of zeros.
   */
  crash(tear?: RandomStream): void {
    this.#syncing?.cancel();
    const text = this.#unsynced;
    if (tear && !this.#nextSnapshot) {
      const gapStart = tear.below(text.length);
      const gapEnd = gapStart + 1 + tear.below(2 * (text.length - gapStart));
      this.#log += text.slice(0, gapStart);
      if (gapEnd < text.length) this.#log += '\0'.repeat(gapEnd - gapStart) + text.slice(gapEnd);
    }
    this.#forgetUnsynced();
  }

  #forgetUnsynced(): void {
    this.#unsynced = '';
    this.#nextSnapshot = this.#syncing = undefined;
  }
}
