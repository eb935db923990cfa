/**
 * Checks that the newest output is visible, no text overlaps, and no word is split across lines. Covers each
 * kind of page at several widths, before and after a run. each-step.spec.ts covers the steps.
 */

import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import { cell, run } from './cell-card.ts';
import { expect, referencePages, test } from './fixtures.ts';
import { kubectl, playerOf, resultOf, scorePage } from './run-column.ts';
import { atEachWidth, inspectScreen, readLines } from './screen.ts';

/** Types a kubectl command in the terminal, and returns the element with its output. */
async function answerTo(page: Page, line: string): Promise<Locator> {
  const answers = page.locator('.answer[data-exit-code]');
  const earlier = await answers.count();
  await kubectl(page, line);
  await expect(answers).toHaveCount(earlier + 1);
  return answers.last();
}

async function expectReadableRun(page: Page, file: string, lastRow: RegExp): Promise<void> {
  await atEachWidth(page, () => readLines(page));
  await atEachWidth(page, async () => {
    await run(cell(page, file));
    await expect.poll(async () => (await readLines(page, resultOf(page))).at(-1)).toMatch(lastRow);
    const nodes = await answerTo(page, 'get nodes');
    await expect
      .poll(async () => (await readLines(page, nodes)).map((line) => line.split(' ')[0]))
      .toEqual(['NAME', 'control-plane', 'node-1', 'node-2', 'node-3']);
    // Close the terminal's drawer.
    await page.keyboard.press('Escape');
  });
  await expectLongOutput(page, 8);
}

async function expectLongOutput(page: Page, linesMin: number): Promise<void> {
  const answer = await answerTo(page, 'get pod nginx -o yaml');
  await expect(async () => {
    const lines = await readLines(page, answer);
    expect(lines[0]).toBe('apiVersion: v1');
    expect(lines.length).toBeGreaterThanOrEqual(linesMin);
  }).toPass();
}

test('a step’s text and output are readable at each width', { tag: '@soak' }, async ({ page }) => {
  await page.goto(scorePage);
  await expectReadableRun(page, 'steps/score.ts', /^node-1 has the highest total/);
});

test('the Playground’s text and output are readable at each width', async ({ page }) => {
  await page.goto('playground/#typescript');

  await test.step('the readability check detects covered output, overlapping text and split words', async () => {
    const answer = await answerTo(page, 'get nodes');
    const injectCss = (rules: string): Promise<void> =>
      page.evaluate((text) => {
        const sheet = new CSSStyleSheet();
        sheet.replaceSync(text);
        document.adoptedStyleSheets = [sheet];
      }, rules);
    await injectCss('#terminal form { position: fixed; inset: 0; background: white }');
    expect((await inspectScreen(page, answer)).readable).toEqual([]);
    await injectCss('.code .line { padding: 0 }');
    expect((await inspectScreen(page)).overlaps).toContain('import / a line number');
    await injectCss('.answer .line { inline-size: 9ch; white-space: pre-wrap }');
    expect((await inspectScreen(page)).broken).toContain('control-plane');
    await injectCss('');
    await page.keyboard.press('Escape');
  });

  await expectReadableRun(page, 'playground/own.ts', /^nginx 1\/1 Running/);

  await test.step('a laptop’s screen fits 17 lines of terminal output, or the program and the cluster map', async () => {
    const card = cell(page, 'playground/own.ts');
    await page.getByRole('separator', { name: 'Height of the terminal' }).press('End');
    await expectLongOutput(page, 17);
    await page.keyboard.press('Escape');
    await card.scrollIntoViewIfNeeded();
    await expect
      .poll(() => inspectScreen(page, card.locator('[data-part="code"]')))
      .toMatchObject({ hidden: [] });
    await expect(playerOf(page).getByRole('img', { name: /Pods: 1. Ready: 1/ })).toBeInViewport({ ratio: 1 });
  });

  await test.step('a built-in plugin opens at its first line, with syntax highlighting', async () => {
    await page.getByRole('combobox', { name: 'Built-in' }).selectOption('NodeAffinity');
    await page.getByRole('button', { name: 'Open its code' }).click();
    const code = page.locator('.own-cell [data-part="code"]');
    await expect(code.locator('.hl-keyword').first()).toHaveText('import');
    const firstLine = await code.locator('.line').first().textContent();
    await expect.poll(async () => (await readLines(page, code))[0]).toBe(firstLine);
    await atEachWidth(page, () => readLines(page));
  });
});

test('Part 2’s first page is readable at each width, before and after a run', { tag: '@soak' }, async ({
  page,
}) => {
  await page.goto('0-prologue/');
  await atEachWidth(page, () => readLines(page));
  await run(page.locator('main one-pod-cell'));
  // A paragraph below the pointer shows its daggers, which sit on top of periods.
  await page.mouse.move(0, 0);
  await atEachWidth(page, () => readLines(page));
});

test('the pages without a terminal are readable at each width', async ({ page }) => {
  const morePaths = isSoak ? ['lab/', 'why/', 'workshop/', 'your-work/', ...referencePages] : [];
  for (const path of new Set(['', '3-handoff/', 'errors/', ...morePaths]))
    await test.step(`/${path}`, async () => {
      await page.goto(path);
      await atEachWidth(page, () => readLines(page));
    });
});
