/** A step's page: the picture has the right column to itself, and output and the terminal stay with the text. */

import type { Page } from '@playwright/test';
import { cell, outputOf, run } from './cell-card.ts';
import { closeUpOf, liveCloseUp, setControl } from './close-up-controls.ts';
import { expect, overflow, phone, stepPages, test } from './fixtures.ts';
import { openContents } from './header.ts';
import {
  answerOf,
  openMap,
  playerOf,
  resultOf,
  runWithNode3,
  score,
  scrubberOf,
  wordsOf,
} from './run-column.ts';
import { look } from './screen.ts';
import { kubectl, lastAnswer, terminalOf } from './terminal.ts';

const laptop = { width: 1280, height: 720 };
const smallest = { width: 1024, height: 640 };

test.use({ viewport: laptop });

test('the header says where you are, and leads back, on, and to the rest of the book', async ({ page }) => {
  await page.goto(score);
  const header = page.getByRole('banner');
  await expect(header.locator('summary')).toContainText(new RegExp(`14 of ${stepPages.length}\\s*Score`));
  await expect(header.getByRole('link', { name: 'Back' })).toHaveAttribute('href', /\bfilter\/$/);
  await expect(header.getByRole('link', { name: 'Next' })).toHaveAttribute('href', /\bbind\/$/);
  const contents = await openContents(page);
  await expect(contents.getByRole('link', { name: /^Step \d+:/ })).toHaveCount(stepPages.length);
  for (const name of ['Step 28: A node dies', 'Scheduler plugin', 'Extras', 'For instructors'])
    await expect(contents.getByRole('link', { name })).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(contents.getByRole('navigation')).toBeHidden();
  await expect(header.locator('summary')).toBeFocused();
});

test('the keyboard reaches the picture’s controls in five presses', async ({ page }) => {
  await page.goto(score);
  const closeUp = await liveCloseUp(page);
  for (const key of ['Tab', 'Tab', 'Enter', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(closeUp.locator('[data-setting] :focus, [data-setting]:focus')).toHaveCount(1);
});

test('“Without it” switches the output and the picture together', async ({ page }) => {
  await page.goto(score);
  const closeUp = await closeUpOf(page);
  await cell(page, 'steps/score.ts').getByRole('button', { name: 'Make this change' }).click();
  await expect(closeUp.locator('.close-up-caption')).toContainText('node-2 beats');
  await resultOf(page).getByRole('button', { name: 'Without it' }).click();
  await expect(answerOf(page)).toContainText('node-1');
  await expect(resultOf(page)).toContainText('node-1 has the highest total');
  await expect(closeUp.locator('.close-up-caption')).toContainText('node-1 wins');
  await expect(closeUp).toContainText('Showing the run without your change.');
});

test('a control’s run updates the program’s output, and moves nothing', async ({ page }) => {
  await page.goto(score);
  const closeUp = await closeUpOf(page);
  const scrolled = await page.evaluate(() => scrollY);
  await setControl(closeUp, 'taintWeight', 1, 'mouse');
  await expect(outputOf(cell(page, 'steps/score.ts'))).toContainText('197');
  expect(await page.evaluate(() => scrollY)).toBe(scrolled);
  await expect(terminalOf(page).getByRole('button', { expanded: false })).toBeVisible();
});

const mapLoads = (page: Page): Promise<boolean> =>
  page.evaluate(() =>
    performance.getEntriesByType('resource').some(({ name }) => /\/show-player\.[\w-]+\.js/.test(name)),
  );

for (const viewport of [laptop, phone])
  test(`${viewport.width} px: the map loads when it’s opened, shows the step’s run, and Escape closes it`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.goto(score);
    await run(cell(page, 'steps/score.ts'));
    await expect(playerOf(page)).toBeHidden();
    expect(await mapLoads(page)).toBe(false);
    await openMap(page);
    await expect(wordsOf(page)).toHaveText('The scheduler places a Pod');
    expect(await mapLoads(page)).toBe(true);
    await expect(scrubberOf(page)).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('Escape');
    await expect(playerOf(page)).toBeHidden();
    const name = viewport === phone ? 'Enlarge the picture' : 'Picture menu';
    await expect(page.getByRole('button', { name })).toBeFocused();
  });

test('on a phone, the picture leaves after the ending, and the output is in view after a run', async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await page.goto(score);
  const closeUp = await closeUpOf(page);
  const card = await runWithNode3(page);
  await expect(closeUp).not.toBeInViewport();
  await expect(answerOf(page)).toBeInViewport({ ratio: 1 });
  await expect(card.getByRole('button', { name: 'Run', exact: true })).toBeInViewport({ ratio: 1 });
});

for (const viewport of [{ width: 1366, height: 768 }, smallest, phone])
  test(`${viewport.width} px: Run brings an exercise’s verdict into view, above its checks, output, drawing and hints`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport);
    await page.goto('3-handoff/filter/');
    const card = cell(page, 'handoff/two-a-node.ts');
    await run(card);
    await expect(card.locator('.close-up-caption')).toContainText('could run pod-7');
    await expect(answerOf(page)).toHaveText('Not solved yet. node-1 has 3 Pods.');
    await expect.poll(async () => (await look(page, answerOf(page))).hidden).toEqual([]);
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
    expect(await overflow(page)).toBe(0);
  });

test('a wide terminal shows a FailedScheduling event to its end', async ({ page }) => {
  await page.goto('0-prologue/');
  await kubectl(page, `run stuck --image nginx --overrides '{"spec":{"nodeSelector":{"disk":"tape"}}}'`);
  await expect(lastAnswer(page)).toContainText('created');
  await kubectl(page, 'describe pod stuck | tail -3');
  await expect(lastAnswer(page)).toContainText('FailedScheduling');
  const hiddenPixels = (): Promise<number> =>
    lastAnswer(page).evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth);
  expect(await hiddenPixels()).toBeGreaterThan(0);
  await terminalOf(page).getByRole('button', { name: 'Wide', exact: true }).click();
  await expect.poll(hiddenPixels).toBe(0);
  expect((await terminalOf(page).boundingBox())?.width).toBe(laptop.width);
});
