/** Accessibility tests: automated checks with axe, and keyboard navigation, which axe can't check. */

import { isSoak, oneThenSoak, soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Page } from '@playwright/test';
import { site } from '../../src/explain/site.ts';
import { cell, openEditor, run } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { holdBackCompiler } from './editors.ts';
import {
  desktop,
  expect,
  findAxeViolations,
  onePageOfEachKind,
  overflow,
  pages,
  phone,
  puzzlePages,
  referencePages,
  removeRepetitiveContent,
  smallest,
  stepPages,
  test,
} from './fixtures.ts';
import { kubectl, resultOf, scorePage } from './run-column.ts';
import { requestsToOtherHosts } from './steady-page.ts';

test.use({ editor: 'device' });

const representativePages = [
  ...onePageOfEachKind,
  ...referencePages,
  'your-work/',
  'first-day/pending/',
  'why/',
  'rehearsal/',
  'workbench/score/',
  'workbench/validate/',
  'recorded/',
  'simulated/',
  'source/trace/#steps.ts:L1',
];

/** Returns the color schemes for desktop and phone. They alternate by page, to cover all combinations. */
const schemesFor = (index: number) =>
  index % 2 === 0 ? (['light', 'dark'] as const) : (['dark', 'light'] as const);

/**
 * Speeds up axe by removing sections, list items, rows and paragraphs that have the same structure as an
 * earlier sibling.
 */
const removeRepeats = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const kindOf = (element: Element): string => `${element.tagName} ${element.classList}`;
    for (const list of document.querySelectorAll('main, main *')) {
      const seen = new Set<string>();
      for (const entry of list.querySelectorAll(':scope > :is(section, article, li, tr, p)')) {
        const shape = [...new Set([entry, ...entry.querySelectorAll('*')].map(kindOf))].sort().join();
        if (seen.has(shape)) entry.remove();
        seen.add(shape);
      }
    }
  });

/** Pages that other tests already check with axe. */
const checkedInUse = ['', scorePage, 'lab/', 'playground/', 'rehearsal/'];
/** Pages that are built like /workbench/score/, /errors/, /guides/cli/ or /reference/controllers/. A soak run adds them. */
const alike = [
  'workbench/validate/',
  'source/',
  'about/',
  'extras/',
  'glossary/',
  'guides/',
  'reference/',
  'engine-tour/',
  'kubernetes-source/',
  'claims/',
  'licenses/',
  'simulated/',
];
const sampled = representativePages.filter(
  (path) => !checkedInUse.includes(path) && (isSoak || !alike.includes(path)),
);
const PAGES_PER_TEST = 8;

for (let first = 0; first < sampled.length; first += PAGES_PER_TEST) {
  const paths = sampled.slice(first, first + PAGES_PER_TEST);
  test(`/${paths[0]} to /${paths.at(-1)}: each fits 320 px, contacts no other host, and passes axe`, async ({
    page,
  }) => {
    const foreign = requestsToOtherHosts(page);
    for (const [index, path] of paths.entries())
      await test.step(`/${path}`, async () => {
        await page.setViewportSize(smallest);
        await page.emulateMedia({ colorScheme: schemesFor(index)[0] });
        await page.goto(path);
        expect.soft(await overflow(page), path).toBeLessThanOrEqual(0);
        await removeRepetitiveContent(page);
        await removeRepeats(page);
        await page.setViewportSize(index % 4 < 2 ? desktop : phone);
        expect.soft(await findAxeViolations(page), path).toEqual([]);
      });
    expect(foreign).toEqual([]);
  });
}

for (const [index, path] of representativePages.entries())
  test(`/${path} has no axe violations at desktop or phone width`, { tag: '@soak' }, async ({ page }) => {
    test.slow(); // A step has some thousand elements, and axe looks at each several times.
    const [onDesktop, onPhone] = schemesFor(index);
    await page.setViewportSize(desktop);
    await page.emulateMedia({ colorScheme: onDesktop });
    await page.goto(path);
    await removeRepetitiveContent(page);
    expect(await findAxeViolations(page), `${onDesktop}, desktop`).toEqual([]);
    await page.emulateMedia({ colorScheme: onPhone });
    await page.setViewportSize(phone);
    expect(await findAxeViolations(page, { again: true }), `${onPhone}, phone`).toEqual([]);
  });

// For the remaining pages, only check <main>, since the rest is the same as on the pages above.
for (const [index, path] of [...pages, ...stepPages, ...puzzlePages]
  .filter((path) => !representativePages.includes(path))
  .entries())
  test(`the main content of /${path} has no axe violations`, { tag: '@soak' }, async ({ page }) => {
    await page.setViewportSize(index % 4 < 2 ? desktop : phone);
    await page.emulateMedia({ colorScheme: schemesFor(index)[0] });
    await page.goto(path);
    await removeRepetitiveContent(page);
    expect(await findAxeViolations(page, { part: 'main' })).toEqual([]);
  });

const editors = (['monaco', 'codemirror'] as const).flatMap((editor) =>
  [1, 0].map((turn) => [editor, ...schemesFor(turn)] as const),
);

for (const [[editor, onDesktop, onPhone], details] of oneThenSoak(editors))
  test(
    `a step has no axe violations with ${editor}, a result and the terminal open (${onDesktop} theme)`,
    details,
    async ({ page }) => {
      await page.emulateMedia({ colorScheme: onDesktop });
      await chooseEditor(page, editor);
      await holdBackCompiler(page);
      await page.setViewportSize(desktop);
      await page.goto(scorePage);
      await removeRepetitiveContent(page);
      const card = cell(page, 'steps/score.ts');
      await run(card);
      await expect(resultOf(page)).toContainText('node-1 wins by 3 points');
      await expect(await kubectl(page, 'get pods')).toContainText('nginx');
      await openEditor(card);
      expect(await findAxeViolations(page), 'desktop').toEqual([]);
      await page.emulateMedia({ colorScheme: onPhone });
      await page.keyboard.press('Escape');
      await page.setViewportSize(phone);
      await page.getByRole('textbox', { name: 'kubectl command' }).focus();
      expect(await findAxeViolations(page), 'phone').toEqual([]);
    },
  );

for (const [index, path] of ['1-client/tcp-and-tls/', 'playground/', '0-prologue/'].entries())
  for (const [turn, viewport] of [phone, desktop].entries())
    test(
      `/${path}, ${viewport.width} px: a skip link leads to the terminal, and Escape leads back`,
      soakUnless(index === 0 && turn === 0),
      async ({ page }) => {
        await page.setViewportSize(viewport);
        await page.goto(path);
        await page.keyboard.press('Tab');
        await page.keyboard.press('Tab');
        // A step first offers to skip to its picture.
        if (stepPages.includes(path)) await page.keyboard.press('Tab');
        const skip = page.getByRole('link', { name: 'Skip to the terminal' });
        await expect(skip).toBeFocused();
        await expect(skip).toBeInViewport({ ratio: 1 });
        await page.keyboard.press('Enter');
        const line = page.getByRole('textbox', { name: 'kubectl command' });
        await expect(line).toBeFocused();
        await expect(line).toBeInViewport({ ratio: 1 });
        await page.keyboard.press('Escape');
        await expect(skip).toBeFocused();
      },
    );

test('Tab reaches the header’s links in reading order, and each gets a focus outline', async ({ page }) => {
  await page.setViewportSize(desktop);
  await page.goto('3-handoff/score/');
  const reached: (string | null)[] = [];
  for (const _ of 'skip skip skip title back contents next search'.split(' ')) {
    await page.keyboard.press('Tab');
    const focused = page.locator(':focus');
    reached.push(await focused.evaluate((element) => element.ariaLabel ?? element.textContent.trim()));
    expect(await focused.evaluate((element) => getComputedStyle(element).outlineStyle), reached.join()).toBe(
      'solid',
    );
  }
  expect(reached).toEqual([
    'Skip to the text',
    'Skip to the picture',
    'Skip to the terminal (Alt+K)',
    site.name,
    'Back',
    expect.stringMatching(/Step 14\s*Score/),
    'Next',
    'Search',
  ]);
});

test('the glossary’s header works by keyboard', async ({ page }) => {
  await page.setViewportSize(desktop);
  await page.goto('glossary/');
  await removeRepetitiveContent(page);

  await test.step('the first Tab offers to skip to the text, and there’s no terminal to skip to', async () => {
    await expect(page.getByRole('link', { name: 'Skip to the terminal' })).toHaveCount(0);
    await page.keyboard.press('Tab');
    const skip = page.getByRole('link', { name: 'Skip to the text' });
    await expect(skip).toBeFocused();
    await expect(skip).toBeInViewport();
    await page.keyboard.press('Enter');
    await expect(page.getByRole('main')).toBeFocused();
  });

  await test.step('the table of contents opens, passes axe, and works with Tab', async () => {
    await page.getByRole('banner').locator('summary').press('Enter');
    expect(await findAxeViolations(page, { part: 'header.bar' })).toEqual([]);
    await page.keyboard.press('Tab');
    const link = (name: string | RegExp) => page.getByRole('banner').getByRole('link', { name });
    for (const name of [/^1 kubectl/, /^2 /, /^3 /, /^4 /, /^5 nginx/, 'Part 2: The full cluster']) {
      await expect(page.locator(':focus').and(link(name))).toBeVisible();
      await page.keyboard.press('Tab');
    }
    await page.keyboard.press('Enter');
    await expect(page).toHaveURL(/first-day\/$/);
  });
});
