/** Tests how the book's offline copy handles altered pages, changed headers and new versions. */
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Page } from '@playwright/test';
import { type BookFiles, filesIn } from '../../src/cli/site/book-files.ts';
import {
  type Middleware,
  type RunningServer,
  type SiteServerOptions,
  serve,
} from '../../src/cli/site/site-server.ts';
import { writeWorker } from '../../src/generator/integrations/offline.ts';
import { asClassEdition } from '../../src/workshop/server/class-edition.ts';
import { writeReleasedWorker } from '../browser/widgets/offline/write-released-worker.ts';
import { cell, codeOf, pageOf, pasteProgram } from './cell-card.ts';
import { asPublicHost, expect, test } from './fixtures.ts';
import { closeAfterPage } from './runtime-menu.ts';

const dist = resolve(import.meta.dirname, '../../dist');

test.use({ serviceWorkers: 'allow' });

/** A temporary folder with the files that the service worker saves. All others are served from `dist`. */
let folder: string;
let server: RunningServer;
test.beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'offline-'));
  server = await start();
});
test.afterEach(async ({ page }) => {
  // The page may still be loading files that aren't saved.
  await closeAfterPage(page, server);
  rmSync(folder, { recursive: true, force: true });
});

const book: BookFiles = {
  stat: async (path) => (await filesIn(folder).stat(path)) ?? filesIn(dist).stat(path),
  read: (path) => filesIn(existsSync(join(folder, path)) ? folder : dist).read(path),
};

const start = (options: Partial<SiteServerOptions> = {}): Promise<RunningServer> =>
  serve({
    folder: book,
    port: 0,
    host: 'localhost',
    base: '/book/',
    isolation: false,
    strictPort: true,
    ...options,
  });

/** Writes a service worker for only these files and folders, so that the book is saved in a moment. */
async function saveOnly(...parts: readonly string[]): Promise<void> {
  for (const part of parts) cpSync(join(dist, part), join(folder, part), { recursive: true });
  await writeWorker(folder);
}

const footer = (page: Page) => page.locator('[data-offline]');

const post = pageOf('steps/post.ts');

/** Opens a page, scrolls to trigger saving, and waits until the footer says that the book is saved. */
async function saveBook(
  page: Page,
  path = post,
  expectedStatus = /^Saved for offline, \d\.\d MB$/,
): Promise<void> {
  await page.goto(`${server.url}${path}`);
  await page.mouse.wheel(0, 100);
  await expect(footer(page)).toHaveText(expectedStatus, { timeout: 150_000 });
}

test('if a host injects scripts and replaces one page, all other pages are still saved', async ({
  page,
  consoleErrors,
}) => {
  await saveOnly(...['', 'about/', 'offline/', '2-gate/'].map((path) => `${path}index.html`));
  const requestedPages: string[] = [];
  const answer: Middleware['answer'] = async ({ method }, response, path) => {
    if (path !== '' && !path.endsWith('/')) return false;
    if (method === 'GET') requestedPages.push(path);
    const html = readFileSync(join(folder, path, 'index.html'), 'utf8');
    response.setHeader('content-type', 'text/html');
    response.end(
      path === '2-gate/' ? '<p>Accept cookies' : html.replace('</body>', '<script>track()</script></body>'),
    );
    return true;
  };
  await server.close();
  server = await start({ middleware: { answer } });
  await saveBook(page, 'about/', /^Saved for offline, except 1 file$/);

  requestedPages.length = 0;
  await footer(page).click();
  const about = page.locator('one-pod-offline');
  await expect(about).toContainText('This site’s server changes or blocks the files below');
  await expect(about.getByRole('listitem')).toHaveText(['2-gate/']);
  expect(requestedPages, 'this page came from the offline copy').toEqual([]);
  expect(consoleErrors.splice(0).filter((error) => !/inline script/.test(error))).toEqual([]);
});

test('a save and an update that the browser interrupts go on without a reload', async ({ page, context }) => {
  const pages = ['about/index.html', 'glossary/index.html', 'lab/index.html'];
  await saveOnly(...pages);
  let stall: (() => void) | undefined;
  const answer: Middleware['answer'] = async (_request, _response, path) => {
    if (path !== 'lab/' || !stall) return false;
    stall();
    return true;
  };
  await server.close();
  server = await start({ middleware: { answer } });
  const devTools = await context.newCDPSession(page);
  await devTools.send('ServiceWorker.enable');
  await page.clock.install();

  /** Leaves one request unanswered, and ends the worker, as Chromium does after five minutes. */
  async function interrupt(save: () => Promise<unknown>): Promise<void> {
    await Promise.all([new Promise<void>((resolve) => (stall = resolve)), save()]);
    await expect(footer(page)).toHaveText('Saving for offline: 66%');
    stall = undefined;
    await devTools.send('ServiceWorker.stopAllWorkers');
    await page.clock.fastForward('01:00');
  }

  await interrupt(() => saveBook(page, 'about/', /^Saving/));
  await expect(footer(page)).toHaveText(/^Saved for offline, \d/);

  for (const file of pages) appendFileSync(join(folder, file), '<!-- Second edition -->');
  await writeWorker(folder);
  await interrupt(() => page.evaluate(async () => void (await navigator.serviceWorker.ready).update()));
  await expect(footer(page)).toHaveText('A new version of the book is ready');
});

test('a saved page’s cross-origin isolation follows the server’s current headers', async ({ page }) => {
  await saveOnly('about');
  await saveBook(page, 'about/');
  for (const isolation of [true, false]) {
    await server.close();
    server = await start({ port: server.port, isolation });
    await expect(async () => {
      await page.reload();
      expect(await page.evaluate(() => crossOriginIsolated)).toBe(isolation);
    }).toPass();
  }
});

test('updating the first release’s offline copy waits for the reader, and keeps their latest edit', async ({
  page,
}) => {
  await saveOnly(post, 'offline', '2-gate/index.html');
  writeReleasedWorker(folder);
  await saveBook(page);
  const file = join(folder, post, 'index.html');
  writeFileSync(file, readFileSync(file, 'utf8').replace('</h1>', ', second edition</h1>'));
  await writeWorker(folder);

  await page.reload();
  await page.mouse.wheel(0, 100);
  await expect(footer(page)).toHaveText('A new version of the book is ready');
  await expect(page.getByRole('button', { name: 'Update', exact: true })).toBeInViewport();
  await expect(page.getByRole('heading', { level: 1 })).not.toContainText('second edition');
  const other = await page.context().newPage();
  await other.goto(`${server.url}2-gate/`);

  const typed = "console.log('not finished yet');\n";
  await pasteProgram(cell(page, 'steps/post.ts'), typed);
  await footer(page).click();
  const open = page.getByRole('button', { name: 'Open the new version' });
  await open.click();
  await expect(page.locator('[aria-live]').getByText('Close the book’s other tab first')).toBeVisible();
  await other.close();
  await Promise.all([page.waitForEvent('load'), open.click()]);
  await page.goto(`${server.url}${post}`);
  await expect(page.getByRole('heading', { level: 1 })).toContainText(', second edition');
  await expect.poll(() => codeOf(cell(page, 'steps/post.ts'))).toContain(typed);
});

test('on a public host, the isolation worker saves the book when asked, updates it, and outlives its removal', async ({
  page,
}) => {
  await saveOnly('offline', 'about');
  const site = asPublicHost(server.url);
  await page.goto(`${site}lab/`);
  await page.getByRole('button', { name: 'Add the headers with a service worker' }).click();
  await expect(page.getByRole('button', { name: 'Start the Lab' })).toBeVisible();
  await page.goto(`${site}offline/`);
  const panel = page.locator('one-pod-offline');
  const save = panel.getByRole('button', { name: /^Save the book \(\d\.\d MB\)$/ });
  await save.click();
  await expect(footer(page)).toHaveText(/^Saved for offline/);

  const file = join(folder, 'offline/index.html');
  writeFileSync(file, readFileSync(file, 'utf8').replace('</h1>', ', second edition</h1>'));
  await writeWorker(folder);
  await page.reload();
  await expect(page.getByRole('heading', { level: 1 })).not.toContainText('second edition');
  await panel.getByRole('button', { name: 'Open the new version' }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('second edition');

  await panel.getByRole('button', { name: 'Remove the saved book' }).click();
  await expect(save).toBeVisible();
  await page.reload();
  await expect(save).toBeVisible();
  expect(await page.evaluate(async () => [crossOriginIsolated, await caches.keys()])).toEqual([true, []]);
});

test('the book from a class server automatically replaces the first release’s offline copy', async ({
  page,
}) => {
  await saveOnly('workshop');
  writeReleasedWorker(folder);
  await saveBook(page, 'workshop/');
  const file = join(folder, 'workshop/class/index.html');
  writeFileSync(file, readFileSync(file, 'utf8').replace('</h1>', ', second edition</h1>'));
  await writeWorker(folder);
  await server.close();
  server = await start({ port: server.port, folder: asClassEdition(book) });

  await page.goto(`${server.url}workshop/class/#ranking`);
  await expect(page.getByRole('heading', { level: 1 })).toContainText('second edition');
  await expect(page).toHaveURL(/#ranking$/);
});
