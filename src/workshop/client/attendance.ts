/**
 * A participant's live connection to the class server. Receives their `Seat` (the current agenda row, with
 * their own vote and rank), and sends their votes.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import { HEARTBEAT_MS, type Seat } from '../protocol/room.ts';
import { openStream, readErrorMessage, sendClassRequest } from './class-api.ts';
import { readSeatStream } from './seat-stream.ts';

const RETRY_MS = 1_000;
/**
 * How long a stream may be silent. After two missed heartbeats it's broken, even if the browser hasn't
 * noticed.
 */
const SILENCE_MS_MAX = 2.5 * HEARTBEAT_MS;

/** A vote that the server hasn't confirmed yet. */
interface PendingVote {
  /** The question's ID. */
  readonly question: string;
  readonly choice: number;
  /** Why the last attempt failed. */
  readonly error?: string;
}

const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, RETRY_MS));

export class Attendance {
  readonly #seat = signal<Seat | undefined>(undefined);
  readonly #isDisconnected = signal(false);
  readonly #pendingVote = signal<PendingVote | undefined>(undefined);
  readonly #token: string;
  readonly #onRemoved: () => void;
  #isVoting = false;

  /** The latest state from the server. It keeps its value while the connection is lost. */
  readonly seat: ReadonlySignal<Seat | undefined> = this.#seat;
  readonly isDisconnected: ReadonlySignal<boolean> = this.#isDisconnected;
  readonly pendingVote: ReadonlySignal<PendingVote | undefined> = this.#pendingVote;

  /** @param onRemoved called when the server no longer knows the token */
  constructor(token: string, onRemoved: () => void) {
    this.#token = token;
    this.#onRemoved = onRemoved;
  }

  /** Reads the event stream, and reconnects whenever it breaks, until `stop` aborts. */
  async listen(stop: AbortSignal): Promise<void> {
    while (!stop.aborted) {
      const outcome = await this.#readStream(stop);
      if (outcome === 'removed') return this.#onRemoved();
      if (outcome === 'no answer' && !stop.aborted) this.#isDisconnected.value = true;
      await pause();
    }
  }

  /**
   * Sends a vote, and retries until the server accepts or rejects it. Requests go one at a time, so that the
   * latest choice wins.
   */
  async vote(question: string, choice: number): Promise<void> {
    this.#pendingVote.value = { question, choice };
    if (this.#isVoting) return;
    this.#isVoting = true;
    for (let ballot = this.#pendingVote.peek(); ballot; ballot = this.#pendingVote.peek())
      await this.#send(ballot);
    this.#isVoting = false;
  }

  async #send(ballot: PendingVote): Promise<void> {
    const { question, choice } = ballot;
    const response = await sendClassRequest('PUT', 'vote', this.#token, { question, choice });
    const error = !response || response.status >= 429 ? await readErrorMessage(response) : undefined;
    const seat = this.#seat.peek();
    // Show the vote right away. The stream also reports it, but may be reconnecting.
    if (response?.ok && seat?.moment.kind === 'question' && seat.moment.id === question)
      this.#seat.value = { ...seat, vote: choice };
    if (this.#pendingVote.peek() !== ballot) return;
    this.#pendingVote.value = error ? { question, choice, error } : undefined;
    if (error) await pause();
  }

  async #readStream(stop: AbortSignal): Promise<'ended' | 'no answer' | 'removed'> {
    const connection = new AbortController();
    const abort = (): void => connection.abort();
    let silenceTimer = setTimeout(abort, HEARTBEAT_MS);
    let hasReceived = false;
    stop.addEventListener('abort', abort);
    try {
      const response = await openStream(this.#token, connection.signal);
      if (response?.status === 401) return 'removed';
      for await (const seat of response?.ok ? readSeatStream(response) : []) {
        clearTimeout(silenceTimer);
        silenceTimer = setTimeout(abort, SILENCE_MS_MAX);
        hasReceived = true;
        this.#isDisconnected.value = false;
        if (seat) this.#seat.value = seat;
      }
    } catch {
      // The connection broke, or we aborted it.
    } finally {
      clearTimeout(silenceTimer);
      stop.removeEventListener('abort', abort);
    }
    return hasReceived ? 'ended' : 'no answer';
  }
}
