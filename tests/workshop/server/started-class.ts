/** Starts class servers for tests, by default with small-book.ts. Each one stops when its test ends. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { onTestFinished, vi } from 'vitest';
import { filesIn } from '../../../src/cli/site/book-files.ts';
import { serve } from '../../../src/cli/site/site-server.ts';
import { openClassInFolder } from '../../../src/workshop/server/open-class.ts';
import { createTempFolder, type Files, removeFolder } from '../../cli/running-service.ts';
import { smallBook } from './small-book.ts';

export function newFolder(files: Files = {}): string {
  const folder = createTempFolder(files);
  onTestFinished(() => removeFolder(folder));
  return folder;
}

export async function startClass(folder: string, bookFiles: Files = smallBook) {
  const book = filesIn(newFolder(bookFiles));
  const opened = await openClassInFolder(folder, book);
  if ('error' in opened) throw new Error(opened.error);
  const options = { port: 0, host: '127.0.0.1', base: '/', isolation: false, strictPort: true };
  const server = await serve({ ...options, folder: book, middleware: opened.requests });
  let stopped: Promise<void> | undefined;
  const stop = () => (stopped ??= server.close().then(opened.close));
  onTestFinished(stop);
  const ask = (method: string, path: string, token = opened.key, body?: object) =>
    fetch(`${server.url}class/api/${path}`, {
      method,
      headers: { 'content-type': 'application/json', authorization: `Bearer ${token}` },
      body: body ? JSON.stringify(body) : null,
    });
  const get = async (path: string, token?: string) => (await ask('GET', path, token)).json();
  const enter = async (name: string): Promise<string> =>
    (await (await ask('POST', 'join', '', { name })).json()).token;
  return { ...opened, ask, get, enter, stop };
}

/** Starts a class server in a child process, which a test can kill. `folder` must contain `smallBook`. */
export async function spawnClass(folder: string, { respectsPermissions = false } = {}) {
  const script = `
    import { filesIn } from './src/cli/site/book-files.ts';
    import { runWorkshop } from './src/workshop/pack/workshop.ts';
    const folder = process.argv[1];
    // File permissions don't apply to root.
    if (${respectsPermissions} && process.getuid?.() === 0) process.setuid(65534);
    await runWorkshop({ port: 0, host: '127.0.0.1', class: true, book: filesIn(folder), folder });`;
  const server = spawn(process.execPath, ['--input-type=module', '-e', script, folder]);
  onTestFinished(() => void server.kill());
  const exited = once(server, 'exit');
  let output = '';
  server.stdout.on('data', (part) => (output += part));
  const [, classView, key] = await vi.waitUntil(() => /(http\S+)#key=([\w-]+)\n/.exec(output), 60_000);
  return { server, exited, classView, key };
}
