/** Checks that each kind of page keeps an edit on a bad day. never-lost.test.ts tries many more such days. */

import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { FIRST_DAY_KEY } from '../../src/explain/first-day/puzzles.ts';
import { readFixture } from '../released/recordings.ts';
import { cell, codeOf } from './cell-card.ts';
import { expect, firstVisit, test } from './fixtures.ts';

test.use(firstVisit);

const links: { cell: string; text: string }[] = readFixture('de0e9735c/links.jsonl')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

async function typeInto(card: Locator, text: string): Promise<void> {
  await card.locator('.card :is(.code .line, .cm-line):visible').last().click();
  await card.page().keyboard.press('End');
  await card.page().keyboard.type(text);
}

/** Keeps the database busy from another tab, as a frozen one does, until the returned function is called. */
async function holdDatabase(page: Page): Promise<() => Promise<void>> {
  const other = await page.context().newPage();
  await other.goto('about/');
  await other.evaluate(async () => {
    const request = indexedDB.open('one-pod');
    await new Promise((resolve) => request.addEventListener('success', resolve));
    const store = request.result.transaction('texts', 'readwrite').objectStore('texts');
    const stayBusy = (): void => store.count().addEventListener('success', stayBusy);
    stayBusy();
  });
  return () => other.close();
}

for (const [[path, key, tab], details] of oneThenSoak([
  ['3-handoff/score/', 'steps/score.ts', 'plugin.ts'],
  ['3-handoff/', CHAPTERS_KEY, 'scheduler.ts'],
  ['first-day/pending/', FIRST_DAY_KEY, 'pod.yaml'],
] as const))
  test(
    `/${path} keeps what’s typed offline, and what’s typed before the database opens`,
    details,
    async ({ page, context, consoleErrors }) => {
      const card = cell(page, key);
      const saved = links.find((link) => link.cell === key)?.text ?? '';

      await test.step('an edit during an early network cut is there after a reload', async () => {
        await page.goto(path);
        await context.setOffline(true);
        await typeInto(card, ' offline');
        const banner = page.getByRole('alert').filter({ hasText: 'Couldn’t load' });
        await expect(banner).toContainText('the editor');
        await expect(page.getByText(/\breload\b/i).filter({ visible: true })).toHaveCount(0);
        await context.setOffline(false);
        await expect(banner).toBeHidden();
        await page.reload();
        expect(await codeOf(card)).toContain(' offline');
        expect(consoleErrors.splice(0).filter((error) => !error.startsWith('Failed to load'))).toEqual([]);
      });

      await test.step('a returning reader’s card waits for their work, and then goes on without it', async () => {
        await card.evaluate((element, text) => (element as CellElement).cell.write(text), saved);
        await page.waitForFunction(() => !Object.keys(localStorage).some((name) => name.includes('unsaved')));
        const release = await holdDatabase(page);
        // The card only waits for five seconds, which a slow page may need to finish loading.
        await page.reload({ waitUntil: 'commit' });
        await expect(card.getByText('Opening your work…')).toBeVisible();
        await expect(card.locator('textarea')).toBeDisabled();
        await expect(card.locator('[data-notice="late"]')).toBeVisible();
        await card.getByRole('tab', { name: tab }).click();
        await typeInto(card, ' meanwhile');
        await expect.poll(() => codeOf(card)).toContain(' meanwhile');
        await release();
      });

      await test.step('the saved files come back, and the card offers the other version', async () => {
        await expect.poll(() => codeOf(card)).toBe(saved);
        await expect(card.getByText(`You also changed ${tab} somewhere else`)).toBeVisible();
        await card.getByRole('button', { name: 'Use that version' }).click();
        await page.reload();
        expect(await codeOf(card)).toContain(' meanwhile');
      });
    },
  );
