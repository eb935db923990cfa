/** Runs the book's service worker without a browser, on a small book and a server of the test's own. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { writeWorker } from '../../../../src/build/integrations/offline.ts';
import { writeReleasedWorker } from './write-released-worker.ts';

/** What a file's server sends; `undefined` is a broken connection. */
export type Host = (file: string, content: string) => Response | undefined;

const types: Readonly<Record<string, string>> = {
  html: 'text/html',
  js: 'text/javascript',
  json: 'application/json',
};

export const asBuilt: Host = (file, content) =>
  new Response(content, { headers: { 'content-type': types[file.split('.').at(-1) ?? ''] ?? '' } });

/**
 * The files of a built book, with their service worker.
 * @param isReleased it's the worker that the first readers have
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

/** A browser that knows one site. What it has saved survives its workers. */
export class WorkerHost {
  host: Host = asBuilt;
  now = Date.parse('2026-01-01T00:00:00Z');
  /** The files that the worker has asked for. */
  readonly asked: string[] = [];
  /** The addresses of the other tabs of the same origin. */
  otherTabs: string[] = [];
  isRegistered = true;
  hasSkippedWaiting = false;
  /** Where the worker has sent the tabs. */
  readonly navigated: string[] = [];
  #hasWorker = false;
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

  /** Starts the service worker of these files, as the browser does for each new version. */
  async install(files: Readonly<Record<string, string>>, { staysWaiting = false } = {}): Promise<void> {
    const older = this.#listeners;
    this.#files = files;
    this.#listeners = new Map();
    runInNewContext(files['service-worker.js'] ?? '', this.#surroundings());
    await this.#send('install', {});
    if (staysWaiting) this.#listeners = older;
    else await this.#send('activate', {});
    // The page asks its first worker to save the rest of the book.
    if (!this.#hasWorker) await this.message('save');
    this.#hasWorker = true;
  }

  /** What a page hears after it has sent this message. */
  async message(data: string): Promise<unknown> {
    const heard: unknown[] = [];
    const source = { id: 'this tab', postMessage: (message: unknown) => heard.push(message) };
    await this.#send('message', { data, source, ports: [source] });
    return heard.at(-1);
  }

  /** How the worker answers when a page opens, or loads this file. */
  async open(path: string): Promise<Response | undefined> {
    const mode = /\.\w+$/.test(path) ? 'cors' : 'navigate';
    let answer: Promise<Response> | undefined;
    const respondWith = (response: Promise<Response>) => {
      answer = response;
    };
    await this.#send('fetch', { request: { method: 'GET', url: this.#root + path, mode }, respondWith });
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

  #surroundings(): object {
    const saved = this.#saved;
    const cache = {
      match: async (key: string) => saved.get(key)?.clone(),
      put: async (key: string, response: Response) => void saved.set(key, response),
      delete: async (key: string) => saved.delete(key),
      keys: async () => [...saved.keys()].map((url) => ({ url })),
    };
    const self = {
      location: new URL('service-worker.js', this.#root),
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
      registration: { active: this.#hasWorker, unregister: async () => void (this.isRegistered = false) },
      skipWaiting: async () => void (this.hasSkippedWaiting = true),
      addEventListener: (type: string, listener: (event: WorkerEvent) => void) =>
        this.#listeners.set(type, listener),
    };
    return {
      self,
      caches: { ...cache, open: async () => cache, delete: async () => saved.clear() },
      fetch: this.#fetch.bind(this),
      Date: { now: () => this.now },
      // A pause between two tries is over at once.
      setTimeout: (call: () => void) => setImmediate(call),
      ...{ AbortController, Headers, Response, TextDecoder, URL, crypto },
    };
  }
}
