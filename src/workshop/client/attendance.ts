/** A member's connection to the room. It receives their seat, and sends their votes. */
import { type ReadonlySignal, signal } from '@preact/signals';
import { HEARTBEAT_MS, type Seat } from '../protocol/room.ts';
import { askServer, errorIn, openStream } from './ask-server.ts';
import { seatsIn } from './seats-in.ts';

const RETRY_MS = 1_000;
/** A stream that has missed two heartbeats is broken, even if the browser hasn't noticed. */
const SILENCE_MS_MAX = 2.5 * HEARTBEAT_MS;

/** A vote that the server hasn't confirmed yet. */
interface Ballot {
  /** The question's ID. */
  readonly question: string;
  readonly choice: number;
  /** Why the last attempt failed. */
  readonly trouble?: string;
}

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, RETRY_MS));

export class Attendance {
  readonly #seat = signal<Seat | undefined>(undefined);
  readonly #isLost = signal(false);
  readonly #ballot = signal<Ballot | undefined>(undefined);
  readonly #token: string;
  readonly #onRemoved: () => void;
  #isVoting = false;

  /** The last one stays while the connection is lost. */
  readonly seat: ReadonlySignal<Seat | undefined> = this.#seat;
  readonly isLost: ReadonlySignal<boolean> = this.#isLost;
  readonly ballot: ReadonlySignal<Ballot | undefined> = this.#ballot;

  /** @param onRemoved called when the server no longer knows the token */
  constructor(token: string, onRemoved: () => void) {
    this.#token = token;
    this.#onRemoved = onRemoved;
  }

  /** Keeps a stream open until `stop` aborts. */
  async listen(stop: AbortSignal): Promise<void> {
    while (!stop.aborted) {
      const outcome = await this.#readStream(stop);
      if (outcome === 'removed') return this.#onRemoved();
      if (outcome === 'no answer' && !stop.aborted) this.#isLost.value = true;
      await pause();
    }
  }

  /** Sends one vote at a time, so that the last choice is the one that stays. It keeps trying until the vote closes. */
  async vote(question: string, choice: number): Promise<void> {
    this.#ballot.value = { question, choice };
    if (this.#isVoting) return;
    this.#isVoting = true;
    for (let ballot = this.#ballot.peek(); ballot; ballot = this.#ballot.peek()) await this.#send(ballot);
    this.#isVoting = false;
  }

  async #send(ballot: Ballot): Promise<void> {
    const { question, choice } = ballot;
    const response = await askServer('PUT', 'vote', this.#token, { question, choice });
    const trouble = !response || response.status >= 429 ? await errorIn(response) : undefined;
    const seat = this.#seat.peek();
    // The stream says so too, but it may be reconnecting.
    if (response?.ok && seat?.moment.kind === 'question' && seat.moment.id === question)
      this.#seat.value = { ...seat, vote: choice };
    if (this.#ballot.peek() !== ballot) return;
    this.#ballot.value = trouble ? { question, choice, trouble } : undefined;
    if (trouble) await pause();
  }

  async #readStream(stop: AbortSignal): Promise<'ended' | 'no answer' | 'removed'> {
    const connection = new AbortController();
    const abort = (): void => connection.abort();
    let silence = setTimeout(abort, HEARTBEAT_MS);
    let hasHeard = false;
    stop.addEventListener('abort', abort);
    try {
      const response = await openStream(this.#token, connection.signal);
      if (response?.status === 401) return 'removed';
      for await (const seat of response?.ok ? seatsIn(response) : []) {
        clearTimeout(silence);
        silence = setTimeout(abort, SILENCE_MS_MAX);
        hasHeard = true;
        this.#isLost.value = false;
        if (seat) this.#seat.value = seat;
      }
    } catch {
      // The connection broke, or we aborted it.
    } finally {
      clearTimeout(silence);
      stop.removeEventListener('abort', abort);
    }
    return hasHeard ? 'ended' : 'no answer';
  }
}
