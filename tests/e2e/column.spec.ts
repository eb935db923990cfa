/** Tests a step's layout: the picture fills the right column, and output and terminal stay with the text. */

import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { cell, run } from './cell-card.ts';
import { closeUpOf, liveCloseUp, openWarmUp, sideOf } from './close-up-controls.ts';
import { expect, overflow, phone, stepPages, test } from './fixtures.ts';
import { openContents } from './header.ts';
import { answerOf, resultOf, scorePage } from './run-column.ts';
import { inspectScreen } from './screen.ts';
import { kubectl, lastAnswer, terminalOf } from './terminal.ts';

const laptop = { width: 1280, height: 720 };
const smallest = { width: 1024, height: 640 };

test.use({ viewport: laptop });

test('on a laptop, a step’s picture controls, header, output and terminal all work', async ({ page }) => {
  await page.goto(scorePage);

  await test.step('the keyboard reaches the picture’s controls in five presses', async () => {
    const closeUp = await liveCloseUp(page);
    for (const key of ['Tab', 'Tab', 'Enter', 'Tab', 'Enter']) await page.keyboard.press(key);
    await expect(closeUp.locator('[data-setting] :focus, [data-setting]:focus')).toHaveCount(1);
    await expect(closeUp.locator('[data-upcoming]')).toHaveCount(0);
  });

  await test.step('the header shows the current step, and links to its neighbors and the table of contents', async () => {
    const header = page.getByRole('banner');
    await expect(header.locator('summary')).toContainText(/Step 14\s*Score/);
    await expect(header.getByRole('link', { name: 'Back' })).toHaveAttribute('href', /\bpending\/$/);
    await expect(header.getByRole('link', { name: 'Next' })).toHaveAttribute('href', /\bbind\/$/);
    const contents = await openContents(page);
    await expect(contents.getByRole('link', { name: /^Step \d+:/ })).toHaveCount(stepPages.length);
    for (const name of ['Step 11:', 'Step 29:', 'Playground', 'For instructors'])
      await expect(contents.getByRole('link', { name })).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
    await expect(contents.getByRole('navigation')).toBeHidden();
    await expect(header.locator('summary')).toBeFocused();
  });

  await test.step('“Original” switches the output and the picture together', async () => {
    const closeUp = await closeUpOf(page);
    await openWarmUp(page);
    await cell(page, 'steps/score.ts').getByRole('button', { name: 'Make this change' }).click();
    await expect(closeUp.locator('.close-up-caption')).toContainText('node-2 beats');
    await sideOf(closeUp, 'Original').click();
    await expect(answerOf(page)).toContainText('node-1');
    await expect(resultOf(page)).toContainText('node-1 has the highest total');
    await expect(closeUp.locator('.close-up-caption')).toContainText('node-1 wins');
    await expect(closeUp).toContainText('Showing the run without your change.');
    await sideOf(closeUp, 'Edited').click();
  });

  await test.step('the terminal shows a FailedScheduling event to its end, and can be as wide as the window', async () => {
    await kubectl(page, `run stuck --image nginx --overrides '{"spec":{"nodeSelector":{"disk":"tape"}}}'`);
    await expect(lastAnswer(page)).toContainText('created');
    await kubectl(page, 'describe pod stuck');
    await expect(lastAnswer(page)).toContainText('FailedScheduling');
    expect(await lastAnswer(page).evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(
      0,
    );
    await terminalOf(page).getByRole('button', { name: 'Wide', exact: true }).click();
    expect((await terminalOf(page).boundingBox())?.width).toBe(laptop.width);
  });
});

test('Run brings an exercise’s verdict into view, above its checks, output, drawing and hints', async ({
  page,
}) => {
  await page.goto('3-handoff/filter/');
  const card = cell(page, 'handoff/two-a-node.ts');
  for (const viewport of [phone, smallest, ...(isSoak ? [{ width: 1366, height: 768 }] : [])])
    await test.step(`${viewport.width} px`, async () => {
      await page.setViewportSize(viewport);
      await page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }));
      await run(card);
      await expect(card.locator('.close-up-caption')).toContainText('could run pod-7');
      await expect(answerOf(page)).toHaveText('Not solved yet. node-1 has 3 Pods.');
      await expect.poll(async () => (await inspectScreen(page, answerOf(page))).hidden).toEqual([]);
      await expect(page.locator('#picture')).not.toBeInViewport();
      await expect(card.getByText('Hint 2 of')).toBeHidden();

      const parts = ['.sentence', '.checks', '.output', '.result-picture', '.hint', '.card'];
      const boxes = await card.evaluate(
        (element, all) => all.map((part) => element.querySelector(part)?.getBoundingClientRect().toJSON()),
        parts,
      );
      const [code, tops] = [boxes.pop(), boxes.map(({ top }) => top)];
      expect(tops).toEqual(tops.toSorted((a, b) => a - b));
      if (viewport === phone) expect(boxes[0].top).toBeGreaterThanOrEqual(code.bottom);
      else expect(boxes[0].left).toBeGreaterThan(code.right);
      await expect.poll(() => overflow(page)).toBe(0);
    });
});
