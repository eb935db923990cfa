/** On a public host, the whole book is only saved when the reader asks. It then works without its server. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { type Middleware, serve } from '../../src/cli/site/site-server.ts';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { cell, openEditor, openTools, outputOf, pageOf, run, statusOf } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { openWarmUp } from './close-up-controls.ts';
import { createCopyTests } from './copy-journey.ts';
import { asPublicHost, collectErrors, expect, readThrough, waitForPrefetches } from './fixtures.ts';
import { openPage, test } from './own-pages.ts';

const BYTES_MAX = 11_000_000;

// Saving takes over a thousand requests, so the tests share one saved book.
test.describe.configure({ mode: 'default' });

let site: string;
/** The requests that reached the server before the reader asked to save the book, including any worker's. */
let requestsBeforeSaving: string[];
let page: Page;
test.beforeAll(async ({ browser }) => {
  const address = { port: 0, host: 'localhost', base: '/team/book/', strictPort: true };
  const requests: string[] = [];
  const answer: Middleware['answer'] = async (_request, _response, path) => {
    requests.push(path);
    return false;
  };
  const server = await serve({ ...address, folder: 'dist', isolation: false, middleware: { answer } });
  site = asPublicHost(server.url);
  page = await openPage(browser, { serviceWorkers: 'allow', editor: 'device' });
  await page.goto(`${site}3-handoff/`);
  await page.mouse.wheel(0, 100);
  await readThrough(page);
  const card = cell(page, CHAPTERS_KEY);
  await openEditor(card);
  await page.keyboard.press('End');
  await page.keyboard.type(' ');
  await run(card);
  await waitForPrefetches(page);
  await expect(page.locator('[data-offline]')).toHaveText('Not saved for offline');
  requestsBeforeSaving = [...requests];

  await page.locator('.contents-menu summary').click();
  await page.getByRole('button', { name: /^Save the book for offline \(\d+\.\d MB\)$/ }).click();
  await expect(page.locator('[data-offline]')).toHaveText(/^Saved for offline, \d+\.\d MB$/, {
    timeout: 150_000,
  });
  await server.close();
});
test.afterAll(() => page.context().close());

test('the offline copy is at most 11 MB, compressed', () => {
  const [, bytes] = /^const bytes = (\d+);$/m.exec(readFileSync('dist/service-worker.js', 'utf8')) ?? [];
  expect(Number(bytes)).toBeLessThanOrEqual(BYTES_MAX);
});

test('reading a chapter and editing its cell takes at most 150 requests', () => {
  expect(requestsBeforeSaving).toContain('3-handoff/');
  expect(requestsBeforeSaving.length, requestsBeforeSaving.join('\n')).toBeLessThanOrEqual(150);
});

test('offline, a step opens without its trailing slash, and can be run and edited', async () => {
  const errors = collectErrors(page);
  await page.goto(`${site}${pageOf('steps/score.ts').replace(/\/$/, '')}`);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Why does your favorite node lose?');
  const card = cell(page, 'steps/score.ts');
  await openWarmUp(page);
  await card.getByRole('button', { name: 'Make this change' }).click();
  await expect(outputOf(card)).toContainText('node-2 has the highest total');
  await openEditor(card);
  await test.step('its rule can be ticked on another step', async () => {
    await page.goto(site + pageOf('steps/mutating-admission.ts'));
    await openTools(cell(page, 'steps/mutating-admission.ts'));
    await page.getByRole('checkbox', { name: 'score (step 14)' }).check();
    await expect(outputOf(cell(page, 'steps/mutating-admission.ts'))).toContainText('node-2 runs');
  });
  await test.step('a puzzle applies the book’s earlier repairs', async () => {
    await page.goto(`${site}first-day/pending/`);
    await page.getByRole('button', { name: 'Apply the book’s earlier repairs' }).click();
    await expect(page.locator('.verdict')).toHaveText('Not solved yet: Pending');
  });
  await test.step('a built-in plugin runs', async () => {
    await page.goto(`${site}source/scheduler/plugins/node-resources-fit.ts/`);
    await run(page.locator('one-pod-cell'));
    await expect(statusOf(page.locator('one-pod-cell'))).toHaveText('Ran');
  });
  expect(errors).toEqual([]);
});

test('offline, the title page’s story updates for a different kubectl command', async () => {
  await page.goto(site);
  await page.getByRole('button', { name: 'Try another command' }).click();
  await page.getByRole('button', { name: 'A Deployment of 3' }).click();
  await expect(page.locator('#scene-store')).toContainText('deployment.apps/nginx created');
  await page.getByRole('textbox', { name: 'A kubectl run or create command' }).fill('run shop --image nginx');
  await page.keyboard.press('Enter');
  await expect(page.locator('#scene-store')).toContainText('pod/shop created');
});

test.describe(() => {
  test.beforeAll(() => chooseEditor(page, 'codemirror'));
  // The soak's checks get the engine from on-demand.js, as a step does. The rehearsal has a file of its own.
  const checks = createCopyTests(
    () => ({ page, root: site }),
    ['the course', 'a mystery', 'the rehearsal', 'the search'],
  );
  for (const check of checks) test(...check);
});

test('offline, a page that isn’t saved shows a notice', async () => {
  await page.goto(`${site}source/cluster/#cluster.ts`);
  await expect(page.getByText('this page isn’t saved')).toBeVisible();
});

test('the reader can remove the offline copy', async () => {
  await page.goto(`${site}offline/`);
  // Send 'save' just before the click, as the page's footer might. The removal must win that race.
  await page.getByRole('button', { name: 'Remove the saved book' }).evaluate(async (button: HTMLElement) => {
    navigator.serviceWorker.controller?.postMessage('save');
    button.click();
    await new Promise((resolve) => setTimeout(resolve, 1_000));
  });
  await expect(page.getByText('Not saved for offline.')).toBeVisible();
  expect(await page.evaluate(() => caches.keys())).toEqual([]);
});
