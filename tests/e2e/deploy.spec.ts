/**
 * Tests pages of one release after the next is published. Each either works with its own files or offers a reload,
 * and the reader's work is kept.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { cell, codeOf, outputOf, pasteProgram, rewrite, run } from './cell-card.ts';
import { setControl } from './close-up-controls.ts';
import { expect, firstVisit, missingPartsOf, test, waitForPrefetches, whenReady } from './fixtures.ts';
import { closeAfterPage } from './runtime-menu.ts';
import {
  EMBED,
  SECOND_EDITION,
  STEP,
  type StaticHost,
  startStaticHost,
  writeReleases,
} from './two-releases.ts';

test.use(firstVisit);
// Run all tests in one worker, so that the releases are only written once.
test.describe.configure({ mode: 'default' });

let folder: string;
let host: StaticHost;
test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'releases-'));
  await writeReleases(folder);
});
test.afterAll(() => rmSync(folder, { recursive: true, force: true }));
test.beforeEach(async () => {
  host = await startStaticHost(folder);
});
test.afterEach(async ({ page, consoleErrors }) => {
  await closeAfterPage(page, host);
  // Files that are gone may fail to load, but no page may get a script that its policy blocks.
  const errors = consoleErrors.splice(0);
  expect(errors.filter((error) => !/404|Failed to (?:fetch|load)/.test(error))).toEqual([]);
});

const WORK = "console.log('my work', 6 * 7);\n";

const card = (page: Page) => cell(page, 'steps/score.ts');
const heading = (page: Page) => page.getByRole('heading', { level: 1 });
const offer = (page: Page) => page.getByRole('alert').filter({ hasText: 'The book was updated' });

/** Opens the step and saves an edit, without loading an editor or running the program. */
async function writeWork(page: Page): Promise<void> {
  await page.goto(host.url + STEP);
  await rewrite(card(page), () => WORK);
  await page.waitForFunction(
    () =>
      localStorage.getItem('one-pod.kept')?.includes('steps/score.ts') &&
      !Object.keys(localStorage).some((name) => name.includes('unsaved')),
  );
}

async function expectWorkToRun(page: Page): Promise<void> {
  await expect.poll(() => codeOf(card(page))).toContain(WORK);
  await run(card(page));
  await expect(outputOf(card(page))).toContainText('my work 42');
}

async function acceptReload(page: Page): Promise<void> {
  await expect(offer(page)).toBeInViewport();
  await Promise.all([page.waitForEvent('load'), offer(page).getByRole('button', { name: 'Reload' }).click()]);
  await whenReady(page);
}

async function expectWorkAfterReload(page: Page): Promise<void> {
  await acceptReload(page);
  await expect(heading(page)).toContainText(SECOND_EDITION);
  await expectWorkToRun(page);
  await expect(offer(page)).toHaveCount(0);
}

async function expectEmbedToRun(page: Page): Promise<void> {
  const closeUp = page.locator('figure[data-ready]');
  await setControl(closeUp, 'favorite', 'node-3', 'keyboard');
  await expect(closeUp.locator('[data-node="node-3"]')).toContainText('396');
}

/** Leaves the step, deploys, and opens the step from the HTTP cache. */
async function reopenFromCache(page: Page, options?: { keepsOldFiles: boolean }): Promise<void> {
  await page.goto('about:blank');
  host.deploy(options);
  await page.goto(host.url + STEP, { waitUntil: 'load' });
  await expect(heading(page)).not.toContainText(SECOND_EDITION);
}

test('an open step keeps running programs, and offers a reload once it needs a script that’s gone', async ({
  page,
}) => {
  await page.goto(host.url + STEP);
  await pasteProgram(card(page), WORK);
  await expectWorkToRun(page);
  await waitForPrefetches(page);
  host.deploy();
  await expectWorkToRun(page);
  await expect(offer(page)).toHaveCount(0);

  await page.getByRole('button', { name: 'Picture menu' }).click();
  await page.getByRole('button', { name: 'Embed' }).click();
  await expect(missingPartsOf(page)).toContainText('the code to embed');

  await test.step('the offer is withheld while an edit is unsaved', async () => {
    await page.evaluate(() => document.documentElement.toggleAttribute('data-unsaved'));
    await expect(offer(page)).toBeVisible();
    await expect(page.getByText(/\breload\b/i).filter({ visible: true })).toHaveCount(0);
    await page.evaluate(() => document.documentElement.toggleAttribute('data-unsaved'));
  });
  await expectWorkAfterReload(page);
});

test('an open embed offers a reload, and then runs', async ({ page }) => {
  await page.goto(host.url + EMBED);
  host.deploy();
  await page.locator('figure[data-ready]').hover();
  await acceptReload(page);
  await expectEmbedToRun(page);
});

test('a step from the HTTP cache offers a reload if its runtime is gone', async ({ page }) => {
  host.cacheable = /\.html$|^_astro\//;
  await writeWork(page);
  // A run caches the scripts that start it, so that only the runtime will be missing.
  await expectWorkToRun(page);
  await reopenFromCache(page);
  await card(page).getByRole('button', { name: 'Run', exact: true }).click();
  await expectWorkAfterReload(page);
});

test('a step from the HTTP cache offers a reload if all of its scripts and styles are gone', async ({
  page,
}) => {
  host.cacheable = /\.html$/;
  await writeWork(page);
  await reopenFromCache(page);
  await acceptReload(page);
  await expect(heading(page)).toContainText(SECOND_EDITION);
  await expect.poll(() => codeOf(card(page))).toContain(WORK);
  await expect(offer(page)).toHaveCount(0);
});

test('if the host keeps old files, a cached step runs, and offers a reload once it loads newer data', async ({
  page,
}) => {
  // GitHub Pages lets browsers cache every file, including JSON.
  host.cacheable = /./;
  const term = page.locator('main a[href*="glossary/#"]:visible').first();
  const loadJson = async (file: string, act: () => Promise<unknown>): Promise<void> => {
    const [response] = await Promise.all([page.waitForResponse(host.url + file), act()]);
    await response.finished();
  };
  await loadJson('class/catalog.json', () => page.goto(`${host.url}class/`));
  await writeWork(page);
  await loadJson('glossary.json', () => term.hover());
  await page.mouse.move(0, 0);
  await reopenFromCache(page, { keepsOldFiles: true });
  await expectWorkToRun(page);
  await expect(offer(page)).toHaveCount(0);
  await term.hover();
  await acceptReload(page);

  await test.step('the new scripts don’t get the old release’s JSON from the cache', async () => {
    await term.hover();
    await expect(page.getByText(`${SECOND_EDITION}: `)).toBeVisible();
    await page.goto(`${host.url}class/`);
    await loadJson('class/catalog.json', () => page.reload());
    expect(host.requested).toContain('class/catalog.json');
  });
});

test('an open search finds a word in the new index, and reports a chunk that’s missing', async ({ page }) => {
  await page.goto(`${host.url}search/?q=zyzzyva`);
  const [field, status] = [page.getByRole('searchbox'), page.locator('.book-search .label')];
  await expect(status).toHaveText('The book doesn’t mention “zyzzyva”.');

  host.missing = /\.pf_index$/;
  await field.fill('kubelet');
  await expect(missingPartsOf(page)).toContainText('the search');
  host.missing = undefined;
  await expect(status).toHaveText(/^\d+ results$/);
  await expect(missingPartsOf(page)).toHaveCount(0);

  host.deploy();
  await field.fill('kube-proxy');
  await expect(page.getByRole('main').getByRole('listitem').first()).toContainText(SECOND_EDITION);
});

test.describe('a saved offline copy', () => {
  test.use({ serviceWorkers: 'allow' });

  const expectSaved = (page: Page): Promise<void> =>
    expect(page.locator('[data-offline]')).toHaveText(/^Saved for offline/, { timeout: 150_000 });

  test('runs its own pages, and the new release’s pages that it doesn’t have', async ({ page }) => {
    await writeWork(page);
    // Saving starts at the first interaction.
    await heading(page).click();
    await expectSaved(page);
    host.deploy();

    await page.goto(host.url + EMBED);
    await expectEmbedToRun(page);
    await page.goto(host.url + STEP);
    await expect(heading(page)).not.toContainText(SECOND_EDITION);
    await expectWorkToRun(page);
    await expect(offer(page)).toHaveCount(0);

    await test.step('Update switches to the new release', async () => {
      const update = page.getByRole('button', { name: 'Update', exact: true });
      await update.click({ timeout: 150_000 });
      await expect(heading(page)).toContainText(SECOND_EDITION);
      await expectWorkToRun(page);
    });
  });

  test('offers a reload if it lacks a file that’s gone', async ({ page }) => {
    host.missing = /first-run\.json$/;
    await page.goto(host.url + STEP);
    await pasteProgram(card(page), WORK);
    await expectSaved(page);
    await expect(offer(page), 'the release hasn’t changed yet').toHaveCount(0);
    host.deploy();
    await card(page).getByRole('button', { name: 'Run', exact: true }).click();
    await expectWorkAfterReload(page);
  });
});
