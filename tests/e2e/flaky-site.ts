/** Serves the built book, but cuts off each file that a page loads later, until the page has reported a failure. */
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Middleware, type RunningServer, serve } from '../../src/cli/site/site-server.ts';
import type { DrivenPage } from './browsers/driven-page.ts';

const folder = process.env['SITE_FOLDER'] ?? 'dist';
const CODE_OR_DATA = /\.(?:js|css|json)$/;
/** The run service loads the runtime's files, and the loader has nothing to do with the other two. */
const NOT_FOR_THE_LOADER = /^runtime\/|^(?:check-release|service-worker)\.js$/;
/** Monaco works without its compiler, which takes seconds to start. editor.spec.ts tests a compiler that fails to load. */
const COMPILER = /ts\.worker-/;
const ROUND_MS = 50;

export const serveBook = (middleware: Middleware): Promise<RunningServer> =>
  serve({ host: 'localhost', port: 0, strictPort: true, base: '/', folder, isolation: true, middleware });

/** Runs in the page. Returns the loader's message, and tells the page that it's back online. */
function readBannerAndRetry(): string | undefined {
  const message = [...document.querySelectorAll('.page-banner > span')]
    .map(({ textContent }) => textContent)
    .find((text) => text.startsWith('Couldn’t load'));
  if (message) dispatchEvent(new Event('online'));
  return message;
}

export class FlakySite implements Middleware {
  /** The parts that the banner has named, such as "the editor". */
  readonly named = new Set<string>();
  /** The files that work again. */
  readonly #repaired = new Set<string>();
  readonly #html: string;
  #lastFailed: string | undefined;

  /** @param path the page to visit. The files that its HTML links to always work. */
  constructor(path: string) {
    this.#html = readFileSync(join(folder, path.replace(/[?#].*/, ''), 'index.html'), 'utf8');
  }

  async answer({ socket }: IncomingMessage, _response: unknown, path: string): Promise<boolean> {
    // Leave the request unanswered.
    if (COMPILER.test(path)) return true;
    const isLinked = path.startsWith('_astro/') && this.#html.includes(path);
    if (!CODE_OR_DATA.test(path) || NOT_FOR_THE_LOADER.test(path) || isLinked) return false;
    if (this.#repaired.has(path)) return false;
    this.#lastFailed = path;
    socket.destroy();
    return true;
  }

  /**
   * Repairs one file at a time, and only while the page shows its banner, until `reading` has ended and the banner
   * is gone. So `reading` times out if the reader needs a part that the page doesn't report, or doesn't ask for again.
   */
  async repairDuring(page: DrivenPage, reading: Promise<void>): Promise<void> {
    let outcome: 'done' | 'failed' | undefined;
    reading.then(
      () => (outcome = 'done'),
      () => (outcome = 'failed'),
    );
    for (;;) {
      const message = await page.evaluate(readBannerAndRetry, undefined);
      if (outcome === 'failed' || (outcome && !message)) return reading;
      const list = /^Couldn’t load (.*?)\. /.exec(message ?? '')?.[1];
      for (const part of list?.split(/, or |, | or /) ?? []) this.named.add(part);
      if (message && this.#lastFailed) this.#repaired.add(this.#lastFailed);
      await sleep(ROUND_MS);
    }
  }
}
