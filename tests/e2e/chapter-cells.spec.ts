/** Tests the live cells on the five chapters' opening pages. */
import { readFile } from 'node:fs/promises';
import { readCardText } from '../../src/build/book/card-files.ts';
import { cell, codeOf, outputOf, rewrite, run, runBy } from './cell-card.ts';
import { expect, firstVisit, overflow, phone, test } from './fixtures.ts';
import { saveWorkAsFile } from './hands.ts';

const KEYS = ['run', 'admission', 'scheduler', 'sync', 'report'].map((name) => `chapters/${name}.ts`);

test.use(firstVisit);

test('on a phone, a reader does each chapter’s warm-up, and the edits are saved apart from the course’s', async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await page.goto('1-client/');
  for (const key of KEYS) {
    const card = cell(page, key);
    await runBy(card, () => card.getByRole('button', { name: 'Make this change' }).click());
    await expect(card.locator('.sentence')).toContainText('With your change,');
    expect(await overflow(page), key).toBeLessThanOrEqual(0);
    await page.getByRole('link', { name: /^the next chapter|^build this control plane/ }).click();
  }
  await page.waitForURL('8-small/');
  expect(await codeOf(cell(page, 'small/admission.ts'))).toBe(readCardText('small/admission.ts'));

  await test.step('an edit survives a reload, and a bug in a shared file is marked on its line', async () => {
    await page.goto('3-handoff/');
    const card = cell(page, 'chapters/scheduler.ts');
    await expect.poll(() => codeOf(card)).toContain('return -room;');
    await rewrite(card, (source) => source.replace('return room;', 'return room.free.slots;'));
    await run(card);
    await expect(outputOf(card).getByRole('alert')).toContainText('Line 16 TypeError');
  });

  await test.step('“Your work” lists, exports and deletes the edits', async () => {
    await page.goto('your-work/');
    const entries = page.locator('one-pod-work li');
    await expect(entries.locator('code')).toHaveText(KEYS.toSorted());
    await expect(entries.getByRole('link', { name: 'The node' })).toHaveAttribute(
      'href',
      /4-node\/#chapters/,
    );
    const file = await readFile(await saveWorkAsFile(page.locator('main')), 'utf8');
    for (const key of KEYS) expect(file).toContain(key);
    await page.getByRole('button', { name: 'Delete all' }).click();
    await page.getByRole('button', { name: 'Delete all now' }).click();
    await expect(entries).toHaveCount(0);
  });
});

test.describe('with the engine’s warm-up', () => {
  test.use({ warmsUp: true });

  test('a chapter only loads the engine once its cell is near, and the editor once it’s used', async ({
    page,
  }) => {
    const requested: string[] = [];
    page.on('request', (request) => requested.push(request.url()));
    const hasRequested = (name: RegExp): boolean => requested.some((url) => name.test(url));
    await page.setViewportSize({ width: 1280, height: 720 });
    await page.goto('4-node/');
    await page.keyboard.press('Shift');
    await page.evaluate(() => document.whileReading);
    await page.waitForLoadState('networkidle');
    expect(hasRequested(/first-run\.json|codemirror|monaco/)).toBe(false);

    const card = cell(page, 'chapters/sync.ts');
    await card.scrollIntoViewIfNeeded();
    await expect.poll(() => hasRequested(/first-run\.json/)).toBe(true);
    expect(hasRequested(/codemirror|monaco/)).toBe(false);
    await card.locator('.code').hover();
    await expect.poll(() => hasRequested(/codemirror|monaco/)).toBe(true);
  });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('a chapter shows its cell’s code and output, below the link to its first step', async ({ page }) => {
    await page.goto('5-first-breath/', { waitUntil: 'load' });
    const card = cell(page, 'chapters/report.ts');
    await expect(card.getByText('nginx is Running').first()).toBeVisible();
    await expect(card.getByText('keepRunning')).toBeVisible();
    const [pager, box] = await Promise.all([page.locator('.pager').boundingBox(), card.boundingBox()]);
    expect(box?.y).toBeGreaterThan(pager?.y ?? Infinity);
  });
});
