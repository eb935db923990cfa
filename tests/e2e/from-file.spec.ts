/** Tests the book on file:// URLs, as when a reader opens it from a USB stick. */
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { strFromU8, unzipSync } from 'fflate';
import { cell, clickTool, codeOf, pasteProgram, run, runBy } from './cell-card.ts';
import { expect } from './fixtures.ts';
import { test } from './own-pages.ts';
import { resultOf } from './run-column.ts';

let stick: string;

test.use({ editor: 'device' });
test.beforeAll(() => {
  stick = join(mkdtempSync(join(tmpdir(), 'stick-')), 'one pod');
  symlinkSync(resolve('dist'), stick, 'junction');
});
test.afterAll(() => rmSync(dirname(stick), { recursive: true, force: true }));

test('from a file: cells, the editor, saved drafts and the search work', async ({ page }) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  await page.goto(`${pathToFileURL(join(stick, 'index.html')).href}#contents`);
  await page
    .getByRole('main')
    .getByRole('link', { name: /Why does nginx still go to node-1/ })
    .click();
  await page.waitForURL(/3-handoff\/score\/index\.html$/);
  await expect(page.locator('footer .from-file')).toContainText('node serve.mjs');

  const card = cell(page, 'steps/score.ts');
  await pasteProgram(card, "enum Where { Stick = 'from a stick' }\nconsole.log(Where.Stick);\n");
  await run(card);
  await expect(resultOf(page)).toContainText('from a stick');

  await test.step('the download has the enum compiled', async () => {
    const download = page.waitForEvent('download');
    await clickTool(card, 'Download');
    const files = Object.values(unzipSync(readFileSync(await (await download).path())));
    expect(files.map((bytes) => strFromU8(bytes)).join()).toContain('var Where;');
  });

  await test.step('a server program runs, with its suggested change', async () => {
    const server = cell(page, 'handoff/extender.ts');
    await runBy(server, () => server.getByRole('button', { name: 'Make this change' }).click());
    await expect(server).toContainText('This server is simulated');
    await expect(server.locator('.result .sentence')).toContainText('nginx goes to node-1');
  });

  await page.getByRole('heading', { level: 1 }).click();
  await page.keyboard.press('/');
  await page.waitForURL(/search\/index\.html/);
  await page.getByRole('searchbox').fill('score');
  await page.locator('.book-search li a').first().click();
  await page.waitForURL(/3-handoff\/score\/index\.html/);
  await expect.poll(() => codeOf(card)).toContain('from a stick');

  await test.step('a puzzle applies the book’s earlier repairs', async () => {
    await page.goto(pathToFileURL(join(stick, 'first-day/pending/index.html')).href);
    await page.getByRole('button', { name: 'Apply the book’s earlier repairs' }).click();
    await expect(page.locator('.verdict')).toHaveText('Not solved yet: Pending');
  });

  await page.goto(pathToFileURL(join(stick, 'lab/index.html')).href);
  await expect(page.locator('main .from-file')).toContainText('an internet connection');
  await page.goto(pathToFileURL(join(stick, 'check-webcontainers/index.html')).href);
  await expect(page.locator('one-pod-service-check')).toContainText('You opened the book from a file');
  expect(errors).toEqual([]);
});
