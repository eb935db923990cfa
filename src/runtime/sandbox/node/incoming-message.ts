/** The request that a simulated server gets. Its body arrives as one string, because the sandbox has no `Buffer`. */
import { EventEmitter, emitLater } from './events.ts';
import { markMissing } from './missing.ts';

export class IncomingMessage extends EventEmitter {
  readonly method = 'POST';
  readonly httpVersion = '1.1';
  readonly url: string;
  readonly headers: Record<string, string>;
  /** Undefined once it has been read. */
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
    if (name === 'data') this.resume();
    return super.on(name, listener);
  }

  override once(name: string | symbol, listener: (...values: unknown[]) => void): this {
    if (name === 'data') this.resume();
    return super.once(name, listener);
  }

  override addListener(name: string | symbol, listener: (...values: unknown[]) => void): this {
    return this.on(name, listener);
  }

  setEncoding(): this {
    return this;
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
  'complete connection destroy headersDistinct pause pipe rawHeaders read setTimeout socket toArray trailers',
);
