/** The book without a network: saved after a first visit, opened with the server gone, renewed only when readers want it. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Page } from '@playwright/test';
import { writeWorker } from '../../src/build/integrations/offline.ts';
import { filesIn } from '../../src/cli/workshop/book-files.ts';
import { asClassEdition } from '../../src/cli/workshop/class/class-edition.ts';
import {
  type Beside,
  type RunningServer,
  type ServeOptions,
  serve,
} from '../../src/cli/workshop/site-server.ts';
import { writeReleasedWorker } from '../browser/widgets/offline/write-released-worker.ts';
import { cell, codeOf, openEditor, outputOf, pageOf, run, statusOf, write } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { asReader, expect, test } from './fixtures.ts';

const dist = resolve(import.meta.dirname, '../../dist');
/** Large parts that no test here asks the server for. */
const notCopied = ['source', 'from-file', 'embed'].map((part) => join(dist, part));
const BYTES_MAX = 10_500_000;

test.use({ ...asReader, serviceWorkers: 'allow' });
test.describe.configure({ mode: 'default' });

let folder: string;
let server: RunningServer;
test.beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'offline-'));
  cpSync(dist, folder, { recursive: true, filter: (path) => !notCopied.includes(path) });
  server = await start();
});
test.afterEach(async () => {
  await server.close();
  rmSync(folder, { recursive: true, force: true });
});

const start = (options: Partial<ServeOptions> = {}): Promise<RunningServer> =>
  serve({
    folder,
    port: 0,
    host: 'localhost',
    base: '/book/',
    isolation: false,
    strictPort: true,
    ...options,
  });

/** Leaves out what a test doesn't need, so that the book is saved in a moment. */
async function leaveOut(...parts: readonly string[]): Promise<void> {
  for (const part of parts) rmSync(join(folder, part), { recursive: true });
  await writeWorker(folder);
}
const leaveOnlyPages = (): Promise<void> => leaveOut('built-ins', 'editor', 'pagefind', 'runtime');

const footer = (page: Page) => page.locator('[data-offline]');

const post = pageOf('steps/post.ts');

/** Opens a page, touches it, and waits until the book is saved. */
async function saveBook(page: Page, path = post, words = /^Saved for offline, \d\.\d MB$/): Promise<void> {
  await page.goto(`${server.url}${path}`);
  await page.mouse.wheel(0, 100);
  await expect(footer(page)).toHaveText(words, { timeout: 150_000 });
}

test('what is loaded to read offline is at most 10.5 MB, compressed', async () => {
  const { bytes } = await writeWorker(folder);
  expect(bytes).toBeLessThanOrEqual(BYTES_MAX);
});

test('after a first visit the book opens with the server gone, its cells run and change, and it can be taken away', async ({
  page,
  consoleErrors,
}) => {
  test.slow();
  await saveBook(page);
  await server.close();
  await page.goto(`${server.url}${pageOf('steps/score.ts').replace(/\/$/, '')}`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Why node-1?');
  const card = cell(page, 'steps/score.ts');
  await run(card);
  await expect(statusOf(card)).toHaveText('Ran');
  await expect(outputOf(card)).toContainText('has the highest total');
  await openEditor(card);
  expect(consoleErrors).toEqual([]);

  await page.goto(server.url);
  await page.getByRole('button', { name: 'Try another command' }).click();
  await page.getByRole('button', { name: 'A Deployment of 3' }).click();
  await expect(page.locator('#scene-store')).toContainText('deployment.apps/nginx created');
  await page.getByRole('textbox', { name: 'A kubectl run or create command' }).fill('run shop --image nginx');
  await page.keyboard.press('Enter');
  await expect(page.locator('#scene-store')).toContainText('pod/shop created');

  await page.goto(`${server.url}source/cluster/cluster.ts/`);
  await expect(page.getByText('this page isn’t saved')).toBeVisible();

  await page.goto(`${server.url}offline/`);
  // The page's footer may just be asking for it to be saved.
  await page.getByRole('button', { name: 'Remove the saved book' }).evaluate(async (button: HTMLElement) => {
    navigator.serviceWorker.controller?.postMessage('save');
    button.click();
    await new Promise((resolve) => setTimeout(resolve, 1_000));
  });
  await expect(page.getByText('Not saved for offline.')).toBeVisible();
  expect(await page.evaluate(() => caches.keys())).toEqual([]);
  consoleErrors.length = 0;
});

test('a host that adds a script to pages, and replaces one, costs nothing but that page', async ({
  page,
  consoleErrors,
}) => {
  await leaveOnlyPages();
  const asked: string[] = [];
  const answer: Beside['answer'] = async ({ method }, response, path) => {
    if (method === 'GET' && path !== 'service-worker.js') asked.push(path);
    if (path !== '' && !path.endsWith('/')) return false;
    const html = readFileSync(join(folder, path, 'index.html'), 'utf8');
    response.setHeader('content-type', 'text/html');
    response.end(
      path === '2-gate/' ? '<p>Accept cookies' : html.replace('</body>', '<script>track()</script></body>'),
    );
    return true;
  };
  await server.close();
  server = await start({ beside: { pageHeaders: {}, answer } });
  await saveBook(page, 'glossary/', /^Saved for offline, except 1 file$/);

  asked.length = 0;
  await footer(page).click();
  const about = page.locator('one-pod-offline');
  await expect(about).toContainText('This site’s server changes or blocks the files below');
  await expect(about.getByRole('listitem')).toHaveText(['2-gate/']);
  expect(asked).toEqual([]);

  await server.close();
  await page.goto(`${server.url}3-handoff/score/`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Why node-1?');
  expect(consoleErrors.filter((error) => !/inline script/.test(error))).toEqual([]);
  consoleErrors.length = 0;
});

test('a saved page is cross-origin isolated if the server sends the headers today', async ({ page }) => {
  await leaveOnlyPages();
  await saveBook(page, 'glossary/');
  for (const isolation of [true, false]) {
    await server.close();
    server = await start({ port: server.port, isolation });
    await expect(async () => {
      await page.reload();
      expect(await page.evaluate(() => crossOriginIsolated)).toBe(isolation);
    }).toPass();
  }
});

test('an update of the first release waits until the reader opens it, and leaves what they have just typed', async ({
  page,
}) => {
  test.slow();
  await leaveOut('built-ins', 'pagefind');
  await chooseEditor(page, 'codemirror');
  writeReleasedWorker(folder);
  await saveBook(page);
  const file = join(folder, post, 'index.html');
  writeFileSync(file, readFileSync(file, 'utf8').replace('</h1>', ', second edition</h1>'));
  await writeWorker(folder);

  await page.reload();
  await page.mouse.wheel(0, 100);
  await expect(footer(page)).toHaveText('A new version of the book is ready', { timeout: 60_000 });
  await expect(page.getByRole('button', { name: 'Update', exact: true })).toBeInViewport();
  await expect(page.getByRole('heading', { level: 1 })).not.toContainText('second edition');
  const other = await page.context().newPage();
  await other.goto(`${server.url}2-gate/`);

  const typed = "console.log('not finished yet');\n";
  await write(cell(page, 'steps/post.ts'), typed);
  await footer(page).click();
  const open = page.getByRole('button', { name: 'Open the new version' });
  await open.click();
  await expect(page.getByRole('status').getByText('Close the book’s other tab first')).toBeVisible();
  await other.close();
  await Promise.all([page.waitForEvent('load'), open.click()]);
  await page.goto(`${server.url}${post}`);
  await expect(page.getByRole('heading', { level: 1 })).toContainText(', second edition');
  await expect.poll(() => codeOf(cell(page, 'steps/post.ts'))).toContain(typed);
});

test('a class’s edition replaces the first release’s copy by itself', async ({ page }) => {
  await leaveOnlyPages();
  writeReleasedWorker(folder);
  await saveBook(page, 'workshop/');
  const file = join(folder, 'workshop/class/index.html');
  writeFileSync(file, readFileSync(file, 'utf8').replace('</h1>', ', second edition</h1>'));
  await writeWorker(folder);
  await server.close();
  server = await start({ port: server.port, folder: asClassEdition(filesIn(folder)) });

  await page.goto(`${server.url}workshop/class/#ranking`);
  await expect(page.getByRole('heading', { level: 1 })).toContainText('second edition', { timeout: 60_000 });
  await expect(page).toHaveURL(/#ranking$/);
});
