/** A step's program: readers click in it and type, and the picture follows. */
import type { Locator, Page } from '@playwright/test';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { cell, codeOf, editorOf, openEditor, outputOf, rewrite, run, statusOf } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { clockOf, closeUpOf, goalOf, scrollToMiddle, setControl } from './close-up-controls.ts';
import { asReader, expect, holdBack, test } from './fixtures.ts';
import { score } from './run-column.ts';

// A picture then waits at its start, and cuts to the end of each new run.
test.use({ ...asReader, reducedMotion: 'reduce' });

async function open(page: Page): Promise<{ card: Locator; closeUp: Locator; caption: Locator }> {
  await page.goto(score);
  const closeUp = await closeUpOf(page);
  return { card: cell(page, 'steps/score.ts'), closeUp, caption: closeUp.locator('.close-up-caption') };
}

/** Clicks just before the 0 that the other nodes get. */
const clickBeforeZero = (card: Locator): Promise<void> =>
  card
    .locator('.line', { hasText: '100 : 0;' })
    .getByText('0', { exact: true })
    .click({ position: { x: 1, y: 8 } });

for (const editor of ['monaco', 'codemirror'] as const)
  test(`${editor}: keys count before the editor has loaded, nothing moves, and the picture follows`, async ({
    page,
  }) => {
    await chooseEditor(page, editor);
    const release = await holdBack(page, /monaco|codemirror/);
    const { card, closeUp, caption } = await open(page);
    await scrollToMiddle(card.locator('.code'));
    await clickBeforeZero(card);
    const placeOf = async (part: Locator) => (await part.boundingBox()) ?? { x: Number.NaN, y: Number.NaN };
    const before = await placeOf(card.locator('.setting:visible').last());
    const code = await placeOf(card.locator('.text'));
    await page.keyboard.type('node.name === ');
    await expect(outputOf(card)).toContainText('whole number');
    await expect(closeUp).toContainText('This is the last run that worked.');

    release();
    await expect(editorOf(card).locator(':focus')).toBeAttached();
    // Monaco replaces a line's elements when its colors arrive.
    await expect(async () => {
      const after = await placeOf(card.locator('.setting:visible').last());
      expect(Math.hypot(after.x - before.x, after.y - before.y)).toBeLessThan(2);
    }).toPass();
    expect(await placeOf(card.locator('.text'))).toEqual(code);
    await page.keyboard.insertText("'node-2' ? 50 : ");
    await expect(caption).toHaveText('node-2 beats node-1 by 147 points, thanks to your plugin.');
    await expect(card.locator('.calls')).toContainText('node-2 → 50');
  });

test('an endless loop doesn’t stop the reader from typing', async ({ page }) => {
  await chooseEditor(page, 'codemirror');
  const { card, caption } = await open(page);
  await clickBeforeZero(card);
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  const loop = '(() => { for (;;); })() + ';
  await page.keyboard.insertText(loop);
  await expect(statusOf(card)).toHaveText('Running…');
  for (const _ of loop) await page.keyboard.press('Backspace');
  await page.keyboard.insertText("node.name === 'node-2' ? 9 : ");
  await expect(caption).toContainText('node-2 beats node-1');
});

test('a typed run doesn’t see what the runs before it left behind', async ({ page }) => {
  await chooseEditor(page, 'codemirror');
  const { card } = await open(page);
  await clickBeforeZero(card);
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  await page.keyboard.insertText('(globalThis.n ??= 0, globalThis.n++) + ');
  for (const added of [10, 20, 30, 40]) {
    await page.keyboard.insertText('10 + ');
    await expect(card.locator('.calls')).toContainText(`→ ${added}`);
  }
});

test('a time-out says that the program took too long, and offers more time', async ({ page }) => {
  await chooseEditor(page, 'codemirror');
  const { card, closeUp } = await open(page);
  await clickBeforeZero(card);
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  await page.keyboard.insertText(
    '((end) => { while (performance.now() < end); })(performance.now() + (node.name === "node-2" ? 7000 : 0)) ?? 7 + ',
  );
  await expect(closeUp).toContainText('Your program took too long.');
  await expect(statusOf(card)).toHaveText('Took too long');
  await closeUp.getByRole('button', { name: 'Give it 30 s' }).click();
  await expect(card.locator('.calls')).toContainText('node-2 → 7');
  await expect(closeUp).not.toContainText('too long');
});

test('the call that’s playing is lit in the card and in the picture', async ({ page }) => {
  const { card, closeUp } = await open(page);
  await setControl(closeUp, 'favorite', 'node-3', 'mouse');
  await clockOf(closeUp).press('ArrowLeft');
  await expect(card.locator('.calls [aria-current]')).toHaveText('node-3 → 100');
  await expect(closeUp.locator('[data-call]')).toHaveText('node-3 → 100');
});

test('without a value, only its control goes, and the goal still counts', async ({ page }) => {
  const { card, closeUp } = await open(page);
  await rewrite(card, (text) => text.replace(' === favorite', ".endsWith('3')"));
  await run(card);
  await expect(closeUp.locator('[data-setting]')).toHaveCount(2);
  await setControl(closeUp, 'yourWeight', 4, 'mouse');
  await expect(goalOf(page)).toContainText('Done:');
});

test('a program from a link waits for Run, even after the reader has typed in it', async ({ page }) => {
  await chooseEditor(page, 'codemirror');
  await page.clock.install();
  await page.goto(
    `${score}${await encodeLink({ cell: 'steps/score.ts', code: "console.log('from a link');\n" })}`,
  );
  const card = cell(page, 'steps/score.ts');
  await card.getByText('from a link').click();
  await page.keyboard.press('End');
  await page.keyboard.type(' ');
  await expect.poll(() => codeOf(card)).toContain('; ');
  await page.clock.runFor(2_000);
  await expect(card.locator('.result')).toHaveCount(0);
  await expect(statusOf(card)).not.toHaveText('Running…');
  await run(card);
  await expect(outputOf(card)).toContainText('from a link');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 660 }, hasTouch: true, isMobile: true });

  test('the changed line, the result and the picture are on one screen', async ({ page }) => {
    const { card } = await open(page);
    await card.getByText("'none'", { exact: true }).last().tap();
    await expect(editorOf(card).locator(':focus')).toBeAttached();
    await page.keyboard.press('End');
    for (const _ of "none';") await page.keyboard.press('Backspace');
    await page.keyboard.insertText("node-2';");
    const small = page.locator('#picture');
    await expect(small).toContainText('node-2 beats node-1');
    await expect(small).toBeInViewport({ ratio: 0.99 });
    await expect(card.locator('.setting', { hasText: 'node-2' })).toBeInViewport({ ratio: 1 });
  });

  test('typing brings the cursor’s line out from under the pinned picture', async ({ page }) => {
    const { card } = await open(page);
    await openEditor(card, 'tap');
    const line = card.locator('.cm-line').first();
    const gapBelowPicture = async (): Promise<number> => {
      const [text, picture] = [await line.boundingBox(), await page.locator('#picture').boundingBox()];
      return (text?.y ?? Number.NaN) - (picture?.y ?? 0) - (picture?.height ?? 0);
    };
    await line.evaluate((element) => scrollBy(0, element.getBoundingClientRect().top - 150));
    await expect.poll(gapBelowPicture).toBeLessThan(0);
    await page.keyboard.type(' ');
    await expect.poll(gapBelowPicture).toBeGreaterThanOrEqual(0);
  });
});
