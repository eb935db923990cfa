/** What axe finds, and what it cannot: the keyboard. */

import { site } from '../../src/explain/site.ts';
import { oneThenSoak } from '../soak.ts';
import { cell, openEditor, run } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import {
  desktop,
  expect,
  lookups,
  onePageOfEachKind,
  pages,
  phone,
  removeAlike,
  stepPages,
  test,
  violations,
} from './fixtures.ts';
import { kubectl, resultOf, score } from './run-column.ts';

test.use({ editor: 'device' });

const kinds = [
  ...onePageOfEachKind,
  ...lookups,
  'your-work/',
  'why/',
  'rehearsal/',
  'workbench/score/',
  'workbench/validate/',
  'recorded/',
  'simulated/',
  'source/trace/steps.ts/',
];

/** The pages take turns, so that both schemes are seen at both widths. */
const schemesFor = (index: number) =>
  index % 2 === 0 ? (['light', 'dark'] as const) : (['dark', 'light'] as const);

for (const [index, path] of kinds.entries())
  test(`axe finds nothing in /${path}`, async ({ page }) => {
    test.slow(); // A step has some thousand elements, and axe looks at each several times.
    const [onDesktop, onPhone] = schemesFor(index);
    await page.setViewportSize(desktop);
    await page.emulateMedia({ colorScheme: onDesktop });
    await page.goto(path);
    await removeAlike(page);
    expect(await violations(page), `${onDesktop}, desktop`).toEqual([]);
    await page.emulateMedia({ colorScheme: onPhone });
    await page.setViewportSize(phone);
    expect(await violations(page, { again: true }), `${onPhone}, phone`).toEqual([]);
  });

// Only the text and its close-up differ from the pages above.
for (const [index, path] of [...pages, ...stepPages].filter((path) => !kinds.includes(path)).entries())
  test(`axe finds nothing in the text of /${path}`, { tag: '@soak' }, async ({ page }) => {
    await page.setViewportSize(index % 4 < 2 ? desktop : phone);
    await page.emulateMedia({ colorScheme: schemesFor(index)[0] });
    await page.goto(path);
    await removeAlike(page);
    expect(await violations(page, { part: 'main' })).toEqual([]);
  });

for (const [editor, details] of oneThenSoak(['monaco', 'codemirror'] as const))
  test(`axe finds nothing with ${editor}, a result and kubectl open`, details, async ({ page }) => {
    test.slow();
    await chooseEditor(page, editor);
    await page.setViewportSize(desktop);
    await page.goto(score);
    await removeAlike(page);
    const card = cell(page, 'steps/score.ts');
    await run(card);
    await expect(resultOf(page)).toContainText('node-1 wins by 3 points');
    await expect(await kubectl(page, 'get pods')).toContainText('nginx');
    await openEditor(card);
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme });
      expect(await violations(page), colorScheme).toEqual([]);
    }
    await page.keyboard.press('Escape');
    await page.setViewportSize(phone);
    await page.getByRole('textbox', { name: 'kubectl command' }).focus();
    expect(await violations(page), 'phone').toEqual([]);
  });

test('the first Tab offers to skip to the text', async ({ page }) => {
  await page.goto('2-gate/');
  await page.keyboard.press('Tab');
  const skip = page.getByRole('link', { name: 'Skip to the text' });
  await expect(skip).toBeFocused();
  await expect(skip).toBeInViewport();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('main')).toBeFocused();
});

for (const viewport of [desktop, phone])
  test(`${viewport.width} px: a skip link leads to the terminal, and Escape leads back`, async ({ page }) => {
    await page.setViewportSize(viewport);
    const skip = page.getByRole('link', { name: 'Skip to the terminal' });
    for (const path of ['1-client/tcp-and-tls/', '0-prologue/', 'playground/']) {
      await page.goto(path);
      await page.keyboard.press('Tab');
      await page.keyboard.press('Tab');
      // A step first offers to skip to its picture.
      if (stepPages.includes(path)) await page.keyboard.press('Tab');
      await expect(skip, path).toBeFocused();
      await expect(skip, path).toBeInViewport({ ratio: 1 });
      await page.keyboard.press('Enter');
      const line = page.getByRole('textbox', { name: 'kubectl command' });
      await expect(line, path).toBeFocused();
      await expect(line, path).toBeInViewport({ ratio: 1 });
      await page.keyboard.press('Escape');
      await expect(skip, path).toBeFocused();
    }
    await page.goto('glossary/');
    await expect(skip).toHaveCount(0);
  });

test('the header’s links are reached by Tab, in reading order, and show it', async ({ page }) => {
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
    expect.stringMatching(new RegExp(`14 of ${stepPages.length}\\s*Score`)),
    'Next',
    'Search',
  ]);
});

test('the contents are one stop until they’re opened, and axe finds nothing in them', async ({ page }) => {
  await page.setViewportSize(desktop);
  await page.goto('3-handoff/score/');
  await page.getByRole('banner').locator('summary').press('Enter');
  expect(await violations(page, { part: 'header.bar' })).toEqual([]);
  await page.keyboard.press('Tab');
  await expect(page.getByRole('banner').getByRole('link', { name: 'The story' })).toBeFocused();
  // The steps come after the menu and the theme's button.
  await page.getByRole('button', { name: 'Theme' }).focus();
  for (const key of ['Tab', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(page).toHaveURL(/1-client\/command-line\/$/);
});
