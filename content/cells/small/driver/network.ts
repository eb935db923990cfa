/** Carries requests to the API server, and records writes. */
import {
  host,
  type TextRequest,
  type TextResponse,
} from '#engine';
import { apiServer, type Server } from '../api-server.ts';
import { isWatch } from '../queries.ts';
import type { Change, Store } from '../store.ts';

export const URL_OF_SERVER = 'http://127.0.0.1:8080';
/** For one command, and all that follows from it. */
const LIMITS = { requests: 2_000, writes: 100 };

export interface Write extends Change {
  sender: string;
  revision: number;
}

export interface Refusal {
  sender: string;
  reason: string;
}

export class Runaway extends Error {}

export class Network {
  #entries: (Write | Refusal)[] = [];
  #server: Server;
  #sender = 'you';
  #requests = 0;
  /** One request at a time, so each run has the same order. */
  #last: Promise<unknown> = Promise.resolve();
  #errors: unknown[] = [];

  constructor(store: Store) {
    this.#server = apiServer(store);
    store.watch(store.revision, (change) => {
      const [sender, { revision }] = [this.#sender, store];
      this.#entries.push({ ...change, sender, revision });
    });
  }

  /** The writes and refusals since the last call. */
  take(): (Write | Refusal)[] {
    this.#requests = 0;
    return this.#entries.splice(0);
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
  async exchange(
    sender: string,
    { url, ...init }: TextRequest,
  ): Promise<TextResponse> {
    const response = await this.connect(sender)(
      new Request(url, init),
    );
    await this.rest();
    const { status, body } = response;
    if (!body || !staysOpen(url, response))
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
    // An error stops the other parts, too.
    if (this.#errors.length > 0) throw this.#errors[0];
    this.#requests++;
    this.#checkLimit('requests', this.#requests);
    this.#checkLimit('writes', this.#entries.length);
    this.#sender = sender;
    const response = await this.#server(request);
    this.#sender = 'you';
    if (staysOpen(request.url, response)) return response;
    // A browser takes its time to read a body. Read it now, or
    // `rest` would take a part that's reading for an idle one.
    const body = JSON.parse((await response.text()) || '{}');
    if (!response.ok && request.method !== 'GET')
      this.#entries.push({ sender, reason: body.reason });
    return Object.defineProperty(response, 'json', {
      value: async () => body,
    });
  }

  #checkLimit(what: keyof typeof LIMITS, count: number): void {
    if (count < LIMITS[what]) return;
    throw new Runaway(
      `Stopped after ${count} ${what} for one command. Does ` +
        'a part answer its own write with another one?',
    );
  }
}

const staysOpen = (url: string, { ok }: Response): boolean =>
  ok && isWatch(new URL(url).searchParams);
