/** Checks that long lines of code wrap between words on a phone, and keep their indentation. */

import { isSoak, soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { readCard } from '../../src/generator/programs/card-files.ts';
import { cell, editorOf, openEditor, rewrite } from './cell-card.ts';
import { expect, phone, test } from './fixtures.ts';
import { brokenWords, expectTidyWrapping, linesThatLoseTheirIndent } from './wrapped-code.ts';

test.use({ viewport: phone });

// each-step.spec.ts checks the wrapping on the steps' pages.
test('the Playground’s code wraps between its words', async ({ page }) => {
  await page.goto('playground/#typescript');
  await expectTidyWrapping(page);
  await expect(page.getByRole('combobox', { name: 'Built-in' })).toBeVisible();

  await test.step('the reader’s lines keep their words and their indents, in the editor and outside it', async () => {
    const card = cell(page, 'playground/own.ts');
    const { original } = readCard('first-breath/four-processes.ts');
    const comment = `      // ${'a long comment '.repeat(6)}\n`;
    await rewrite(card, () => comment + original.replace('execve|', 'execve|mount|'));
    await expect(card.locator('.line.own')).toContainText(['a long comment', 'execve|mount|']);
    expect(await linesThatLoseTheirIndent(card.locator('.line.own'))).toEqual([]);
    expect(await brokenWords(card.locator('[data-part="code"]'))).toEqual([]);
    await openEditor(card);
    await expect(editorOf(card)).toContainText('execve|mount|');
    expect(await brokenWords(editorOf(card))).toEqual([]);
    expect(await linesThatLoseTheirIndent(card.locator('.cm-line'))).toEqual([]);
  });
});

for (const hasTouch of [false, true])
  test.describe(hasTouch ? 'with touch' : 'without touch', () => {
    test.use({ hasTouch });
    for (const reducedMotion of ['reduce', 'no-preference'] as const)
      test(
        `the title page shows the whole command (motion: ${reducedMotion})`,
        soakUnless(hasTouch && reducedMotion === 'no-preference'),
        async ({ page }) => {
          await page.emulateMedia({ reducedMotion });
          await page.goto('');
          const line = page.getByRole('textbox', { name: 'A kubectl run or create command' });
          await expect(page.getByRole('button', { name: 'Follow it' })).toBeEnabled();
          for (const width of isSoak ? [320, 360, 390, 480, 768, 1024, 1440] : [320, 1024]) {
            await page.setViewportSize({ width, height: 844 });
            const hidden = await line.evaluate((field) =>
              Math.max(field.scrollWidth - field.clientWidth, field.scrollHeight - field.clientHeight - 1),
            );
            expect.soft(hidden, `at ${width}`).toBeLessThanOrEqual(0);
          }
        },
      );
  });
