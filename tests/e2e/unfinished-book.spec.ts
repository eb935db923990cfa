/** Checks that a page that `npm start` is still building opens once it's ready, even without JavaScript. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serve } from '../../src/cli/site/site-server.ts';
import { UnfinishedBook } from '../../src/cli/site/unfinished-book.ts';
import { expect, test } from './fixtures.ts';

test.use({ javaScriptEnabled: false });

test('a page that’s still being built shows a placeholder, and opens once it’s ready', async ({
  page,
  consoleErrors,
}) => {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-unfinished-'));
  const book = new UnfinishedBook(folder);
  const options = { folder, port: 0, host: 'localhost', base: '/', isolation: true, strictPort: true };
  const server = await serve({ ...options, middleware: book });
  try {
    await page.goto(server.url, { waitUntil: 'load' });
    const heading = page.getByRole('heading', { level: 1 });
    await expect(heading).toHaveText('This page is still being built');
    book.handleBuildMessage({ type: 'rendering' });
    writeFileSync(join(folder, 'index.html'), '<!doctype html><h1>One Pod</h1>');
    book.handleBuildMessage({ type: 'ready', file: 'index.html' });
    await expect(heading).toHaveText('One Pod');
    consoleErrors.length = 0; // The browser logs the first response's 503 as an error.
  } finally {
    await server.close();
    rmSync(folder, { recursive: true });
  }
});
