/** Checks that each kind of page recovers after each file that it loads later has failed, without an uncaught error. */
import { setTimeout as sleep } from 'node:timers/promises';
import { soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { type Page, test as plainTest } from '@playwright/test';
import { Reader } from './browsers/reader.ts';
import { useBrowser } from './browsers/use-browser.ts';
import { cell, clickTool, editorOf, openEditor, outputOf } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { openWarmUp } from './close-up-controls.ts';
import { expect, firstVisit, missingPartsOf, test } from './fixtures.ts';
import { FlakySite, serveBook } from './flaky-site.ts';
import { fileOf, kubectl, logOf } from './terminal.ts';

test.use({ ...firstVisit, editor: 'device' });

const STEP = '3-handoff/score/';

const press = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name }).filter({ visible: true }).first().click();
const appears = (page: Page, selector: string): Promise<void> =>
  expect(page.locator(selector).first()).toBeVisible();
const editCard = (page: Page): Promise<void> => openEditor(page.locator('one-pod-cell:visible').first());

async function download(page: Page, button: string): Promise<void> {
  await Promise.all([page.waitForEvent('download'), press(page, button)]);
}

interface Visit {
  readonly path: string;
  /** Some of the parts that the banner has to name. */
  readonly parts: readonly string[];
  /** Uses the page, and expects it to work. */
  read(page: Page): Promise<void>;
}

const visits: readonly Visit[] = [
  {
    path: STEP,
    parts: ['the picture', 'the output', 'the editor', 'the terminal', 'the map', 'the search'],
    async read(page) {
      const card = cell(page, 'steps/score.ts');
      await openWarmUp(page);
      await press(page, 'Make this change');
      await expect(page.locator('.close-up-caption').first()).toContainText('node-2 beats');
      await expect(outputOf(card)).toBeAttached();
      await openEditor(card);
      await clickTool(card, 'Changes');
      await appears(page, '.monaco-diff-editor');
      await expect(await kubectl(page, 'get nodes')).toContainText('node-1');
      await kubectl(page, 'vi notes.yaml');
      await expect(fileOf(page)).toBeFocused();
      await press(page, 'Picture menu');
      await download(page, 'Save as image');
      await press(page, 'Full map');
      await appears(page, '.player-place svg');
      await page.locator('a.search').click();
      await page.getByRole('searchbox').fill('Score');
      await expect(page.getByRole('dialog').getByRole('link').first()).toContainText('Step 14');
    },
  },
  {
    path: '3-handoff/',
    parts: ['the editor', 'the cluster’s code'],
    async read(page) {
      await page.getByRole('slider', { name: 'Web Pods that arrive first' }).first().press('End');
      await expect(page.locator('.close-up-caption').first()).toContainText('After 10 web Pods');
      await editCard(page);
      await page.locator('one-pod-cell button[aria-haspopup="dialog"]').first().click();
      await appears(page, 'dialog:modal');
    },
  },
  {
    path: '',
    parts: ['the cluster', 'the poster'],
    async read(page) {
      await press(page, 'Follow it');
      await expect(page.locator('one-pod-story')).toHaveAttribute('data-at', 'send');
      await press(page, 'Stop the API server');
      await expect(page.locator('#scene-send')).toContainText('was refused');
      await download(page, 'Save the poster');
    },
  },
  {
    path: 'first-day/pending/',
    parts: ['the puzzle’s verdicts', 'the editor'],
    async read(page) {
      await editCard(page);
      await expect(page.locator('.verdict')).toContainText('intranet is stuck');
      await appears(page, '.player-place svg');
    },
  },
  {
    path: '0-prologue/',
    parts: ['this page’s cluster', 'the terminal'],
    async read(page) {
      await expect(await kubectl(page, 'get nodes')).toContainText('node-1');
      await appears(page, '#run-map .player');
    },
  },
  {
    path: 'workbench/score/',
    parts: ['the results', 'the editor', 'the starter'],
    async read(page) {
      await appears(page, '#picture[data-ready]');
      const card = page.locator('one-pod-cell').first();
      await page.locator('.starter-buttons button').last().click();
      await expect(card.getByRole('button', { name: /^(?:Reset|Undo)/ }).first()).toBeVisible();
      await editCard(page);
    },
  },
  {
    path: 'playground/',
    parts: ['the editor', 'the map', 'the terminal', 'the experiment'],
    async read(page) {
      await page.locator('button[data-experiment="scale"]').click();
      await expect(page.locator('#terminal')).toContainText('scaled');
      await appears(page, '.player-place svg');
    },
  },
  {
    path: '8-small/your-cluster/',
    parts: ['the editor', 'the download'],
    async read(page) {
      await editCard(page);
      await press(page, 'Download');
      await download(page, 'Download control-plane.zip');
    },
  },
  {
    path: '8-small/your-machine/',
    parts: ['the download'],
    read: (page) => download(page, 'Download control-plane.zip'),
  },
  {
    path: 'why/',
    parts: ['the scheduler'],
    async read(page) {
      await press(page, 'Try an example');
      await appears(page, '[data-part="answer"]');
    },
  },
  {
    path: 'mysteries/play/#stuck-pending/1',
    parts: ['the mystery'],
    async read(page) {
      await press(page, 'Start');
      await expect(logOf(page)).toContainText('Pending');
    },
  },
  {
    path: 'rehearsal/',
    parts: ['the code that makes links'],
    async read(page) {
      await press(page, 'Copy link');
      await expect(page.locator('.sharing')).toContainText('The link holds');
    },
  },
  { path: 'your-work/', parts: ['the code that saves a file'], read: (page) => download(page, 'Save') },
  { path: 'search/?q=Score', parts: ['the search'], read: (page) => appears(page, '.book-search li') },
  { path: 'embed/score/v3/', parts: ['the picture'], read: (page) => appears(page, 'figure[data-ready]') },
  {
    path: 'class/#edit/hands-on',
    parts: ['the agendas', 'the editor'],
    read: (page) => appears(page, '.cm-editor'),
  },
  {
    path: 'projector/',
    parts: ['the agendas', 'the picture'],
    async read(page) {
      await appears(page, '.slide');
      while ((await page.locator('.slide-picture').count()) === 0) await page.keyboard.press('ArrowRight');
      await appears(page, '.slide-picture svg');
    },
  },
];

/** Expects that the console only has the lines that the browser and Pagefind log for a failed request. */
function expectOnlyFailedRequests(errors: string[]): void {
  expect(errors.splice(0).filter((error) => !/^Failed to load (?:resource|Pagefind)/.test(error))).toEqual(
    [],
  );
}

for (const { path, parts, read } of visits)
  test(
    `/${path} names each part that it can’t load, and recovers`,
    soakUnless([STEP, ''].includes(path)),
    async ({ page, consoleErrors }) => {
      const flaky = new FlakySite(path);
      const site = await serveBook(flaky);
      try {
        await page.goto(site.url + path, { waitUntil: 'load' });
        await flaky.repairDuring(page, read(page));
        expect([...flaky.named]).toEqual(expect.arrayContaining([...parts]));
        await page.goto('about:blank');
        expectOnlyFailedRequests(consoleErrors);
      } finally {
        await site.close();
      }
    },
  );

test('a page whose first scripts fail says so, and works once the network is back', async ({
  page,
  consoleErrors,
}) => {
  await page.route(/\.js\b/, (route) => route.abort());
  await page.goto(STEP, { waitUntil: 'load' });
  const readMessage = () => page.evaluate(() => getComputedStyle(document.body, '::before').content);
  await expect.poll(readMessage).toContain('Couldn’t load');
  await Promise.all([page.waitForEvent('load'), page.unrouteAll()]);
  await expect(cell(page, 'steps/score.ts').getByRole('button', { name: 'Run', exact: true })).toBeEnabled();
  expect(await readMessage()).toBe('none');
  expectOnlyFailedRequests(consoleErrors);
});

test('a late part doesn’t interrupt a reader who has moved on', async ({ page, context, consoleErrors }) => {
  await chooseEditor(page, 'codemirror');
  await page.route(/_astro\/(?:offline|read-steps)\./, (route) => route.abort());
  await page.goto(STEP);
  const card = cell(page, 'steps/score.ts');
  const heading = page.getByRole('heading', { level: 1 });
  await heading.click();
  await appears(page, 'one-pod-close-up[data-ready]');
  await expect(await kubectl(page, 'get nodes')).toContainText('node-1');

  await test.step('parts that the reader doesn’t miss get no banner, and load later', async () => {
    await expect(missingPartsOf(page)).toHaveCount(0);
    const loaded = ['offline', 'read-steps'].map((name) => page.waitForResponse(`**/_astro/${name}.*`));
    await page.unrouteAll();
    await Promise.all(loaded);
  });

  await test.step('neither the search nor the editor takes the focus', async () => {
    await context.setOffline(true);
    await page.locator('a.search').click();
    await expect(missingPartsOf(page)).toContainText('the search');
    await card.locator('.card .code .line:visible').first().click();
    await expect(missingPartsOf(page)).toContainText('the editor');
    await heading.click();
    await context.setOffline(false);
    await expect(missingPartsOf(page)).toHaveCount(0);
    await expect(card).not.toContainText('Loading the editor');
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await expect(editorOf(card)).toHaveCount(0);
    await openEditor(card);
  });
  expectOnlyFailedRequests(consoleErrors);
});

for (const name of ['Firefox', 'WebKitGTK'] as const)
  plainTest.describe(name, soakUnless(name === 'WebKitGTK'), () => {
    const browser = useBrowser(name);

    plainTest('a step gets its picture and Monaco after each of their files has failed', async () => {
      const flaky = new FlakySite(STEP);
      const site = await serveBook(flaky);
      try {
        const page = await browser().newPage();
        const reader = new Reader(page);
        await page.goto(site.url + STEP);
        await page.evaluate(() => {
          const note = (error: unknown): string => (document.body.dataset['uncaught'] = String(error));
          addEventListener('error', ({ message }) => note(message));
          addEventListener('unhandledrejection', ({ reason }) => note(reason));
        }, undefined);
        await reader.click('const favorite');
        const read = async (): Promise<void> => {
          await reader.expectText('.monaco-editor:focus-within .view-line', 'favorite');
          await reader.expectText('one-pod-close-up[data-ready]');
        };
        await flaky.repairDuring(page, read());
        expect([...flaky.named]).toEqual(expect.arrayContaining(['the editor', 'the picture']));
        expect(await page.evaluate(() => document.body.dataset['uncaught'] ?? '', undefined)).toBe('');
      } finally {
        await site.close();
      }
    });

    plainTest('leaving a page during a download shows no banner', soakUnless(false), async () => {
      let isRequested = false;
      const site = await serveBook({
        async answer(_request, _response, path) {
          // The next page is slow, and the picture's code never arrives.
          if (path === 'about/') await sleep(3_000);
          if (!path.startsWith('_astro/connect-close-up.')) return false;
          isRequested = true;
          return true;
        },
      });
      try {
        const page = await browser().newPage();
        await page.goto(site.url + STEP);
        await expect.poll(() => isRequested).toBe(true);
        await page.evaluate(() => {
          addEventListener(
            'pagehide',
            () => (sessionStorage['banners'] = document.querySelectorAll('.page-banner').length),
          );
          setTimeout(() => location.assign('../../about/'));
        }, undefined);
        const countBanners = () =>
          page.evaluate(() => sessionStorage['banners'], undefined).catch(() => null);
        await expect.poll(countBanners).toBe('0');
      } finally {
        await site.close();
      }
    });
  });
