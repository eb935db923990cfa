/** Carries requests to the API server, and records writes. */
import {
  host,
  type TextRequest,
  type TextResponse,
} from '#engine';
import type { Server } from '../api-server.ts';
import type { KubeObject } from '../objects.ts';
import type { Store } from '../store.ts';

export const URL_OF_SERVER = 'http://127.0.0.1:8080';
const REQUESTS_MAX = 2_000;

/** A request that changed the store. */
export interface Write {
  sender: string;
  method: string;
  path: string;
  sent: string;
  key: string;
  after: KubeObject | undefined;
}

export class Network {
  readonly writes: Write[] = [];
  #server: Server;
  #store: Store;
  #requests = 0;
  /** One request at a time, so each run has the same order. */
  #last: Promise<unknown> = Promise.resolve();
  #errors: unknown[] = [];

  constructor(server: Server, store: Store) {
    this.#server = server;
    this.#store = store;
  }

  connect(sender: string): Server {
    return (request) => {
      const response = this.#last.then(() =>
        this.#deliver(sender, request),
      );
      this.#last = response.catch((error) =>
        this.#errors.push(error),
      );
      return response;
    };
  }

  /** A part runs forever, unless it throws. */
  start(part: Promise<void>): void {
    part.catch((error) => this.#errors.push(error));
  }

  /** Waits until all parts are idle. Throws what one threw. */
  async rest(): Promise<void> {
    let awaited: Promise<unknown> | undefined;
    while (
      awaited !== this.#last &&
      this.#errors.length === 0
    ) {
      awaited = this.#last;
      await awaited;
      await host.macrotask();
    }
    if (this.#errors.length > 0) throw this.#errors[0];
  }

  /** Sends kubectl's request. A watch gets what's due now. */
  async exchange({
    url,
    ...init
  }: TextRequest): Promise<TextResponse> {
    const response = await this.connect('kubectl')(
      new Request(url, init),
    );
    await this.rest();
    const { status, body } = response;
    if (!body || !isWatch(url, response))
      return {
        status,
        text: JSON.stringify(await response.json()),
      };
    const reader = body.getReader();
    void host.macrotask().then(() => reader.cancel());
    let text = '';
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return { status, text };
      text += new TextDecoder().decode(value);
    }
  }

  async #deliver(
    sender: string,
    request: Request,
  ): Promise<Response> {
    if (++this.#requests > REQUESTS_MAX)
      throw new Error(
        `Stopped after ${REQUESTS_MAX} requests. Does a part ` +
          'answer its own write with another one?',
      );
    const { method, url, headers } = request;
    const path = new URL(url).pathname;
    const sent = await request.text();
    const copy = new Request(url, {
      method,
      headers,
      body: sent || null,
    });
    const stop = this.#store.watch(
      this.#store.revision,
      ({ key, after }) =>
        this.writes.push({
          sender,
          method,
          path,
          sent,
          key,
          after,
        }),
    );
    const response = await this.#server(copy).finally(stop);
    if (isWatch(url, response)) return response;
    // A browser takes its time to read a body. Read it now, or
    // `rest` would take a part that's reading for an idle one.
    const body: unknown = await response.json();
    return Object.defineProperty(response, 'json', {
      value: async () => body,
    });
  }
}

const isWatch = (url: string, { ok }: Response): boolean =>
  ok && url.includes('watch=true');
