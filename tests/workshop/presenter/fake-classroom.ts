/** Connects real presenters to a real class server, without a network or timers. Needs Vitest's fake timers. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import { DatabaseSync } from 'node:sqlite';
import { signal } from '@preact/signals';
import { vi } from 'vitest';
import { sendClassRequest } from '../../../src/workshop/client/class-api.ts';
import { Instructor } from '../../../src/workshop/instructor/instructor.ts';
import { Ranking } from '../../../src/workshop/instructor/ranking.ts';
import type { Slideshow } from '../../../src/workshop/presenter/show.ts';
import { TeachingSession } from '../../../src/workshop/presenter/teaching.tsx';
import { CONTEST_CELL } from '../../../src/workshop/protocol/contest-entries.ts';
import type { Seat } from '../../../src/workshop/protocol/room.ts';
import { ClassRequests } from '../../../src/workshop/server/class-requests.ts';
import { ClassStore } from '../../../src/workshop/server/class-store.ts';
import { smallCatalog } from '../agenda/small-catalog.ts';
import { contents, ownMystery } from '../server/small-book.ts';

const shop = ownMystery('shop');

/** A class server with one participant, and one troubleshooting exercise (mystery) called `shop`. */
export class FakeServer {
  /** Every update that the participant's device has received. */
  readonly seats: Seat[] = [];
  key = '';
  readonly #store = new ClassStore(new DatabaseSync(':memory:'));
  readonly #token = this.#store.join('Ada', 0).token;
  #starts = 0;

  /** Starts or restarts the server with a new key, routes `fetch` to it, and connects the participant. */
  async start(): Promise<void> {
    this.key = `key-${++this.#starts}`;
    const requests = new ClassRequests({
      store: this.#store,
      key: this.key,
      contents,
      catalog: smallCatalog,
      mysteries: { all: [shop], problems: [] },
      elapsed: () => 0,
    });
    vi.stubGlobal('fetch', (url: URL, init: RequestInit) => this.#answer(requests, url, init));
    await sendClassRequest('POST', 'stream', this.#token, {});
  }

  /** Starts a finale with one plugin for each total bill. A plugin without a total hasn't run yet. */
  setFinale(totals: readonly (number | undefined)[]): void {
    const { code, ranking } = this.#store;
    const billsOf = (nodes: number) => [{ nodes, pods: 0, zones: 0 }];
    const round = { isFinale: true, isBooksCluster: true, digests: '', bills: billsOf(100) };
    for (const _ of totals)
      code.submit(this.#store.join('', 0).number, CONTEST_CELL, '// A plugin', 0, {
        task: '',
        verdict: '',
        purpose: 'answer',
      });
    ranking.startFinale(round, code.submissions());
    const results = totals.flatMap((total, index) => (total ? [[index + 1, { bills: billsOf(total) }]] : []));
    ranking.write({ round, results: Object.fromEntries(results) });
  }

  async #answer(
    requests: ClassRequests,
    url: URL,
    { method, headers, body }: RequestInit,
  ): Promise<Response> {
    let [status, text] = [0, ''];
    const request = { method, headers, socket: {}, iterator: () => [Buffer.from(String(body))] };
    const response = {
      on: () => undefined,
      setHeader: () => undefined,
      writeHead: (code: number) => (status = code),
      write: (event: string) => this.seats.push(JSON.parse(event.slice('data:'.length))),
      end: (content: string) => (text = content),
    };
    await requests.answer(
      request as unknown as IncomingMessage,
      response as unknown as ServerResponse,
      url.pathname.slice(url.pathname.indexOf('class/api/')),
    );
    return new Response(text || null, { status });
  }
}

class SilentChannel extends EventTarget {
  postMessage(): void {}
}

/** One of the instructor's browsers, with its own storage and one presenter tab. */
export class FakeBrowser {
  key = '';
  readonly #items = new Map<string, string>();
  #instructor = signal<Instructor | undefined>(undefined);
  #teaching = this.#openPage();

  /** The presentation. Reading it also points `localStorage` at this browser. */
  get show(): Slideshow {
    this.#stubGlobals();
    return this.#teaching.show;
  }

  pressNext(): void {
    this.#stubGlobals();
    this.#teaching.next();
  }

  get warnsThatItIsIgnored(): boolean {
    return this.#teaching.connectedInstructor?.isIgnored ?? false;
  }

  openKey(key: string): void {
    this.key = key;
    // No plugin is ranked here, so the ranking needs none of its options.
    this.#instructor.value = new Instructor(key, new Ranking({} as never));
  }

  reload(): void {
    this.#instructor = signal(undefined);
    this.#teaching = this.#openPage();
    this.openKey(this.key);
  }

  /** Lets the pending requests finish, and then polls the server once. */
  async sync(): Promise<void> {
    await new Promise((resolve) => setImmediate(resolve));
    await this.#instructor.value?.poll();
  }

  #openPage(): TeachingSession {
    this.#stubGlobals();
    return new TeachingSession(smallCatalog, this.#instructor);
  }

  #stubGlobals(): void {
    vi.stubGlobal('BroadcastChannel', SilentChannel);
    vi.stubGlobal('localStorage', {
      getItem: (key: string) => this.#items.get(key) ?? null,
      setItem: (key: string, value: string) => this.#items.set(key, value),
    });
  }
}
