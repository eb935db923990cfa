/**
 * Middleware for a book that's still being built. A page that isn't ready gets a placeholder that reloads
 * itself. Requests for other files, such as scripts, wait until the file is ready.
 */
import { EventEmitter, once } from 'node:events';
import { readdirSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { BuildMessage } from './build-message.ts';
import type { Middleware } from './site-server.ts';

export class UnfinishedBook implements Middleware {
  readonly #folder: string;
  readonly #progress = new EventEmitter().setMaxListeners(0);
  readonly #ready = new Set<string>();
  #isFinished = false;

  /** @param folder where the build puts the book */
  constructor(folder: string) {
    this.#folder = folder;
  }

  handleBuildMessage(message: BuildMessage): void {
    if (message.type === 'ready') this.#ready.add(message.file);
    else {
      this.#ready.clear(); // After a crash a build begins again.
      for (const name of readdirSync(this.#folder, { recursive: true, encoding: 'utf8' }))
        this.#ready.add(name.replaceAll('\\', '/'));
    }
    this.#progress.emit('change');
  }

  finish(): void {
    this.#isFinished = true;
    this.#progress.emit('change');
  }

  /** Resolves when this file can be opened, such as `index.html`. */
  async whenReady(file: string): Promise<void> {
    while (!this.#isReady(file)) await once(this.#progress, 'change');
  }

  async answer(request: IncomingMessage, response: ServerResponse, path: string): Promise<boolean> {
    const file = path.replace(/\/+$/, '');
    const page = file ? `${file}/index.html` : 'index.html';
    if (this.#isReady(page) || (file && this.#isReady(file))) return false;
    if (!request.headers.accept?.includes('text/html')) {
      await Promise.race([this.whenReady(page), this.whenReady(file || page)]);
      return false;
    }
    response.writeHead(503, {
      'content-type': 'text/html; charset=utf-8',
      'cache-control': 'no-store',
      'retry-after': '1',
    });
    response.end(placeholderPage);
    return true;
  }

  #isReady(file: string): boolean {
    return this.#isFinished || this.#ready.has(file);
  }
}

const placeholderPage = `<!doctype html>
<html lang="en">
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width">
  <meta http-equiv="refresh" content="1">
  <title>Being built</title>
  <style>
    :root { color-scheme: light dark; }
    body { margin: 20vh auto; max-width: 30rem; padding: 0 1.5rem; font: 1.125rem / 1.6 Georgia, serif; }
  </style>
  <h1>This page is still being built</h1>
  <p>It opens by itself as soon as it's ready.</p>
</html>
`;
