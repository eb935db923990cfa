/** The commands that were typed in this browser, with the newest last. */
const KEY = 'one-pod.prompt';
const LINES_MAX = 200;

export class CommandHistory {
  #lines: string[];
  /** The index of the line that Up and Down have reached. One past the end is the line that's being written. */
  #at: number;
  #unfinishedInput = '';
  readonly #storage: Pick<Storage, 'getItem' | 'setItem'> | undefined;

  /** Loads the history from `storage`. If that's undefined, the history only lives in memory. */
  constructor(storage: Pick<Storage, 'getItem' | 'setItem'> | undefined) {
    this.#storage = storage;
    this.#lines = this.#read();
    this.#at = this.#lines.length;
  }

  get lines(): readonly string[] {
    return this.#lines;
  }

  /**
   * Appends a line, unless it repeats the last one. Rereads the storage first, to preserve other tabs' lines.
   */
  add(line: string): void {
    const known = this.#storage ? this.#read() : this.#lines;
    this.#lines = (known.at(-1) === line ? known : [...known, line]).slice(-LINES_MAX);
    this.#at = this.#lines.length;
    this.#unfinishedInput = '';
    try {
      this.#storage?.setItem(KEY, JSON.stringify(this.#lines));
    } catch {
      // The storage is full or forbidden, so only this page has the line.
    }
  }

  /**
   * Moves to the previous or next line and returns it, or undefined at either end. Moving past the newest
   * line restores the unfinished input.
   */
  step(direction: -1 | 1, input: string): string | undefined {
    if (this.#at === this.#lines.length) this.#unfinishedInput = input;
    const next = this.#at + direction;
    if (next < 0 || next > this.#lines.length) return undefined;
    this.#at = next;
    return this.#lines[next] ?? this.#unfinishedInput;
  }

  /** The newest line that contains the text, among those before the index `olderThan`. */
  search(text: string, olderThan = this.#lines.length): { line: string; at: number } | undefined {
    for (let at = olderThan - 1; at >= 0; at--) {
      const line = this.#lines[at] as string;
      if (line.includes(text)) return { line, at };
    }
    return undefined;
  }

  #read(): string[] {
    try {
      const stored: unknown = JSON.parse(this.#storage?.getItem(KEY) ?? '[]');
      return Array.isArray(stored) ? stored.filter((line) => typeof line === 'string').slice(-LINES_MAX) : [];
    } catch {
      return []; // The storage is forbidden, or the value isn't JSON.
    }
  }
}
