/** The book opened by double-click, as from a USB stick: one page after the other, as a reader goes through it. */
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { cell, codeOf, pageOf, run, runBy, statusOf, write } from './cell-card.ts';
import { resultOf } from './run-column.ts';

const dist = resolve('dist');
let stick: string;

// Each worker would copy the book.
test.describe.configure({ mode: 'default' });

test.beforeAll(() => {
  stick = mkdtempSync(join(tmpdir(), 'one pod '));
  cpSync(dist, stick, { recursive: true, filter: (file) => file !== join(dist, 'source') });
});
test.afterAll(() => rmSync(stick, { recursive: true, force: true }));

test('from a file: figures, cells, the editor, what is kept, and the search', async ({ page }) => {
  test.slow();
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  await page.goto(`${pathToFileURL(join(stick, 'index.html')).href}#contents`);
  await page
    .getByRole('main')
    .getByRole('link', { name: /Why node-1/ })
    .click();
  await expect(page).toHaveURL(/3-handoff\/score\/index\.html$/);
  await expect(page.locator('footer .from-file')).toContainText('node serve.mjs');

  const card = cell(page, 'steps/score.ts');
  await run(card);
  await expect(statusOf(card)).toHaveText('Ran');
  await expect(resultOf(page)).toContainText('node-1 has the highest total');
  await write(card, "console.log('from a stick');\n");
  await run(card);
  await expect(resultOf(page)).toContainText('from a stick');
  await page.reload();
  await expect.poll(() => codeOf(card)).toContain('from a stick');

  await page.keyboard.press('/');
  await expect(page).toHaveURL(/search\/index\.html/);
  await page.getByRole('searchbox').fill('score');
  await page.locator('.book-search li a').first().click();
  await expect(page).toHaveURL(/3-handoff\/score\/index\.html/);
  await page.goto(pathToFileURL(join(stick, 'lab/index.html')).href);
  await expect(page.locator('main .from-file')).toContainText('an internet connection');
  await page.goto(pathToFileURL(join(stick, 'check-webcontainers/index.html')).href);
  await expect(page.locator('one-pod-service-check')).toContainText('You opened the book from a file');
  expect(errors).toEqual([]);
});

test('from a file: both server programs run, with their suggested changes', async ({ page }) => {
  for (const [file, outcome] of [
    ['gate/webhook-server.ts', 'rejects the Pod'],
    ['handoff/extender.ts', 'nginx goes to node-1'],
  ] as const) {
    await page.goto(pathToFileURL(join(stick, pageOf(file), 'index.html')).href);
    const card = cell(page, file);
    await run(card);
    await expect(statusOf(card)).toHaveText('Ran');
    await expect(card).toContainText('This server is simulated');
    await runBy(card, () => card.getByRole('button', { name: 'Make this change' }).click());
    await expect(card.locator('.result .sentence')).toContainText(outcome);
  }
});
