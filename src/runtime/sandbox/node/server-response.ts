/** The response that a simulated server writes. The cluster only reads its status and its body. */
import type { HttpAnswer } from '@one-pod/simulator/sim/http.ts';
import { type Chunk, joinChunks } from './consumers.ts';
import { EventEmitter, emitLater } from './events.ts';
import { markMissing } from './missing.ts';

const WITHOUT_BODY = [204, 304];
const HEADER_NAME = /^[\w!#$%&'*+.^`|~-]+$/;
const HEADER_VALUE = /^[\t -~\x80-\xff]*$/;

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
    if (typeof name !== 'string' || !HEADER_NAME.test(name))
      throw new TypeError(`Header name must be a valid HTTP token ["${name}"]`);
    if (value === undefined) throw new TypeError(`Invalid value "undefined" for header "${name}"`);
    if (!HEADER_VALUE.test(String(value)))
      throw new TypeError(`Invalid character in header content ["${name}"]`);
    this.#headers.set(name.toLowerCase(), value);
    return this;
  }

  /** Accepts `(status, headers)` or `(status, message, headers)`, as Node.js does. */
  writeHead(status: number, ...others: unknown[]): this {
    this.#refuseLateHeaders();
    const code = status | 0;
    if (code < 100 || code > 999) throw new RangeError(`Invalid status code: ${status}`);
    for (const [name, value] of headerPairs(others.at(-1))) this.setHeader(name, value);
    this.#sentStatus = this.statusCode = code;
    return this;
  }

  /** Appends a chunk to the body. The last argument may be a callback. */
  write(chunk: unknown, ...others: unknown[]): boolean {
    if (typeof chunk !== 'string' && !(chunk instanceof Uint8Array))
      throw new TypeError('A response takes a string or bytes. For other values, use `JSON.stringify`.');
    if (this.writableEnded) throw new Error('This response has already ended.');
    if (!this.headersSent) this.writeHead(this.statusCode);
    this.#chunks.push(chunk);
    const done = others.at(-1);
    if (typeof done === 'function') void Promise.resolve().then(() => done());
    return true;
  }

  end(...values: unknown[]): this {
    if (typeof values.at(-1) === 'function') this.once('finish', values.pop() as () => void);
    if (values[0]) this.write(values[0]);
    if (this.writableEnded) return this;
    const status = this.#sentStatus ?? this.writeHead(this.statusCode).statusCode;
    this.writableEnded = true;
    emitLater(this, 'finish');
    emitLater(this, 'close');
    this.#answer(this.#received(status));
    return this;
  }

  destroy(): this {
    this.#answer({ failure: 'closed' });
    return this;
  }

  /**
   * Returns what the client receives. As in Node.js, a body that doesn't match its Content-Length is a
   * failure.
   */
  #received(status: number): HttpAnswer {
    if (WITHOUT_BODY.includes(status)) return { status, body: '' };
    const encoder = new TextEncoder();
    const bytes = this.#chunks.reduce(
      (sum, chunk) => sum + (typeof chunk === 'string' ? encoder.encode(chunk) : chunk).length,
      0,
    );
    const isComplete = Number(this.getHeader('content-length') ?? bytes) === bytes;
    return isComplete ? { status, body: joinChunks(this.#chunks) } : { failure: 'closed' };
  }

  #refuseLateHeaders(): void {
    if (this.headersSent) throw new Error('This response has already sent its headers.');
  }
}

/** Headers come as an object, a list of pairs, or a list in which names and values alternate. */
function headerPairs(headers: unknown): [string, unknown][] {
  if (!Array.isArray(headers)) return typeof headers === 'object' ? Object.entries(headers ?? {}) : [];
  if (Array.isArray(headers[0])) return headers;
  return headers.flatMap((name, at): [string, unknown][] => (at % 2 === 0 ? [[name, headers[at + 1]]] : []));
}

markMissing(
  ServerResponse.prototype,
  'response',
  'appendHeader connection flushHeaders getHeaders hasHeader removeHeader req setHeaders setTimeout socket',
);
