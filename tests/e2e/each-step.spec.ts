/**
 * Checks that apply to every step's page. Loading a step and its engine takes longer than most checks, so
 * they share one visit. Each is a `test.step`, so that a failure names its check.
 */

import { isSoak, soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { type BookStep, bookSteps } from '../../src/generator/content/steps.ts';
import { cell, editorOf, outputOf, run } from './cell-card.ts';
import {
  changeAnyControl,
  closeUpOf,
  enlarge,
  expectFullyVisible,
  liveCloseUp,
  runNameOf,
  sideOf,
} from './close-up-controls.ts';
import { countRounds, runCell } from './downloaded.ts';
import { expect, firstVisit, overflow, phone, test } from './fixtures.ts';
import { expectTaskOnOneScreen } from './one-screen.ts';
import { readStep } from './read-step.ts';
import { answerOf } from './run-column.ts';
import { atEachWidth, laptop, readLines } from './screen.ts';
import { expectSteadyOnPhone } from './steady-page.ts';
import { kubectl, lastAnswer } from './terminal.ts';
import { wheelBriskly, wheelThrough } from './wheel-through.ts';
import { expectTidyWrapping } from './wrapped-code.ts';

test.use(firstVisit);

/**
 * The steps whose programs are also run and edited, chosen for their varied cards and pictures. `npm run soak`
 * does all. In Node.js, every-close-up.test.ts runs and draws each step's what-ifs, goals and suggested change.
 */
const EDITED = ['mutating-admission', 'rollout'];
/** The other steps that are read outside a soak run: some from each phase, with varied layouts. */
const READ = ['tcp-and-tls', 'validating-admission', 'filter', 'score', 'image-pull', 'runc'];
/** The step that gets every check outside a soak run. */
const THOROUGH = 'mutating-admission';

for (const step of bookSteps()) {
  const isEdited = isSoak || EDITED.includes(step.name);
  const isThorough = isSoak || step.name === THOROUGH;
  const title = `step ${step.number} (${step.name}) can be read${isEdited ? ', run and edited' : ''}`;
  test(title, soakUnless(isEdited || READ.includes(step.name)), async ({ page }) => {
    await page.addInitScript(countRounds);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await test.step('the page loads without overflow, layout shifts or requests to other hosts', () =>
      expectSteadyOnPhone(page, step.path));
    // With reduced motion, a picture waits at its start, and jumps to the end of each new run.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await test.step('on a phone, no text overlaps, and the code wraps between its words', async () => {
      await page.setViewportSize(phone);
      await readLines(page);
      await expectTidyWrapping(page);
    });
    await page.setViewportSize({ width: 1024, height: 640 });
    if (isEdited)
      await test.step('the first run needs at most three network round trips', () =>
        expectFewRounds(page, step));
    await test.step('the whole picture is visible in the smallest two-column window', async () => {
      await scrollToTop(page);
      await expectFullyVisible(await liveCloseUp(page));
    });
    await test.step('turning the wheel by 400 px shows each experiment while its answer is in view', async () => {
      await page.setViewportSize({ width: 1366, height: 768 });
      expect.soft(await page.evaluate(wheelBriskly, isEdited ? 25 : 100)).toEqual([]);
    });
    const expectOneScreen = (): Promise<void> =>
      test.step('at 1366 × 768, the task, its lines, Run and the verdict share a screen', () =>
        expectTaskOnOneScreen(page, step, { solves: isEdited }));
    if (!isEdited) return expectOneScreen();
    await test.step('the first screen has at most 20 controls', () => expectFewControls(page, step));

    if (isSoak) await atEachWidth(page, () => readLines(page));
    if (isSoak) await expectWheelToMissNothing(page, { width: 1440, height: 900 });
    if (isThorough) await expectWheelToMissNothing(page, { width: 1920, height: 1080 });
    await expectWheelToMissNothing(page, { width: 1366, height: 768 });
    await expectPicturesFollowText(page, step, { width: 1366, height: 768 });
    if (isThorough) await expectPicturesFollowText(page, step, { width: 390, height: 664 });

    await page.setViewportSize(laptop);
    if (isThorough)
      await test.step('“Edit the code” opens the editor, and Run keeps the picture', () =>
        expectEditor(page, step));
    const controls = await (await closeUpOf(page)).locator('[data-setting]').count();
    await expectOneScreen();
    await test.step('after the suggested change, the controls, the whole picture and the answer are on the screen', () =>
      expectAnswerInView(page, step, controls));
    if (!isThorough) return;
    await test.step('a terminal command’s output is on the screen', () => expectCommandInView(page));
    if (controls > 0)
      await test.step('after Reset, a control edits the program, and the picture fits a desktop and a phone', () =>
        expectControlToWork(page, step));
  });
}

const scrollToTop = (page: Page): Promise<void> =>
  page.evaluate(() => scrollTo({ top: 0, behavior: 'instant' }));

async function expectFewControls(page: Page, { number }: BookStep): Promise<void> {
  await page.setViewportSize(laptop);
  await expectFullyVisible(await liveCloseUp(page));
  await readLines(page);
  await expect(page.getByRole('link', { name: 'Edit the code' })).toBeInViewport({ ratio: 1 });
  // Links in paragraphs only count as controls on the steps where readers write a plugin or hook.
  const links = [7, 9, 13, 14].includes(number) ? 'a[href]' : 'a[href]:not(p:not(.close-up *) a)';
  const controls = await page.locator(`${links}, button, input, select, summary, textarea`).evaluateAll(
    (all) =>
      all.filter((control) => {
        // A hit test leaves out what the reader can't see, such as a skip link, or text behind the terminal's bar.
        const { x = 0, y = 0, width = 0 } = control.getClientRects()[0] ?? {};
        const isOnTop = control.contains(document.elementFromPoint(x + width / 2, Math.max(0, y) + 2));
        return control.checkVisibility({ visibilityProperty: true }) && isOnTop;
      }).length,
  );
  expect.soft(controls).toBeLessThanOrEqual(20);
}

const expectWheelToMissNothing = (page: Page, size: typeof laptop): Promise<void> =>
  test.step(`${size.width} px: scrolling with the wheel shows each paragraph’s animation stop, from the first`, async () => {
    await page.setViewportSize(size);
    expect.soft(await page.evaluate(wheelThrough)).toEqual([]);
  });

const expectPicturesFollowText = (page: Page, { name }: BookStep, size: typeof laptop): Promise<void> =>
  test.step(`${size.width} px: the picture matches each paragraph, each what-if and the ending`, async () => {
    await page.setViewportSize(size);
    expect.soft(await page.evaluate(readStep, runNameOf(name))).toEqual([]);
  });

async function expectEditor(page: Page, { name }: BookStep): Promise<void> {
  await scrollToTop(page);
  const closeUp = await liveCloseUp(page);
  await expect(closeUp.locator('.close-up-name')).toHaveAttribute('data-run', 'book');
  const card = cell(page, `steps/${name}.ts`);
  await page.getByRole('link', { name: 'Edit the code' }).click();
  await expect(editorOf(card)).toBeInViewport();
  await run(card);
  await expect(closeUp.locator('.close-up-name p')).toHaveText(runNameOf(name));
  await expect(closeUp.locator('.close-up-stage > svg')).toBeVisible();
}

async function expectAnswerInView(page: Page, { name }: BookStep, controls: number): Promise<void> {
  await page.setViewportSize(laptop);
  const closeUp = await liveCloseUp(page);
  const card = cell(page, `steps/${name}.ts`);
  await run(card);
  await expect(sideOf(closeUp, 'Edited')).toHaveAttribute('aria-pressed', 'true');
  await expect(closeUp.locator('[data-setting]:not([data-upcoming]):visible')).toHaveCount(controls);
  await expect(closeUp.locator('.close-up-stage > svg')).toBeVisible();
  await expect(card.getByRole('button', { name: 'Make this change' })).toBeHidden();
  await expect(answerOf(page)).toContainText('With your change');
  await expect(answerOf(page)).toBeInViewport({ ratio: 0.99 });
  await expect(outputOf(card)).toBeInViewport();
  await expectFullyVisible(closeUp);
  await readLines(page);
}

async function expectCommandInView(page: Page): Promise<void> {
  await kubectl(page, 'get pods -o wide');
  await expect(lastAnswer(page)).toHaveAttribute('data-exit-code');
  // A wide table scrolls sideways, so only part of the output has to be visible.
  await expect(lastAnswer(page)).toBeInViewport();
  await expectFullyVisible(await liveCloseUp(page));
  await atEachWidth(page, () => readLines(page));
}

async function expectFewRounds(page: Page, { name }: BookStep): Promise<void> {
  await runCell(page, `steps/${name}.ts`);
  const requests = await page.evaluate(() => window.engineRequests);
  // Ignore the rest of the engine, which is downloaded after the run for offline use.
  const needed = requests.filter(({ file }) => file !== 'on-demand.js');
  expect.soft(needed).toContainEqual({ file: 'first-run.json', round: 1 });
  expect.soft(needed.filter(({ round }) => round > 3)).toEqual([]);
  expect.soft(needed.length).toBeLessThanOrEqual(32);
  // Wait for the run to end, because `runCell` returns at the first output.
  await page.waitForFunction(
    (file) =>
      !document.querySelector<CellElement>(`one-pod-cell[data-file="${file}"]`)?.cell.runs.running.value,
    `steps/${name}.ts`,
  );
}

async function expectControlToWork(page: Page, { name }: BookStep): Promise<void> {
  // This closes the terminal.
  await page.keyboard.press('Escape');
  await cell(page, `steps/${name}.ts`)
    .locator('.go')
    .getByRole('button', { name: 'Reset', exact: true })
    .click();
  const closeUp = await closeUpOf(page);
  await expect(closeUp.locator('.close-up-name p')).toHaveText(runNameOf(name));
  await expect(closeUp).not.toHaveAttribute('aria-busy');
  await changeAnyControl(closeUp, 'mouse');
  expect(await overflow(page)).toBe(0);
  await page.setViewportSize({ width: 390, height: 660 });
  await expect.poll(() => overflow(page)).toBe(0);
  await enlarge(page);
  await expect(closeUp).toBeInViewport({ ratio: 0.999 });
  await expect(page.getByRole('button', { name: 'Fold away' })).toBeInViewport({ ratio: 1 });
  await expect(closeUp.locator('.close-up-clock')).toBeVisible();
}
