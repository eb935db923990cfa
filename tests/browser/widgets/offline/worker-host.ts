/** Runs the book's service worker in Node.js, with a fake browser and a fake server. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { writeWorker } from '../../../../src/generator/integrations/offline.ts';
import { writeReleasedWorker } from './write-released-worker.ts';

/** A fake server, which returns the response for a file, or `undefined` for a network failure. */
export type Host = (file: string, content: string) => Response | undefined;

const types: Readonly<Record<string, string>> = {
  html: 'text/html',
  js: 'text/javascript',
  json: 'application/json',
};

/** A server that sends every file unchanged. */
export const asBuilt: Host = (file, content) =>
  new Response(content, { headers: { 'content-type': types[file.split('.').at(-1) ?? ''] ?? '' } });

/**
 * Generates the service worker for `files`, and returns the files with `service-worker.js` added. With
 * `isReleased`, uses the worker of the first release, which readers may still have installed.
 */
export async function built(
  files: Readonly<Record<string, string>>,
  { isReleased = false } = {},
): Promise<Record<string, string>> {
  const folder = mkdtempSync(join(tmpdir(), 'worker-'));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  await writeWorker(folder);
  if (isReleased) writeReleasedWorker(folder);
  const names = [...Object.keys(files), 'service-worker.js'];
  const result = Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
  rmSync(folder, { recursive: true });
  return result;
}

interface WorkerEvent {
  readonly [field: string]: unknown;
}

/** A fake browser that runs one site's service worker. Its cache survives updates of the worker. */
export class WorkerHost {
  host: Host = asBuilt;
  now = Date.parse('2026-01-01T00:00:00Z');
  /** The files that the worker has requested with GET, in order. */
  readonly asked: string[] = [];
  /** The addresses of the other tabs of the same origin. */
  otherTabs: string[] = [];
  /** The Web Locks that tabs hold. Another tab's ID is its address. */
  locks: { name: string; clientId: string }[] = [];
  isRegistered = true;
  hasSkippedWaiting = false;
  /** The URLs that the worker has navigated tabs to. */
  readonly navigated: string[] = [];
  /** The address that the next worker is registered with, relative to the book. */
  script = 'service-worker.js';
  #active: { readonly scriptURL: string } | undefined;
  readonly #root: string;
  readonly #saved = new Map<string, Response>();
  #files: Readonly<Record<string, string>> = {};
  #listeners = new Map<string, (event: WorkerEvent) => void>();

  constructor(root = 'https://example.org/book/') {
    this.#root = root;
  }

  get savedCount(): number {
    return this.#saved.size;
  }

  /** Changes the server's files, but not the worker. */
  serve(files: Readonly<Record<string, string>>): void {
    this.#files = files;
  }

  /** Serves `files`, and installs their service worker. With `staysWaiting`, the old worker stays active. */
  async install(files: Readonly<Record<string, string>>, { staysWaiting = false } = {}): Promise<void> {
    const older = this.#listeners;
    this.#files = files;
    this.#listeners = new Map();
    runInNewContext(files['service-worker.js'] ?? '', this.#createGlobals());
    await this.#send('install', {});
    if (staysWaiting) this.#listeners = older;
    else await this.#send('activate', {});
    // A page that registers the first worker to save the book then asks it for the remaining files.
    if (!this.#active && !this.script.endsWith('?isolated')) await this.message('save');
    this.#active = { scriptURL: this.#root + this.script };
  }

  /** Sends the worker a message from a page, and returns the worker's last reply. */
  async message(data: string): Promise<unknown> {
    const replies: unknown[] = [];
    const source = { id: 'this tab', postMessage: (message: unknown) => replies.push(message) };
    await this.#send('message', { data, source, ports: [source] });
    return replies.at(-1);
  }

  /**
   * Requests a page or file through the worker. Returns undefined if the worker fails or doesn't respond.
   * @param from the path of the page that asks
   */
  async open(path: string, from = ''): Promise<Response | undefined> {
    const mode = /\.\w+$/.test(path) ? 'cors' : 'navigate';
    let answer: Promise<Response> | undefined;
    const respondWith = (response: Promise<Response>) => {
      answer = response;
    };
    const request = { method: 'GET', url: this.#root + path, mode, referrer: this.#root + from };
    await this.#send('fetch', { request, respondWith });
    return answer?.catch(() => undefined);
  }

  async #send(type: string, event: WorkerEvent): Promise<void> {
    const waits: unknown[] = [];
    this.#listeners.get(type)?.({ ...event, waitUntil: (wait: unknown) => waits.push(wait) });
    await Promise.all(waits);
  }

  async #fetch(request: string | { url: string }, { method = 'GET' } = {}): Promise<Response> {
    const path = (typeof request === 'string' ? request : request.url).slice(this.#root.length);
    const file = path === '' || path.endsWith('/') ? `${path}index.html` : path;
    if (method === 'GET') this.asked.push(file);
    const content = this.#files[file];
    const response = content === undefined ? new Response(null, { status: 404 }) : this.host(file, content);
    if (!response) throw new TypeError('Failed to fetch');
    return response;
  }

  #createGlobals(): object {
    const saved = this.#saved;
    const cache = {
      match: async (key: string) => saved.get(key)?.clone(),
      put: async (key: string, response: Response) => void saved.set(key, response),
      delete: async (key: string) => saved.delete(key),
      keys: async () => [...saved.keys()].map((url) => ({ url })),
    };
    const self = {
      location: new URL(this.script, this.#root),
      clients: {
        matchAll: async () =>
          [{ id: 'this tab', url: this.#root }, ...this.otherTabs.map((url) => ({ id: url, url }))].map(
            (tab) => ({
              ...tab,
              postMessage: () => {},
              navigate: async (url: string) => void this.navigated.push(url),
            }),
          ),
        claim: async () => {},
      },
      registration: { active: this.#active, unregister: async () => void (this.isRegistered = false) },
      skipWaiting: async () => void (this.hasSkippedWaiting = true),
      addEventListener: (type: string, listener: (event: WorkerEvent) => void) =>
        this.#listeners.set(type, listener),
    };
    return {
      self,
      caches: { ...cache, open: async () => cache, delete: async () => saved.clear() },
      navigator: { locks: { query: async () => ({ held: this.locks }) } },
      fetch: this.#fetch.bind(this),
      Date: { now: () => this.now },
      // Skip the delay between retries.
      setTimeout: (call: () => void) => setImmediate(call),
      ...{ AbortController, Headers, Response, TextDecoder, URL, crypto },
    };
  }
}
