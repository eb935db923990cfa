/** A step's page: the picture has the right column to itself, and output and the terminal stay with the text. */

import type { Locator, Page } from '@playwright/test';
import { bookSteps } from '../../src/build/book/steps.ts';
import { cell, outputOf, run, runBy } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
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

test.use({ viewport: laptop, reducedMotion: 'reduce' });

/** The figure is inside the window, nothing covers it, nothing in it has to be scrolled to, and its text has 13 px. */
async function expectWhole(closeUp: Locator): Promise<void> {
  await expect(closeUp).not.toHaveAttribute('aria-busy');
  await expect(closeUp).toBeInViewport({ ratio: 0.999 });
  const measure = () =>
    closeUp.evaluate((figure) => {
      const drawing = figure.querySelector<SVGSVGElement>('.close-up-stage > svg');
      const { left, right, top, bottom } = figure.getBoundingClientRect();
      const corners = [left + 4, right - 4].flatMap((x) => [top + 4, bottom - 4].map((y) => [x, y] as const));
      return {
        hiddenPixels: Math.max(0, figure.scrollHeight - figure.clientHeight - 1),
        isReadable: 14 * (drawing?.getScreenCTM()?.a ?? 1) >= 13,
        isCovered: corners.some(([x, y]) => !figure.contains(document.elementFromPoint(x, y))),
      };
    });
  await expect.poll(measure).toEqual({ hiddenPixels: 0, isReadable: true, isCovered: false });
}

for (const { name, number, path } of bookSteps())
  test(`step ${number}: after Run, the suggested change and a command, the controls, the whole picture and the newest output are on the screen`, async ({
    page,
  }) => {
    await chooseEditor(page, 'codemirror');
    await page.setViewportSize(smallest);
    await page.goto(path);
    const closeUp = await liveCloseUp(page);
    await expectWhole(closeUp);
    await page.setViewportSize(laptop);

    const card = cell(page, `steps/${name}.ts`);
    const toCode = page.getByRole('link', { name: 'Edit the code' });
    await expect(toCode).toBeInViewport({ ratio: 1 });
    await toCode.click();
    await expect(card.locator('.cm-editor, .monaco-editor').first()).toBeInViewport();
    const controls = await closeUp.locator('[data-setting]').count();
    for (const button of ['Run', 'Make this change']) {
      await runBy(card, () => card.getByRole('button', { name: button, exact: true }).click());
      await expect(closeUp.locator('.close-up-name p')).toHaveText(
        button === 'Run' ? '' : 'Showing your changes.',
      );
      await expect(closeUp.locator('[data-setting]:visible')).toHaveCount(controls);
      await expect(closeUp.locator('.close-up-stage > svg')).toBeVisible();
    }
    await expect(card.getByRole('button', { name: 'Make this change' })).toBeHidden();
    await expect(card.locator('.task-bar')).toContainText('Warm-up, done');
    await expect(answerOf(page)).toContainText('With your change');
    await expect(answerOf(page)).toBeInViewport({ ratio: 0.99 });
    await expect(outputOf(card)).toBeInViewport();
    await expectWhole(closeUp);

    await kubectl(page, 'get pods -o wide');
    await expect(lastAnswer(page)).toHaveAttribute('data-exit-code');
    // A wide table scrolls sideways, so it's enough that its start is there.
    await expect(lastAnswer(page)).toBeInViewport();
    expect((await look(page)).overlaps).toEqual([]);
    await expectWhole(closeUp);
  });

for (const { number, path } of bookSteps())
  test(`step ${number}: the first screen has at most 20 controls`, async ({ page }) => {
    await page.goto(path);
    await liveCloseUp(page);
    // The steps with a reader's plugin or hook also count the links in their sentences.
    const links = [7, 9, 13, 14].includes(number) ? 'a[href]' : 'a[href]:not(p:not(.close-up *) a)';
    const controls = await page.locator(`${links}, button, input, select, summary, textarea`).evaluateAll(
      (all) =>
        all.filter((control) => {
          const { top, bottom } = control.getBoundingClientRect();
          return control.checkVisibility() && bottom > 0 && top < innerHeight;
        }).length,
    );
    expect(controls).toBeLessThanOrEqual(20);
  });

test('the header says where you are, and leads back, on, and to the rest of the book', async ({ page }) => {
  await page.goto(score);
  const header = page.getByRole('banner');
  await expect(header.locator('summary')).toContainText(new RegExp(`14 of ${stepPages.length}\\s*Score`));
  await expect(header.getByRole('link', { name: 'Back' })).toHaveAttribute('href', /\bfilter\/$/);
  await expect(header.getByRole('link', { name: 'Next' })).toHaveAttribute('href', /\bbind\/$/);
  const contents = await openContents(page);
  await expect(contents.getByRole('link', { name: /^Step \d+:/ })).toHaveCount(stepPages.length);
  for (const name of ['Step 28: A node dies', 'Rehearsal', 'Mysteries', 'Playground'])
    await expect(contents.getByRole('link', { name })).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Escape');
  await expect(contents.getByRole('navigation')).toBeHidden();
  await expect(header.locator('summary')).toBeFocused();
});

test('the keyboard reaches the picture’s controls in five presses', async ({ page }) => {
  await page.goto(score);
  const closeUp = await liveCloseUp(page);
  for (const key of ['Tab', 'Tab', 'Enter', 'Tab', 'Tab']) await page.keyboard.press(key);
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
