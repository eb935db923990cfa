/** What a reader writes stays: over a reload, a reset, two tabs, a full disk, and on its way to another browser. */

import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { cell, editorOf, outputOf, pageOf, programOf, run, statusOf, use, write } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { expect, stepPages, test } from './fixtures.ts';
import { openContents } from './header.ts';

const handoff = pageOf('steps/score.ts');
const file = 'steps/score.ts';
const mine = "console.log('mine');\n";
const kept = (page: Page): Promise<string | null> =>
  page.evaluate(() => localStorage.getItem('one-pod.kept'));

/** Resolves when everything that was written is on the disk. */
const saved = (page: Page, texts: number): Promise<void> =>
  expect
    .poll(() =>
      page.evaluate(
        () =>
          new Promise<number>((resolve) => {
            const opening = indexedDB.open('one-pod');
            opening.onsuccess = () => {
              const count = opening.result.transaction('revisions').objectStore('revisions').count();
              count.onsuccess = () => {
                opening.result.close();
                resolve(count.result);
              };
            };
          }),
      ),
    )
    .toBe(texts);

test('a text is there again after a reload, without an editor, and runs', async ({ page }) => {
  await page.goto(handoff);
  const card = cell(page, file);
  await write(card, mine);
  await saved(page, 1);
  await page.reload();
  await expect(card.locator('[data-part="code"]')).toContainText("console.log('mine');");
  await expect(editorOf(card)).toHaveCount(0);
  await run(card);
  await expect(outputOf(card)).toContainText('mine');
  await expect(statusOf(card)).toHaveText('Ran with your change');
});

test('a page where nothing was written loads nothing that keeps', async ({ page }) => {
  const scripts: string[] = [];
  page.on('response', (response) => scripts.push(response.url()));
  await page.goto(handoff, { waitUntil: 'networkidle' });
  expect(scripts.filter((url) => /open-draft|page-work|idb/.test(url))).toEqual([]);
});

test('a reset is undone after a reload too', async ({ page }) => {
  await page.goto(handoff);
  const card = cell(page, file);
  const original = await programOf(card);
  await write(card, mine);
  await card.getByRole('button', { name: 'Reset', exact: true }).click();
  await expect.poll(() => programOf(card)).toBe(original);
  await saved(page, 2);
  await page.reload();
  // The program reruns after a short pause, which replaces the status. A poll could miss the first one.
  const said = await card.evaluateHandle((element) => {
    const statuses: unknown[] = [];
    new MutationObserver(() =>
      statuses.push(element.querySelector('[data-part="status"]')?.textContent),
    ).observe(element, { subtree: true, childList: true, characterData: true });
    return statuses;
  });
  await card.getByRole('button', { name: 'Undo reset' }).click();
  await expect.poll(() => programOf(card)).toBe(mine);
  await expect(statusOf(card)).toHaveText('Ran with your change');
  await expect(outputOf(card)).toContainText('mine');
  expect(await said.jsonValue()).toContain('Your program is back');
});

test('the history has every text with its time: compare, bring back', async ({ page }) => {
  await page.goto(handoff);
  const card = cell(page, file);
  const original = await programOf(card);
  await write(card, mine);
  await card.getByRole('button', { name: 'Reset', exact: true }).click();
  await expect.poll(() => programOf(card)).toBe(original);
  await use(card, 'History');
  const entries = card.locator('.history li');
  await expect(entries).toHaveCount(2);
  await expect(entries.nth(0)).toContainText('reset to the original');
  await expect(entries.nth(0)).toContainText('current version');
  await expect(entries.nth(1)).toContainText(/\d:\d\d.*edited/);
  await entries
    .nth(1)
    .getByRole('button', { name: /^Compare/ })
    .click();
  await expect(entries.nth(1).locator('.diff')).toContainText('mine', { timeout: 20_000 });
  await entries
    .nth(1)
    .getByRole('button', { name: /^Restore the version/ })
    .click();
  await expect.poll(() => programOf(card)).toBe(mine);
  await expect(entries).toHaveCount(3);
});

test('two tabs on one cell: the later edit shows in both, the other is in the history, and nothing is mixed', async ({
  page,
  context,
}) => {
  test.slow();
  await page.goto(handoff);
  const first = cell(page, file);
  await write(first, "console.log('first tab');\n");
  const other = await context.newPage();
  await other.goto(handoff);
  const second = cell(other, file);
  await expect(second.locator('[data-part="code"]')).toContainText('first tab');
  await write(second, "console.log('second tab');\n");
  await expect.poll(() => programOf(first)).toBe("console.log('second tab');\n");
  const notice = first.locator('.notice');
  await expect(notice).toContainText(/You changed this program in another tab at \d+:\d\d/);
  await use(first, 'History');
  await expect(first.locator('.history li')).toHaveCount(2);
  await notice.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect.poll(() => programOf(first)).toBe("console.log('first tab');\n");
  await expect.poll(() => programOf(second)).toBe("console.log('first tab');\n");
});

test('both tabs type at the same time: each text stays whole', async ({ page, context }) => {
  await page.goto(handoff);
  const other = await context.newPage();
  await other.goto(handoff);
  const cards = [cell(page, file), cell(other, file)];
  await Promise.all(
    cards.map((card, index) =>
      card.evaluate(async (element, name) => {
        const own = element as CellElement;
        for (let count = 0; count < 30; count++) {
          await own.cell.write(`// ${name} ${'x'.repeat(count)}\n`, 'typed');
          await new Promise((resolve) => setTimeout(resolve, 2));
        }
      }, `tab ${index}`),
    ),
  );
  const shown = (): Promise<string[]> => Promise.all(cards.map(programOf));
  await expect.poll(async () => new Set(await shown()).size).toBe(1);
  expect((await shown())[0]).toMatch(/^\/\/ tab \d x{29}\n$/);
  await page.reload();
  await expect.poll(() => programOf(cell(page, file))).toMatch(/^\/\/ tab \d x{29}\n$/);
  const texts = await page.evaluate(
    () =>
      new Promise<string[]>((resolve) => {
        const opening = indexedDB.open('one-pod');
        opening.onsuccess = () => {
          const all = opening.result.transaction('revisions').objectStore('revisions').getAll();
          all.onsuccess = () => resolve(all.result.map(({ text }: { text: string }) => text));
        };
      }),
  );
  for (const text of texts) expect(text).toMatch(/^\/\/ tab \d x*\n$/);
  for (const tab of ['tab 0', 'tab 1']) expect(texts.some((text) => text.includes(tab))).toBe(true);
});

test('a full disk is told in words, and the text is still there to be saved', async ({ page }) => {
  await page.goto(handoff);
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Storage.overrideQuotaForOrigin', { origin: new URL(page.url()).origin, quotaSize: 1 });
  const card = cell(page, file);
  await write(card, `// ${'long '.repeat(2_000)}\n${mine}`);
  await expect(card.locator('.notice')).toContainText('has no more room for this site');
  await run(card);
  await expect(outputOf(card)).toContainText('mine');
  await use(card, 'History');
  await expect(card.locator('.history li')).toHaveCount(1);
});

test('where the browser keeps nothing, the reader is told, and everything else works', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'indexedDB', {
      get() {
        throw new DOMException('The operation is insecure.', 'SecurityError');
      },
    });
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('The operation is insecure.', 'SecurityError');
      },
    });
  });
  await page.goto(handoff);
  const card = cell(page, file);
  const original = await programOf(card);
  await write(card, mine);
  await expect(card.locator('.notice')).toContainText('let this page save anything');
  await card.getByRole('button', { name: 'Reset', exact: true }).click();
  await expect.poll(() => programOf(card)).toBe(original);
  await card.getByRole('button', { name: 'Undo reset' }).click();
  await expect.poll(() => programOf(card)).toBe(mine);
  await run(card);
  await expect(outputOf(card)).toContainText('mine');
});

test('all work is one file, which another browser reads, and nothing that was there is lost', async ({
  page,
  browser,
}) => {
  test.slow();
  await page.goto(handoff);
  await write(cell(page, file), mine);
  await saved(page, 1);
  await page.goto('your-work/');
  await expect(page.locator('one-pod-work li')).toContainText('steps/score.ts');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  const path = await (await download).path();
  expect(JSON.parse(await readFile(path, 'utf8'))).toMatchObject({ format: 'one-pod work', version: 2 });

  const elsewhere = await browser.newContext();
  await chooseEditor(elsewhere, 'codemirror');
  const there = await elsewhere.newPage();
  await there.goto(new URL(handoff, page.url().replace(/your-work.*/, '')).href);
  await write(cell(there, file), "console.log('theirs');\n");
  await saved(there, 1);
  await there.goto(page.url());
  await there.getByLabel('Open a file').setInputFiles(path);
  await expect(there.locator('one-pod-work')).toContainText('Added 1 version of 1 program');
  await expect(there.locator('one-pod-work li')).toContainText('2 versions');
  await there.locator('one-pod-work li').getByRole('link').click();
  await expect(cell(there, file).locator('[data-part="code"]')).toContainText('theirs');
  await use(cell(there, file), 'History');
  await expect(cell(there, file).locator('.history li')).toHaveCount(2);
  await elsewhere.close();
});

test('a file that is none gets words, and deleting asks first', async ({ page }) => {
  await page.goto(handoff);
  await write(cell(page, file), mine);
  await saved(page, 1);
  await page.goto('your-work/');
  const work = page.locator('one-pod-work');
  const input = page.getByLabel('Open a file');
  await input.setInputFiles({ name: 'cat.json', mimeType: 'application/json', buffer: Buffer.from('{}') });
  await expect(work).toContainText('save this file');
  await page.getByRole('button', { name: 'Delete all', exact: true }).click();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(work.locator('li')).toHaveCount(1);
  await page.getByRole('button', { name: 'Delete all', exact: true }).click();
  await page.getByRole('button', { name: 'Delete all now' }).click();
  await expect(work).toContainText('Deleted.');
  await expect(work.locator('li')).toHaveCount(0);
  await page.goto(handoff);
  expect(await kept(page)).toBe('{"texts":[],"solved":{},"read":[]}');
  await expect(cell(page, file).getByRole('button', { name: 'Reset', exact: true })).toBeHidden();
});

test('an exercise stays solved: at its program, in the contents, and in both overviews', async ({ page }) => {
  await page.goto(handoff);
  const card = cell(page, 'handoff/gather.ts');
  await card.getByText('Solution', { exact: true }).click();
  await card.getByRole('button', { name: 'Use this solution' }).click();
  await expect(card.getByText('✓ solved')).toBeVisible();
  const steps = await openContents(page);
  await expect(steps.getByRole('link', { name: 'Step 14: Score, read, 1 exercise solved' })).toBeVisible();
  await page.reload();
  await expect(card.getByText('✓ solved')).toBeVisible();
  await openContents(page);
  await expect(steps.getByRole('link', { name: 'Step 14: Score, read, 1 exercise solved' })).toBeVisible();
  await page.keyboard.press('Escape');
  await card.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect(card.getByText('✓ solved')).toBeVisible();
  for (const overview of ['#contents', '3-handoff/']) {
    await page.goto(overview);
    const solved = page.getByRole('main').getByRole('link', { name: /1 exercise solved/ });
    await expect(solved).toHaveAttribute('href', /\bscore\/$/);
  }
});

test('a step that was read to its end stays so: in the contents, in both overviews with the way on, in the file', async ({
  page,
}) => {
  await page.clock.install();
  await page.goto('3-handoff/filter/');
  await page.locator('main > :last-child').scrollIntoViewIfNeeded();
  await page.mouse.move(20, 20);
  await page.mouse.move(40, 40); // The first says only that it is there.
  const link = page.getByRole('banner').locator('[aria-current]');
  const reading = async (): Promise<string | null> => {
    await page.clock.runFor(4_000);
    return link.getAttribute('aria-label');
  };
  await expect.poll(reading).toBe('Step 13: Filter, read');
  for (const overview of ['3-handoff/', '#contents']) {
    await page.goto(overview);
    const read = page.getByRole('main').getByRole('link', { name: /✓ read/ });
    await expect(read).toHaveAttribute('href', /\bfilter\/$/);
  }
  const progress = page.locator('.progress');
  await expect(progress).toContainText(
    new RegExp(
      String.raw`^Read: 1 of ${stepPages.length} steps\. Solved: 0 of \d+ exercises\. Continue with step 13, Filter$`,
    ),
  );
  await page.goto('your-work/');
  await expect(progress).toContainText(`Read: 1 of ${stepPages.length} steps`);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  const file = JSON.parse(await readFile(await (await download).path(), 'utf8'));
  expect(file.read).toEqual([{ step: 13, at: expect.any(Number) }]);
});
