/** Carries requests to the API server, and records writes. */
import { host, type TextRequest, type TextResponse } from '#engine';
import { apiServer, type Server } from '../api-server.ts';
import type { KubeObject } from '../objects.ts';
import { isWatch } from '../queries.ts';
import { Registry } from '../registry.ts';
import { Status } from '../status.ts';
import type { Store } from '../store.ts';
import { changesBetween } from '../words.ts';
import { withBufferedBody } from './buffered-response.ts';
import { bugOf } from './bugs.ts';
import type { Entry, Thrown } from './entries.ts';
import type { Place } from './store-log.ts';
import { wrap } from './wrap.ts';

export const URL_OF_SERVER = 'http://127.0.0.1:8080';

export interface NetworkOptions {
  /** The part that the reader has written. */
  own?: string | undefined;
  /** Replaces the API server, and its rules for writing. */
  server?: Server;
}

export class Network {
  readonly store: Store;
  /** The part that the reader has written. */
  readonly own: string | undefined;
  /** Whose request came last. */
  sender = 'you';
  /** The reader's line that sent the request that the server is handling. */
  place: Place | undefined;
  /** What admission has done with that request. */
  admission: { changes?: string; isRefused?: true; sent?: KubeObject } = {};
  /** The first error. */
  thrown: Thrown | undefined;
  /** What has followed from the current command. */
  readonly entries: Entry[] = [];
  #server: Server;
  /** One request at a time, so each run has the same order. */
  #last: Promise<unknown> = Promise.resolve();

  constructor(store: Store, { own, server }: NetworkOptions) {
    this.own = own;
    this.store = store;
    const registry = new Registry(store);
    this.#server = server ?? apiServer(store, { registry });
    wrap(registry, {
      admit: (next, sent) => {
        const before = structuredClone(sent);
        this.admission = { isRefused: true };
        next(sent);
        this.admission = { changes: changesBetween(before, sent) };
      },
    });
    store.watch(store.revision, (change) => {
      const { changes, sent } = this.admission;
      this.add({
        kind: 'write',
        sender: this.sender,
        revision: store.revision,
        ...change,
        ...this.place,
        ...(changes && { admission: changes }),
        ...(sent && { sent }),
      });
    });
  }

  add(entry: Entry): void {
    this.entries.push(entry);
  }

  /** @param sender a part, or the reader's file to blame if the error's stack names none */
  fail(sender: string, error: unknown): void {
    const bug = { ...(sender.endsWith('.ts') && { file: sender }), ...bugOf(error, this.own) };
    const entry: Thrown = { kind: 'error', sender, bug, error };
    this.thrown ??= entry;
    this.add(entry);
  }

  /** What has happened since the last call. */
  take(): Entry[] {
    this.sender = 'you';
    return this.entries.splice(0);
  }

  connect(sender: string, place?: Place): Server {
    return (request) => this.#inTurn(() => this.#deliver(sender, request, place));
  }

  objects(kind: string): KubeObject[] {
    return this.store.list().filter((object) => object.kind === kind);
  }

  /** Most requests are lists, which are faster without HTTP. */
  list(sender: string, kind: string): Promise<KubeObject[]> {
    return this.#inTurn(async () => {
      this.sender = sender;
      return JSON.parse(JSON.stringify(this.objects(kind)));
    });
  }

  #inTurn<Result>(act: () => Promise<Result>): Promise<Result> {
    const result = this.#last.then(act);
    this.#last = result;
    return result;
  }

  /** Waits until all parts are idle. */
  async rest(): Promise<void> {
    let awaited: Promise<unknown> | undefined;
    while (awaited !== this.#last) {
      awaited = this.#last;
      await awaited;
      await host.macrotask();
    }
  }

  /** Sends kubectl's request. A watch gets what's due now. */
  async exchange(sender: string, { url, ...init }: TextRequest): Promise<TextResponse> {
    const response = await this.connect(sender)(new Request(url, init));
    await this.rest();
    const { status, body } = response;
    if (!body || !staysOpen(url, response)) return { status, text: JSON.stringify(await response.json()) };
    const reader = body.getReader();
    void host.macrotask().then(() => reader.cancel());
    let text = '';
    for (;;) {
      const { done, value } = await reader.read();
      if (done) return { status, text };
      text += new TextDecoder().decode(value);
    }
  }

  async #deliver(sender: string, request: Request, place?: Place): Promise<Response> {
    this.sender = sender;
    this.place = place;
    const response = await this.#server(request).catch((error) => {
      this.fail(sender, error);
      return new Status('InternalError', `${error}`).toResponse();
    });
    const byAdmission = this.admission.isRefused ?? false;
    this.admission = {};
    if (staysOpen(request.url, response)) return response;
    // A browser takes its time to read a body. Read it now, or
    // `rest` would take a part that's reading for an idle one.
    const text = await response.text();
    const { reason, message } = JSON.parse(text || '{}');
    if (!response.ok && request.method !== 'GET')
      this.add({ kind: 'refusal', sender, reason, message, byAdmission, ...place });
    return withBufferedBody(response, text);
  }
}

const staysOpen = (url: string, { ok }: Response): boolean => ok && isWatch(new URL(url).searchParams);
