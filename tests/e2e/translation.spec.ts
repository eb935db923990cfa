/** Tests pages under a fake translator that, like Chrome's, replaces text nodes with `<font>` elements. */
import type { Locator, Page } from '@playwright/test';
import { cell, outputOf, pageOf, rewrite, run, statusOf } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { kubectl } from './terminal.ts';

/** "Translates" the page to uppercase, including text added later. Returns a function that undoes it. */
async function translate(page: Page): Promise<() => Promise<void>> {
  const translator = await page.evaluateHandle(() => {
    const originals = new Map<Element, string>();
    let hasChanged = true;
    new MutationObserver(() => (hasChanged = true)).observe(document.body, {
      subtree: true,
      childList: true,
      characterData: true,
    });
    const timer = setInterval(() => {
      if (!hasChanged) return;
      hasChanged = false;
      const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
      const texts: Text[] = [];
      while (walker.nextNode()) texts.push(walker.currentNode as Text);
      for (const text of texts) {
        if (
          !text.data.trim() ||
          text.parentElement?.closest('font, script, style, textarea, [translate="no"]')
        )
          continue;
        const font = document.createElement('font');
        font.appendChild(document.createElement('font')).textContent = text.data.toUpperCase();
        originals.set(font, text.data);
        text.before(font);
        text.remove();
      }
    }, 100);
    return () => {
      clearInterval(timer);
      for (const [font, text] of originals) font.replaceWith(text);
    };
  });
  await expect(page.locator('h1 font').first()).toBeAttached();
  return () => translator.evaluate((showOriginal) => showOriginal());
}

const textOf = async (part: Locator): Promise<string> => ((await part.textContent()) ?? '').toUpperCase();

test('a browser-translated step still updates after a run, and its code and names stay untranslated', async ({
  page,
  context,
}) => {
  const file = 'steps/score.ts';
  const english = await context.newPage();
  for (const each of [english, page]) await each.goto(pageOf(file));
  const showOriginal = await translate(page);
  await expect(
    page.locator('main p:visible', { hasText: /\bTHE\b.*\b(?:Pod|node-1)\b/ }).first(),
  ).toBeVisible();
  await expect(cell(page, file).locator('pre font')).toHaveCount(0);

  const parts = (each: Page) => [
    statusOf(cell(each, file)),
    outputOf(cell(each, file)),
    each.locator('.close-up-top'),
    each.locator('.close-up-picture'),
    each.locator('.close-up-caption'),
  ];
  const changes = [
    (text: string) => text.replace('.why);', "$&\nthrow new Error('oops');"),
    (text: string) => text.replace("Toleration', weight: 3", "Toleration', weight: 0"),
  ];
  for (const change of changes) {
    for (const each of [english, page]) {
      await rewrite(cell(each, file), change);
      await cell(each, file).locator('[data-action="run"]').click();
    }
    await expect(async () => {
      expect(await statusOf(cell(english, file)).textContent()).toMatch(/^(?:Ran|Stopped)/);
      const [ours, theirs] = [page, english].map((each) => Promise.all(parts(each).map(textOf)));
      expect(await ours).toEqual(await theirs);
      expect(await statusOf(cell(page, file)).locator('> font').count()).toBe(1);
    }).toPass();
  }
  await expect(outputOf(cell(page, file)).locator(':is(pre, table) font')).toHaveCount(0);
  await expect(page.locator('.close-up-caption')).toContainText(/node-\d WINS BY \d/);

  await showOriginal();
  expect(await page.locator('h1').textContent()).toBe(await english.locator('h1').textContent());
  expect(await statusOf(cell(page, file)).textContent()).toBe(
    await statusOf(cell(english, file)).textContent(),
  );
  await run(cell(page, file));

  await test.step('the terminal’s commands and answers aren’t translated', async () => {
    await kubectl(page, 'get nodes');
    await expect(page.locator('#terminal .entry')).toContainText('control-plane');
    await translate(page);
    await expect(page.locator('#terminal .entry font')).toHaveCount(0);
  });
});
