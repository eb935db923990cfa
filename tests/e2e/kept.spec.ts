/** Checks that a reader's edits survive a reload, a reset, a second tab, a full disk and an export. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import {
  cell,
  clickTool,
  editorOf,
  openEditor,
  outputOf,
  pageOf,
  pasteProgram,
  programOf,
  rewrite,
  run,
  statusOf,
} from './cell-card.ts';
import { expect, firstVisit, holdBack, test } from './fixtures.ts';

test.use(firstVisit);

const stepPath = pageOf('steps/score.ts');
const file = 'steps/score.ts';
const mine = "console.log('mine');\n";
const savedProgress = (page: Page): Promise<string | null> =>
  page.evaluate(() => localStorage.getItem('one-pod.kept'));

/** Returns the text of every revision in IndexedDB. */
const savedTexts = (page: Page): Promise<string[]> =>
  page.evaluate(async () => {
    // Opening the database before the page does would create it without its stores.
    if (!(await indexedDB.databases()).some(({ name }) => name === 'one-pod')) return [];
    return new Promise<string[]>((resolve) => {
      const opening = indexedDB.open('one-pod');
      opening.onsuccess = () => {
        const all = opening.result.transaction('texts').objectStore('texts').getAll();
        all.onsuccess = () => resolve(all.result.map(({ text }: { text: string }) => text));
      };
    });
  });

test('an edited program can be recovered after Reset', async ({ page }) => {
  const scripts: string[] = [];
  page.on('response', (response) => scripts.push(response.url()));
  await page.goto(stepPath);
  const card = cell(page, file);
  const original = await programOf(card);
  const reset = card.getByRole('button', { name: 'Reset', exact: true });

  await test.step('the scripts for saving don’t load before the first edit', async () => {
    expect(scripts.filter((url) => /open-draft|page-work|idb/.test(url))).toEqual([]);
  });

  await test.step('Reset can be undone after a reload', async () => {
    await rewrite(card, () => mine);
    await reset.click();
    await expect.poll(() => savedTexts(page)).toHaveLength(2);
    await page.reload();
    expect(await programOf(card)).toBe(original);
    await expect(card.locator('.replaced')).toHaveText(/^The reset replaced your version of \S+\.ts\.$/);
    await card.getByRole('button', { name: 'Undo reset' }).click();
    await expect.poll(() => programOf(card)).toBe(mine);
    await expect(statusOf(card)).toHaveText('Ran with your change');
    await expect(outputOf(card)).toContainText('mine');
  });

  await test.step('the history lists each version with its time, and can compare and restore it', async () => {
    await reset.click();
    await expect(outputOf(card)).toContainText('397');
    await clickTool(card, 'History');
    const entries = card.locator('.history li');
    await expect(entries).toHaveCount(4);
    await expect(entries.first()).toContainText(/after the reset.*current version/);
    const oldest = entries.last();
    await expect(oldest).toContainText(/\d:\d\d.*edited\. Restore would change score\.ts and plugin\.ts\./);
    await oldest.getByRole('button', { name: /^Compare/ }).click();
    await expect(oldest.locator('.diff')).toContainText(['mine']);
    await oldest.getByRole('button', { name: /^Restore the version/ }).click();
    await expect.poll(() => programOf(card)).toBe(mine);
    await expect(entries).toHaveCount(5);
  });

  await test.step('what was typed just before a short paste stays in the history', async () => {
    await openEditor(card);
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.type('// one two');
    await page.keyboard.press('Shift+ArrowLeft');
    await page.keyboard.press('ControlOrMeta+C');
    for (let count = 0; count < 2; count++) await page.keyboard.press('Shift+ArrowLeft');
    await page.keyboard.press('ControlOrMeta+V');
    await expect.poll(() => savedTexts(page)).toContainEqual(expect.stringMatching(/\/\/ one o$/m));
    expect(await savedTexts(page)).toContainEqual(expect.stringContaining('// one two'));
  });
});

test('a card stays in sync across two tabs', async ({ page, context }) => {
  await page.goto(stepPath);
  const first = cell(page, file);
  await rewrite(first, () => "console.log('first tab');\n");
  await expect.poll(() => savedTexts(page)).toHaveLength(1);
  const other = await context.newPage();
  await other.goto(stepPath);
  const second = cell(other, file);

  await test.step('the second tab opens with the text, and without an editor', async () => {
    await expect(second.locator('[data-part="code"]')).toContainText('first tab');
    await expect(editorOf(second)).toHaveCount(0);
  });

  await test.step('the newer edit shows in both tabs, and the older one stays in the history', async () => {
    await rewrite(second, () => "console.log('second tab');\n");
    await expect.poll(() => programOf(first)).toBe("console.log('second tab');\n");
    await clickTool(first, 'History');
    await expect(first.locator('.history li')).toHaveCount(2);
    await first.getByRole('button', { name: /^Restore the version/ }).click();
    await expect.poll(() => programOf(first)).toBe("console.log('first tab');\n");
    await expect.poll(() => programOf(second)).toBe("console.log('first tab');\n");
  });

  await test.step('simultaneous edits in both tabs are saved without being mixed', async () => {
    const cards = [first, second];
    await Promise.all(
      cards.map((card, index) =>
        card.evaluate(async (element, name) => {
          const cellElement = element as CellElement;
          for (let count = 0; count < 30; count++) {
            await cellElement.cell.write(`// ${name} ${'x'.repeat(count)}\n`);
            await new Promise((resolve) => setTimeout(resolve, 2));
          }
        }, `tab ${index}`),
      ),
    );
    const shown = (): Promise<string[]> => Promise.all(cards.map(programOf));
    await expect.poll(async () => new Set(await shown()).size).toBe(1);
    expect((await shown())[0]).toMatch(/^\/\/ tab \d x+\n$/);
    await expect.poll(() => savedTexts(page)).toContain(await programOf(first));
    const texts = (await savedTexts(page)).filter((text) => !text.startsWith('console.log'));
    for (const text of texts) expect(text).toMatch(/^\/\/ tab \d x*\n$/);
    for (const tab of ['tab 0', 'tab 1']) expect(texts.some((text) => text.includes(tab))).toBe(true);
  });
});

test('a full disk shows a notice, and the edit still runs and is in the history', async ({ page }) => {
  await page.goto(stepPath);
  const cdp = await page.context().newCDPSession(page);
  await cdp.send('Storage.overrideQuotaForOrigin', { origin: new URL(page.url()).origin, quotaSize: 1 });
  const card = cell(page, file);
  await rewrite(card, () => `// ${'long '.repeat(2_000)}\n${mine}`);
  await expect(page.getByRole('alert').filter({ hasText: 'storage is full or blocked' })).toBeVisible();
  await run(card);
  await expect(outputOf(card)).toContainText('mine');
  await clickTool(card, 'History');
  await expect(card.locator('.history li')).toHaveCount(1);

  await test.step('the browser asks before leaving, and the notice saves a file with the edit', async () => {
    const question = page.waitForEvent('dialog');
    await page.close({ runBeforeUnload: true });
    await (await question).dismiss();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save as a file', exact: true }).click();
    expect(await readFile(await (await download).path(), 'utf8')).toContain("console.log('mine')");
  });
});

test.describe('on a touch screen', () => {
  // The editor preference can't be stored here, so a touch screen is the way to get CodeMirror.
  test.use({ hasTouch: true });

  test('if storage is blocked, a notice says so, and everything else works', async ({ page }) => {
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
    await page.goto(stepPath);
    const card = cell(page, file);
    const original = await programOf(card);
    await pasteProgram(card, mine);
    await expect(page.getByRole('alert').filter({ hasText: 'storage is full or blocked' })).toBeVisible();
    await card.getByRole('button', { name: 'Reset', exact: true }).click();
    await expect.poll(() => programOf(card)).toBe(original);
    await card.getByRole('button', { name: 'Undo reset' }).click();
    await expect.poll(() => programOf(card)).toBe(mine);
    await run(card);
    await expect(outputOf(card)).toContainText('mine');
  });
});

test('all work can be exported to one file, deleted and imported again', async ({ page, context }) => {
  const lesson = await context.newPage();
  await lesson.goto(stepPath);
  await rewrite(cell(lesson, file), () => mine);
  await expect.poll(() => savedTexts(lesson)).toEqual([mine]);
  const letSave = await holdBack(page, /save-work-file/);
  await page.goto('your-work/');
  const work = page.locator('one-pod-work');
  const input = page.getByLabel('Open a file');
  await expect(work.locator('li')).toContainText(file);

  await test.step('a file in another format is rejected', async () => {
    await input.setInputFiles({ name: 'cat.json', mimeType: 'application/json', buffer: Buffer.from('{}') });
    await expect(work).toContainText('save this file');
  });

  const path = await test.step('deleting asks first, and waits for a file that’s being saved', async () => {
    await page.getByRole('button', { name: 'Delete all', exact: true }).click();
    await page.getByRole('button', { name: 'Cancel' }).click();
    await expect(work.locator('li')).toHaveCount(1);
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save as a file' }).click();
    await page.getByRole('button', { name: 'Delete all', exact: true }).click();
    await page.getByRole('button', { name: 'Delete all now' }).click();
    letSave();
    await expect(work).toContainText('Deleted.');
    await expect(work.locator('li')).toHaveCount(0);
    expect(await savedProgress(page)).toBe('{"texts":[],"solved":{},"read":[]}');
    return (await download).path();
  });
  expect(JSON.parse(await readFile(path, 'utf8'))).toMatchObject({
    format: 'one-pod work',
    version: 2,
    revisions: [{ text: mine }],
  });

  await test.step('importing the file keeps this browser’s work, and offers the file’s', async () => {
    await rewrite(cell(lesson, file), () => '// newer');
    await expect.poll(() => savedTexts(page)).toEqual(['// newer']);
    await lesson.close();
    await input.setInputFiles(path);
    await expect(work).toContainText('Added 1 version of 1 program');
    await expect(work).toContainText('“Step 14: Score” was changed both here and in the file.');
    await work.locator('li').getByRole('link').click();
    await expect(cell(page, file).locator('[data-part="code"]')).toContainText('// newer');
    await page.getByRole('button', { name: 'Use that version' }).click();
    await expect.poll(() => programOf(cell(page, file))).toBe(mine);
  });
});

test('a step that was read to its end is marked in the header and in its chapter', async ({ page }) => {
  await page.clock.install();
  await page.goto('3-handoff/filter/');
  await page.locator('main > .mend').scrollIntoViewIfNeeded();
  await page.mouse.move(20, 20);
  await page.mouse.move(40, 40); // The page ignores the first move, which a resting pointer also causes.
  const link = page.getByRole('banner').locator('[aria-current]');
  const reading = async (): Promise<string | null> => {
    await page.clock.runFor(4_000);
    return link.getAttribute('aria-label');
  };
  await expect.poll(reading).toMatch(/^Step 13: .* Filter, read$/);
  await page.goto('3-handoff/');
  const read = page.getByRole('main').getByRole('link', { name: /✓ read/ });
  await expect(read).toHaveAttribute('href', /\bfilter\/$/);
});
