/** The request that a simulated server gets. Its body arrives as one string, because the sandbox has no `Buffer`. */
import { EventEmitter, emitLater } from './events.ts';
import { markMissing } from './missing.ts';

export class IncomingMessage extends EventEmitter {
  readonly method = 'POST';
  readonly httpVersion = '1.1';
  readonly url: string;
  readonly headers: Record<string, string>;
  /** The request's body, or undefined once it has been read. */
  #body: string | undefined;

  constructor({ host, pathname, search }: URL, body: string) {
    super();
    this.url = pathname + search;
    this.headers = {
      'content-type': 'application/json',
      accept: 'application/json',
      host,
      connection: 'close',
      'content-length': String(new TextEncoder().encode(body).length),
    };
    this.#body = body;
  }

  override on(name: string | symbol, listener: (...values: unknown[]) => void): this {
    this.#startReading(name);
    return super.on(name, listener);
  }

  override once(name: string | symbol, listener: (...values: unknown[]) => void): this {
    this.#startReading(name);
    return super.once(name, listener);
  }

  override addListener(name: string | symbol, listener: (...values: unknown[]) => void): this {
    return this.on(name, listener);
  }

  setEncoding(): this {
    return this;
  }

  #startReading(event: string | symbol): void {
    if (event === 'data') this.resume();
    if (event === 'readable' && this.#body !== undefined) emitLater(this, 'readable');
  }

  /** Returns the whole body, and null after that. */
  read(): string | null {
    const body = this.#body;
    this.resume();
    return body ?? null;
  }

  resume(): this {
    if (this.#body === undefined) return this;
    emitLater(this, 'data', this.#body);
    emitLater(this, 'end');
    emitLater(this, 'close');
    this.#body = undefined;
    return this;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<string> {
    const body = this.#body;
    this.resume();
    if (body !== undefined) yield body;
  }
}

markMissing(
  IncomingMessage.prototype,
  'request',
  'complete connection destroy headersDistinct pause pipe rawHeaders setTimeout socket toArray trailers',
);
