/**
 * The file in which `--data` saves a cluster. Each line is a CRC-32 and a JSON record: first a header, then one record for
 * each write to etcd. docs/decisions/093-saved-clusters.md gives the reasons.
 */
import {
  appendFileSync,
  closeSync,
  existsSync,
  fdatasync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import { crc32 } from 'node:zlib';
import type { SavedState, SavedWrite } from '@one-pod/simulator/internal/cluster/standalone/saved-state.ts';
import { UserError } from '../user-error.ts';

const FORMAT = 'one-pod journal';
const VERSION = 1;
const NEWLINE = 0x0a;
/** The file is rewritten without its old records when it has doubled, and has grown by at least this much. */
const GROWTH_BYTES_MIN = 8 << 20;

export interface SavedCluster extends SavedState {
  /** The nodes that have a kubelet. */
  readonly kubelets: readonly string[];
}

interface Header extends Omit<SavedCluster, 'writes'> {
  readonly format: string;
  readonly version: number;
  /**
   * How many records were written together with the header, to detect truncation. Not all journals have this
   * field.
   */
  readonly objects?: number;
}

const checksumOf = (data: string | Buffer): string => crc32(data).toString(16).padStart(8, '0');

function formatRecord(record: Header | SavedWrite): string {
  const json = JSON.stringify(record);
  return `${checksumOf(json)} ${json}\n`;
}

/** Parses the records and verifies their checksums. Skips a last line that has no newline. */
function* parseRecords(bytes: Buffer, path: string): Generator<unknown> {
  for (let start = 0, number = 1; ; number++) {
    const end = bytes.indexOf(NEWLINE, start);
    if (end < 0) return;
    const line = bytes.toString('utf8', start, end).trimEnd();
    if (line.slice(0, 8) !== checksumOf(line.slice(9)))
      throw new UserError(
        `Line ${number} of ${path} is damaged. Restore the file from a backup, or use another folder.`,
      );
    yield JSON.parse(line.slice(9));
    start = end + 1;
  }
}

/**
 * Loads a saved cluster, or returns undefined if there's no such file. Throws a UserError if the file is
 * unusable.
 */
export function readJournal(path: string, warn: (text: string) => void = () => {}): SavedCluster | undefined {
  if (!existsSync(path)) return undefined;
  const bytes = readFileSync(path);
  const records = parseRecords(bytes, path);
  const header = records.next().value as Header | undefined;
  if (header?.format !== FORMAT) throw new UserError(`${path} isn't a saved cluster. Use another folder.`);
  if (header.version !== VERSION)
    throw new UserError(
      `${path} has format version ${header.version}, but this one-pod only reads version ${VERSION}. Update one-pod.`,
    );
  const contents = new EtcdContents({ revision: header.revision, writes: [] });
  let count = 0;
  for (const write of records) {
    contents.apply(write as SavedWrite);
    count++;
  }
  const missing = (header.objects ?? 0) - count;
  if (missing > 0 || bytes.at(-1) !== NEWLINE)
    warn(
      `Warning: ${path} is cut off after line ${count + 1}. ${
        missing > 0
          ? `At least ${missing} of its objects are missing.`
          : 'After a crash, no acknowledged write is lost. If the file was copied, objects may be missing.'
      } The cluster starts with ${contents.writes.size} objects, and the original file is kept as ${saveBackup(path, bytes)}.`,
    );
  return { kubelets: header.kubelets, revision: contents.revision, writes: [...contents.writes.values()] };
}

/**
 * Backs up a truncated journal, and returns the backup's path. The name includes a checksum, so different
 * backups don't overwrite each other.
 */
function saveBackup(path: string, bytes: Buffer): string {
  const copy = `${path}.cut-${checksumOf(bytes)}`;
  writeFileSync(copy, bytes, { mode: 0o600, flush: true });
  return copy;
}

/** The current state of etcd: its revision, and the latest write for each key that still exists. */
class EtcdContents {
  revision: number;
  readonly writes: Map<string, SavedWrite>;

  constructor({ revision, writes }: SavedState) {
    this.revision = revision;
    this.writes = new Map(writes.map((write) => [write.key, write]));
  }

  apply(write: SavedWrite): void {
    this.revision = Math.max(this.revision, write.revision);
    if (write.object) this.writes.set(write.key, write);
    else this.writes.delete(write.key);
  }
}

export class Journal {
  readonly #path: string;
  readonly #kubelets: readonly string[];
  readonly #contents: EtcdContents;
  readonly #failed: (error: Error) => void;
  /** The open file's descriptor. It's undefined after a rewrite has failed. */
  #file: number | undefined;
  #bytesUntilRewrite = 0;
  /**
   * The latest sync to disk. After one fails, all later ones reject too, so no more writes are acknowledged.
   */
  #synced: Promise<void> = Promise.resolve();
  #isSyncQueued = false;
  #error: unknown;

  /** Replaces the file with this cluster. `failed` is called if a later write can't be saved. */
  constructor(path: string, cluster: SavedCluster, failed: (error: Error) => void) {
    this.#path = path;
    this.#kubelets = cluster.kubelets;
    this.#contents = new EtcdContents(cluster);
    this.#failed = failed;
    this.#rewrite();
  }

  /** Appends a write. It survives a kill once this returns, and a power failure once `saved()` resolves. */
  append(write: SavedWrite): void {
    if (this.#error || this.#file === undefined) return;
    try {
      const line = formatRecord(write);
      appendFileSync(this.#file, line);
      this.#contents.apply(write);
      this.#bytesUntilRewrite -= line.length;
    } catch (error) {
      this.#error = error;
    }
    // All writes that arrive during one sync share the next one.
    if (this.#isSyncQueued) return;
    this.#isSyncQueued = true;
    this.#synced = this.#synced.then(() => this.#sync());
    this.#synced.catch(this.#failed);
  }

  saved(): Promise<void> {
    return this.#synced;
  }

  async close(): Promise<void> {
    await Promise.allSettled([this.#synced]);
    this.#closeFile();
  }

  #closeFile(): void {
    if (this.#file !== undefined) closeSync(this.#file);
    this.#file = undefined;
  }

  async #sync(): Promise<void> {
    this.#isSyncQueued = false;
    if (this.#error) throw this.#error;
    if (this.#file !== undefined && this.#bytesUntilRewrite > 0) return promisify(fdatasync)(this.#file);
    this.#rewrite();
  }

  /**
   * Compacts the journal into a new file, and opens that for appending. The new file replaces the old one
   * atomically, so a crash leaves one or the other.
   */
  #rewrite(): void {
    // Windows refuses to replace a file that's open.
    this.#closeFile();
    const { revision, writes } = this.#contents;
    const header: Header = {
      format: FORMAT,
      version: VERSION,
      revision,
      kubelets: this.#kubelets,
      objects: writes.size,
    };
    const file = openSync(`${this.#path}.new`, 'w', 0o600);
    let bytes = 0;
    for (const record of [header, ...writes.values()]) {
      const line = formatRecord(record);
      appendFileSync(file, line);
      bytes += line.length;
    }
    fsyncSync(file);
    renameSync(`${this.#path}.new`, this.#path);
    syncFolder(dirname(this.#path));
    this.#bytesUntilRewrite = Math.max(bytes, GROWTH_BYTES_MIN);
    this.#file = file;
  }
}

function syncFolder(path: string): void {
  // Windows can't sync a folder.
  if (process.platform === 'win32') return;
  const folder = openSync(path, 'r');
  fsyncSync(folder);
  closeSync(folder);
}
