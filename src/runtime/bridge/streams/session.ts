/** An open exec, attach or port-forward, between the engine and the protocol that carries it. */
import type { StreamInput, StreamOutput } from '@one-pod/simulator/internal/wire/http/outside-streams.ts';

/** Buffers the engine's output until `listen` is called. */
export class StreamSession {
  readonly query: Readonly<Record<string, string>>;
  readonly write: (input: StreamInput) => void;
  readonly #buffered: StreamOutput[] = [];
  #listener: ((output: StreamOutput) => void) | undefined;

  constructor(query: StreamSession['query'], write: StreamSession['write']) {
    this.query = query;
    this.write = write;
  }

  /** Whether the client has asked for `stdin`, `stdout`, `stderr` or `tty`. */
  has(option: string): boolean {
    return this.query[option] === 'true';
  }

  deliver(output: StreamOutput): void {
    if (this.#listener) this.#listener(output);
    else this.#buffered.push(output);
  }

  listen(listener: (output: StreamOutput) => void): void {
    this.#listener = listener;
    this.#buffered.splice(0).forEach(listener);
  }
}
