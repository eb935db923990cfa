/**
 * On every kind of page, at four widths, before and after a run and a command: the newest output is on the screen and not
 * covered, no text overlaps other text, and no word is broken. Each test loads its page once, and resizes it.
 */
import type { Locator, Page } from '@playwright/test';
import { soakUnless } from '../soak.ts';
import { cell, run } from './cell-card.ts';
import { expect, lookups, stepPages, test } from './fixtures.ts';
import { kubectl, playerOf, resultOf, score } from './run-column.ts';
import { look } from './screen.ts';

const laptop = { width: 1280, height: 720 };
const windows = [
  { width: 390, height: 844 },
  { width: 1024, height: 768 },
  laptop,
  { width: 1440, height: 900 },
];

async function atEachWidth(page: Page, check: () => Promise<unknown>): Promise<void> {
  for (const size of windows)
    await test.step(`${size.width} px`, async () => {
      await page.setViewportSize(size);
      await check();
    });
}

/** Fails if the window has text that can't be read. Returns the lines of the part that can. */
async function readLines(page: Page, part?: Locator): Promise<readonly string[]> {
  const { overlaps, broken, readable } = await look(page, part);
  expect({ overlaps, broken }).toEqual({ overlaps: [], broken: [] });
  return readable;
}

/** Types a command, and returns its answer. */
async function answerTo(page: Page, line: string): Promise<Locator> {
  const answers = page.locator('.answer[data-exit-code]');
  const earlier = await answers.count();
  await kubectl(page, line);
  await expect(answers).toHaveCount(earlier + 1);
  return answers.last();
}

async function readNodes(page: Page): Promise<void> {
  const lines = await readLines(page, await answerTo(page, 'get nodes'));
  expect(lines.map((line) => line.split(' ')[0])).toEqual([
    'NAME',
    'control-plane',
    'node-1',
    'node-2',
    'node-3',
  ]);
}

async function readLongOutput(page: Page): Promise<void> {
  await page.setViewportSize(laptop);
  const lines = await readLines(page, await answerTo(page, 'get pod nginx -o yaml'));
  expect(lines[0]).toBe('apiVersion: v1');
  expect(lines.length).toBeGreaterThanOrEqual(8);
}

test('the title page', async ({ page }) => {
  await page.goto('');
  await atEachWidth(page, () => readLines(page));
});

const programs = [
  ['a step', score, 'steps/score.ts', /^node-1 has the highest total/],
  ['the Playground', 'playground/#typescript', 'playground/own.ts', /^nginx 1\/1 Running/],
] as const;

for (const [name, path, file, lastRow] of programs)
  test(name, async ({ page }) => {
    await page.goto(path);
    await atEachWidth(page, () => readLines(page));
    await atEachWidth(page, async () => {
      await run(cell(page, file));
      await expect(async () => {
        expect((await readLines(page, resultOf(page))).at(-1)).toMatch(lastRow);
      }).toPass({ timeout: 10_000 });
      await readNodes(page);
      // Escape closes the drawer.
      await page.keyboard.press('Escape');
    });
    await readLongOutput(page);
  });

test('the Playground has its program, the map and a terminal’s worth of output on a laptop', async ({
  page,
}) => {
  await page.setViewportSize(laptop);
  await page.goto('playground/#typescript');
  await expect(playerOf(page)).toContainText('3 ready, wants 3');
  await expect(await answerTo(page, 'get pods')).toContainText(/sample-\S+ +1\/1 +Running/);
  const card = cell(page, 'playground/own.ts');
  await run(card);
  await page.getByRole('separator', { name: 'Height of the terminal' }).press('End');
  expect((await readLines(page, await answerTo(page, 'get pod nginx -o yaml'))).length).toBeGreaterThan(16);
  await page.keyboard.press('Escape');
  await card.scrollIntoViewIfNeeded();
  expect((await look(page, card.locator('[data-part="code"]'))).hidden).toEqual([]);
  await expect(playerOf(page).getByRole('img', { name: /Pods: 1. Ready: 1/ })).toBeInViewport({ ratio: 1 });
});

test('a built-in plugin opens at its first line, in color', async ({ page }) => {
  await page.goto('playground/#typescript');
  await page.getByRole('combobox', { name: 'Built-in' }).selectOption('NodeAffinity');
  await page.getByRole('button', { name: 'Open its code' }).click();
  const code = page.locator('.own-cell [data-part="code"]');
  await expect(code.locator('.hl-keyword').first()).toHaveText('import');
  const firstLine = await code.locator('.line').first().textContent();
  expect((await readLines(page, code))[0]).toBe(firstLine);
  await atEachWidth(page, () => readLines(page));
});

for (const path of ['0-prologue/', ...stepPages.filter((step) => step !== score)])
  test(`/${path} and its first program`, soakUnless(!stepPages.includes(path)), async ({ page }) => {
    await page.goto(path);
    await atEachWidth(page, () => readLines(page));
    const card = page.locator('main one-pod-cell:visible').first();
    if ((await card.count()) > 0) {
      await run(card);
      await atEachWidth(page, async () => {
        await expect(resultOf(page)).toBeVisible();
        await readLines(page);
      });
    }
    const version = await answerTo(page, 'version --client');
    await atEachWidth(page, async () =>
      expect(await readLines(page, version)).toContain('Client Version: v1.36.4'),
    );
  });

const withoutTerminal = ['3-handoff/', 'lab/', 'why/', 'errors/', 'workshop/', 'your-work/', 'reference/'];

for (const path of new Set([...withoutTerminal, ...lookups]))
  test(`/${path}`, soakUnless(withoutTerminal.includes(path)), async ({ page }) => {
    await page.goto(path);
    await atEachWidth(page, () => readLines(page));
  });

test('the judge sees covered output, overlapping text and broken words', async ({ page }) => {
  await page.goto('playground/#typescript');
  const answer = await answerTo(page, 'get nodes');
  const spoil = (rules: string): Promise<void> =>
    page.evaluate((text) => {
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(text);
      document.adoptedStyleSheets = [sheet];
    }, rules);
  await spoil('#terminal form { position: fixed; inset: 0; background: white }');
  expect((await look(page, answer)).readable).toEqual([]);
  await spoil('.code .line { padding: 0 }');
  expect((await look(page)).overlaps).toContain('import / a line number');
  await spoil('.answer .line { inline-size: 9ch; white-space: pre-wrap }');
  expect((await look(page)).broken).toContain('control-plane');
});
