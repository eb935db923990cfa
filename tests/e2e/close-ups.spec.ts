/** Tests the steps' pictures in a browser. tests/browser/pictures/close-ups tests what each one draws. */

import { bookSteps } from '../../src/generator/content/steps.ts';
import { solutions } from '../../src/generator/content/workshop/goal-solutions.ts';
import { cell, outputOf, rewrite, run } from './cell-card.ts';
import {
  changeAnyControl,
  closeUpOf,
  expectDone,
  liveCloseUp,
  openGoal,
  runNameOf,
  scrollToMiddle,
  setControl,
  solveGoal,
  timeSliderOf,
  verdictOf,
} from './close-up-controls.ts';
import { expect, findAxeViolations, overflow, test } from './fixtures.ts';
import { terminalOf } from './terminal.ts';

const score = '3-handoff/score/';

// every-close-up.test.ts solves each goal in Node.js, and reading.spec.ts solves one in a browser.
for (const { name, path } of bookSteps().filter(({ name }) => name in solutions))
  test(`${name}: a control edits the program, and each goal is reached by writing code`, {
    tag: '@soak',
  }, async ({ page }) => {
    // Some steps' programs take seconds, and this runs them up to ten times.
    test.slow();
    await page.goto(path);
    const closeUp = await closeUpOf(page);
    const reset = async (): Promise<void> => {
      await cell(page, `steps/${name}.ts`).getByRole('button', { name: 'Reset', exact: true }).click();
      await expect(closeUp.locator('.close-up-name p')).toHaveText(runNameOf(name));
      await expect(verdictOf(page)).not.toContainText('Done');
    };
    const hasControls = (await closeUp.locator('[data-setting]').count()) > 0;
    if (hasControls) {
      await changeAnyControl(closeUp, 'mouse');
      await reset();
    }
    await page.setViewportSize({ width: 390, height: 800 });
    await scrollToMiddle(page.locator('.tasks'));
    if (hasControls) await changeAnyControl(closeUp, 'keyboard');
    for (const index of solutions[name]?.keys() ?? []) {
      await solveGoal(page, name, index);
      await expect.poll(() => overflow(page)).toBe(0);
    }
    await reset();
  });

test('a control updates the program, its output and its picture, without shifting the layout', async ({
  page,
}) => {
  await page.goto(score);

  await test.step('clicking a paragraph’s marker, but not its text, moves the picture to that stop without scrolling', async () => {
    const clock = timeSliderOf(await liveCloseUp(page));
    await expect(
      page.locator('[data-after-puzzle]'),
      'without its puzzle, a step has no opener',
    ).toBeHidden();
    await page.locator('[data-cue="Taint"] + p').click({ position: { x: 10, y: 10 } });
    await expect(clock).toHaveAttribute('aria-valuenow', '0');
    const scrolled = await page.evaluate(() => scrollY);
    await page.getByRole('button', { name: 'Show “Taint” in the picture' }).click();
    await expect(clock).toHaveAttribute('aria-valuetext', 'Taint');
    expect(await page.evaluate(() => scrollY)).toBe(scrolled);
  });

  const closeUp = await closeUpOf(page);
  const choice = closeUp.getByRole('group', { name: 'Favorite' }).getByRole('button', { name: 'node-1' });
  const place = await choice.boundingBox();
  const scrolled = await page.evaluate(() => scrollY);
  await setControl(closeUp, 'favorite', 'node-1', 'keyboard');
  await expect(closeUp.locator('[data-node="node-1"]')).toContainText('697');
  await expect(outputOf(cell(page, 'steps/score.ts'))).toContainText('697');
  await expect(
    terminalOf(page).getByRole('button', { name: 'kubectl terminal', expanded: false }),
  ).toBeVisible();
  expect(await page.evaluate(() => scrollY)).toBe(scrolled);
  await expect(choice).toBeFocused();
  expect(await choice.boundingBox()).toEqual(place);
  const line = cell(page, 'steps/score.ts').locator('.line.own');
  await expect(line).toContainText("favorite = 'node-1'");
  expect(await findAxeViolations(page, { part: 'one-pod-close-up' })).toEqual([]);

  await test.step('the page loads only its own close-up, which is inline when printed', async () => {
    const loaded = await page.evaluate(() =>
      performance.getEntriesByType('resource').map(({ name }) => name),
    );
    expect(
      Object.keys(solutions).filter((step) => loaded.some((url) => url.includes(`_astro/${step}.`))),
    ).toEqual(['score']);
    await page.emulateMedia({ media: 'print' });
    await expect(page.locator('.close-up:visible [data-node="node-1"]')).toContainText('697');
    await expect(page.locator('one-pod-close-up')).toHaveCSS('position', 'static');
    await page.emulateMedia({ media: 'screen' });
  });

  await test.step('running other programs doesn’t change the close-up', async () => {
    await run(cell(page, 'handoff/prefer-quiet-nodes.ts'));
    await expect(closeUp).not.toBeInViewport();
    await expect(page.locator('.result-picture')).toHaveCount(0);
    await scrollToMiddle(cell(page, 'steps/score.ts'));
    await expect(closeUp.locator('[data-node="node-1"]')).toContainText('697');
  });

  await test.step('if the code stops using a setting, its control turns gray, and the goal still counts', async () => {
    const card = cell(page, 'steps/score.ts');
    await openGoal(page);
    await rewrite(card, (text) =>
      text.replace(' === favorite', ".endsWith('3')").replace('const weight = 3', 'const weight = 4'),
    );
    await run(card);
    await expect(closeUp.locator('[data-setting="favorite"]')).toHaveAttribute('data-gray');
    await expectDone(page);
  });
});

test('the picture follows the paragraph at the top of the screen after Page Down', async ({ page }) => {
  await page.goto('3-handoff/filter/');
  const clock = timeSliderOf(await liveCloseUp(page));
  await page.keyboard.press('PageDown');
  const stopAtTop = (): string | undefined =>
    [...document.querySelectorAll<HTMLElement>('.lesson > [data-cue]')].find(
      (cue) => cue.getBoundingClientRect().top >= (document.querySelector('.bar')?.clientHeight ?? 0),
    )?.dataset['cue'];
  await expect(async () => {
    expect(await page.evaluate(() => scrollY)).toBeGreaterThan(400);
    expect(await clock.getAttribute('aria-valuetext')).toBe(await page.evaluate(stopAtTop));
  }).toPass();

  await test.step('focusing the picture’s controls doesn’t scroll the page', async () => {
    await liveCloseUp(page);
    const places = await page
      .locator('.close-up-place :is(a, button, input, [role="slider"]):visible')
      .evaluateAll((controls) =>
        controls.map((control) => {
          scrollTo(0, 200);
          control.focus();
          return scrollY;
        }),
      );
    expect(new Set(places)).toEqual(new Set([200]));
  });
});

test.describe('with motion', () => {
  test.use({ reducedMotion: 'no-preference' });

  test('the close-up plays after Play, and its timeline works by keyboard and by dragging', async ({
    page,
  }) => {
    await page.clock.install();
    await page.goto(score);
    const closeUp = await liveCloseUp(page);
    const clock = timeSliderOf(closeUp);
    // Press Play before the scroll event, which fires in the next frame and mustn't stop playback.
    await closeUp.getByRole('button', { name: 'Play', exact: true }).evaluate((play: HTMLElement) => {
      scrollBy({ top: 200, behavior: 'instant' });
      play.click();
      return new Promise(requestAnimationFrame);
    });
    await expect(closeUp.getByRole('button', { name: 'Pause' })).toBeVisible();
    const hasEnded = async (): Promise<boolean> => {
      await page.clock.fastForward(2_000);
      return closeUp.getByRole('button', { name: 'Replay' }).isVisible();
    };
    await expect.poll(hasEnded, { intervals: [100] }).toBe(true);
    await clock.press('Home');
    await expect(clock).toHaveAttribute('aria-valuetext', 'Nodes');
    await expect(closeUp.locator('[data-plugin]')).toHaveCount(0);
    await clock.press('ArrowRight');
    await expect(closeUp.locator('[data-node="node-1"]')).toContainText('300');

    const { x = 0, y = 0, width = 0 } = (await clock.boundingBox()) ?? {};
    await page.mouse.move(x + width / 3, y + 16);
    await page.mouse.down();
    await page.mouse.move(x + width - 4, y + 16, { steps: 3 });
    await expect(clock).toHaveAttribute('aria-valuetext', 'Winner');
  });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });
  test('the close-up is a static picture in the text', async ({ page }) => {
    await page.goto(score);
    await expect(page.locator('main .close-up [data-node="node-1"]:visible')).toContainText('397');
  });
});
