/** Tests the responses of `npm start` while the book is being built. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type RunningServer, serve } from '../../../src/cli/site/site-server.ts';
import { UnfinishedBook } from '../../../src/cli/site/unfinished-book.ts';

let folder: string;
let book: UnfinishedBook;
let server: RunningServer;

beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'one-pod-unfinished-'));
  book = new UnfinishedBook(folder);
  server = await serve({
    folder,
    port: 0,
    host: 'localhost',
    base: '/',
    isolation: true,
    strictPort: true,
    middleware: book,
  });
});
afterEach(async () => {
  await server.close();
  rmSync(folder, { recursive: true });
});

function write(file: string): void {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), file);
}

const open = (path: string): Promise<Response> =>
  fetch(server.url + path, { headers: { accept: 'text/html' } });

test('an unbuilt page gets a 503 placeholder that reloads until the page is ready', async () => {
  write('0-prologue/index.html'); // Left over from the previous build.
  for (const path of ['', '0-prologue/', '0-prologue']) {
    const answer = await open(path);
    expect(answer.status).toBe(503);
    const text = await answer.text();
    expect(text).toContain('This page is still being built');
    expect(text).toContain('<meta http-equiv="refresh" content="1">');
  }

  rmSync(join(folder, '0-prologue'), { recursive: true });
  write('_astro/page.js');
  book.handleBuildMessage({ type: 'rendering' });
  write('index.html');
  expect((await open('')).status).toBe(503); // It may be half written.
  book.handleBuildMessage({ type: 'ready', file: 'index.html' });
  expect(await (await open('')).text()).toBe('index.html');
  expect((await open('0-prologue/')).status).toBe(503);
});

test('a request for a script or data waits until the file is built', async () => {
  const script = fetch(`${server.url}_astro/page.js`);
  const data = fetch(`${server.url}cells.json`);
  const editor = fetch(`${server.url}editor/monaco.js`);
  write('_astro/page.js');
  book.handleBuildMessage({ type: 'rendering' });
  expect(await (await script).text()).toBe('_astro/page.js');
  write('cells.json');
  book.handleBuildMessage({ type: 'ready', file: 'cells.json' });
  expect(await (await data).text()).toBe('cells.json');
  write('editor/monaco.js');
  book.finish();
  expect(await (await editor).text()).toBe('editor/monaco.js');
  expect((await open('no-such-page/')).status).toBe(404);
});
