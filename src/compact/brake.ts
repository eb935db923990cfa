import { setImmediate } from 'node:timers/promises';
import { whyRestless } from './restless.ts';
import type { Store } from './store.ts';

const WRITES_MAX = 500;
const READS_MAX = 20_000;
const REST_MS = 1000;

/** Pauses a part that sends too much without a rest. */
export class Brake {
  #part: string;
  #store: Store;
  #sent = { reads: 0, writes: 0, writesInARow: 0 };
  #sentAt = 0;
  #waiting: (() => void)[] = [];

  constructor(part: string, store: Store) {
    this.#part = part;
    this.#store = store;
  }

  /** Resolves when the part may send this request. */
  async pass({ method }: Request): Promise<void> {
    // Even a part that never rests leaves kubectl a turn.
    await setImmediate();
    const isPaused = this.#waiting.length > 0;
    if (!isPaused && Date.now() - this.#sentAt > REST_MS)
      this.release();
    this.#sentAt = Date.now();

    const sent = this.#sent;
    const isRead = method === 'GET';
    sent[isRead ? 'reads' : 'writes']++;
    sent.writesInARow = isRead ? 0 : sent.writesInARow + 1;
    if (sent.writes <= WRITES_MAX && sent.reads <= READS_MAX)
      return;
    if (!isPaused)
      console.error(
        `${this.#part}: paused until kubectl's next write,`,
        'because it never rests.',
        sent.writes > WRITES_MAX
          ? whyRestless(this.#store, sent.writesInARow)
          : 'It keeps reading. Does it wait in a loop?',
      );
    await new Promise<void>((go) => this.#waiting.push(go));
  }

  release(): void {
    this.#sent = { reads: 0, writes: 0, writesInARow: 0 };
    for (const go of this.#waiting.splice(0)) go();
  }
}
