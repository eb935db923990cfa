/** The response that a simulated server writes. The cluster only reads its status and its body. */
import type { HttpAnswer } from '../../../engine/sim/http.ts';
import { type Chunk, joinChunks } from './consumers.ts';
import { EventEmitter, emitLater } from './events.ts';
import { markMissing } from './missing.ts';

const WITHOUT_BODY = [204, 304];

export class ServerResponse extends EventEmitter {
  statusCode = 200;
  writableEnded = false;
  #sentStatus: number | undefined;
  readonly #headers = new Map<string, unknown>();
  readonly #chunks: Chunk[] = [];
  readonly #answer: (answer: HttpAnswer) => void;

  constructor(answer: (answer: HttpAnswer) => void) {
    super();
    this.#answer = answer;
  }

  get headersSent(): boolean {
    return this.#sentStatus !== undefined;
  }

  getHeader(name: string): unknown {
    return this.#headers.get(name.toLowerCase());
  }

  setHeader(name: string, value: unknown): this {
    this.#refuseLateHeaders();
    this.#headers.set(name.toLowerCase(), value);
    return this;
  }

  writeHead(status: number): this {
    this.#refuseLateHeaders();
    this.#sentStatus = this.statusCode = status;
    return this;
  }

  /** The last argument may be a callback, here and in `end`. */
  write(chunk: unknown, ...others: unknown[]): boolean {
    if (typeof chunk !== 'string' && !(chunk instanceof Uint8Array))
      throw new TypeError('A response takes a string or bytes. For other values, use `JSON.stringify`.');
    if (this.writableEnded) throw new Error('This response has already ended.');
    this.#sentStatus ??= this.statusCode;
    this.#chunks.push(chunk);
    const done = others.at(-1);
    if (typeof done === 'function') void Promise.resolve().then(() => done());
    return true;
  }

  end(...values: unknown[]): this {
    if (typeof values.at(-1) === 'function') this.once('finish', values.pop() as () => void);
    if (values[0]) this.write(values[0]);
    if (this.writableEnded) return this;
    this.writableEnded = true;
    const status = (this.#sentStatus ??= this.statusCode);
    emitLater(this, 'finish');
    emitLater(this, 'close');
    this.#answer({ status, body: WITHOUT_BODY.includes(status) ? '' : joinChunks(this.#chunks) });
    return this;
  }

  destroy(): this {
    this.#answer({ failure: 'closed' });
    return this;
  }

  #refuseLateHeaders(): void {
    if (this.headersSent) throw new Error('This response has already sent its headers.');
  }
}

markMissing(
  ServerResponse.prototype,
  'response',
  'appendHeader connection flushHeaders getHeaders hasHeader removeHeader req setHeaders setTimeout socket',
);
