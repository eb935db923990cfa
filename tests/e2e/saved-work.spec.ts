/** Checks that work saved by a released version (`saved-work.json`) still opens completely. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { cell, clickTool, pageOf, run } from './cell-card.ts';
import { expect, firstVisit, test } from './fixtures.ts';
import { openContents } from './header.ts';
import { resultOf } from './run-column.ts';

test.use(firstVisit);

const file = join(import.meta.dirname, 'saved-work.json');
const work = JSON.parse(readFileSync(file, 'utf8'));

/** Expects “Your work” to list both versions of a program that has no card in the book, and returns the newer one. */
async function expectVersions(page: Page): Promise<Locator> {
  const versions = page.getByRole('listitem').filter({ hasText: 'handoff/scores.ts' }).locator('details');
  await expect(versions).toHaveCount(2);
  const newer = versions.first();
  await newer.getByText(/^Version from/).click();
  await expect(newer.locator('pre')).toContainText("console.log('my own line');");
  return newer;
}

/** Expects the saved program with its history, the solved exercise, and the step that was read. */
async function expectWork(page: Page): Promise<void> {
  await page.goto(pageOf('handoff/gather.ts'));
  await expect(cell(page, 'handoff/gather.ts').getByText('✓ solved')).toBeVisible();
  const steps = await openContents(page);
  await expect(steps.getByRole('link', { name: /^Step 13: .* Filter, read/ })).toBeVisible();
  await expect(
    steps.getByRole('link', { name: /^Step 14: .* Score, read, 1 exercise solved$/ }),
  ).toBeVisible();

  await page.goto('your-work/');
  await (await expectVersions(page)).getByRole('link', { name: 'Open in the Playground' }).click();
  const card = cell(page, 'handoff/scores.ts');
  await expect(card.locator('[data-part="code"]')).toContainText("console.log('my own line');");
  await clickTool(card, 'History');
  await expect(card.locator('.history li')).toHaveCount(2);
}

test('work from the first release opens from the browser’s storage', async ({ page }) => {
  await page.goto('icon.svg', { waitUntil: 'load' });
  // Store it as the first release did: in IndexedDB version 3, with a summary in localStorage.
  await page.evaluate(
    ({ revisions, solved, read }) =>
      new Promise<void>((resolve, reject) => {
        const marker = { texts: ['handoff/scores.ts', 'handoff/gather.ts'], solved: {}, read: [13] };
        const solvedSteps = Object.fromEntries(solved.map(({ cell, step }) => [cell, step]));
        localStorage.setItem('one-pod.kept', JSON.stringify({ ...marker, solved: solvedSteps }));
        const opening = indexedDB.open('one-pod', 3);
        opening.onerror = () => reject(opening.error);
        opening.onupgradeneeded = () => {
          const { result: database } = opening;
          const stores = [
            database.createObjectStore('revisions', { keyPath: ['cell', 'began', 'tab'] }),
            database.createObjectStore('solved', { keyPath: 'cell' }),
            database.createObjectStore('read', { keyPath: 'step' }),
          ];
          for (const [at, all] of [revisions, solved, read].entries())
            for (const one of all) stores[at]?.put(one);
        };
        opening.onsuccess = () => {
          opening.result.close();
          resolve();
        };
      }),
    work as { revisions: object[]; solved: { cell: string; step: number }[]; read: object[] },
  );
  await expectWork(page);
  await run(cell(page, 'handoff/scores.ts'));
  await expect(resultOf(page)).toContainText('my own line');
});

test('work from the first release opens from a file', async ({ page }) => {
  await page.goto('your-work/');
  await page.getByLabel('Open a file').setInputFiles(file);
  await expect(page.locator('one-pod-work')).toContainText(
    'Added 3 versions of 2 programs, 1 solved exercise, 1 step read.',
  );
  await expectVersions(page);
  await expect(page.locator('.progress')).toContainText('Solved: 1 of');
  const steps = await openContents(page);
  await expect(steps.getByRole('link', { name: /^Step 13: .* Filter, read/ })).toBeVisible();
});
