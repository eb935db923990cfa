import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator } from '@playwright/test';
import { bookSteps } from '../../src/generator/content/steps.ts';
import { cell, codeOf, editorOf, pageOf, rewrite, run } from './cell-card.ts';
import {
  clickPictureMenuItem,
  closeUpOf,
  expectDone,
  goalOf,
  liveCloseUp,
  openWarmUp,
  scrollToMiddle,
  setControl,
  sideOf,
  solveGoal,
  timeSliderOf,
} from './close-up-controls.ts';
import { expect, findAxeViolations, holdBack, test } from './fixtures.ts';
import { kubectl, lastAnswer } from './terminal.ts';

const FILTER = 'steps/filter.ts';
const SHOWN_CONTROLS = '[data-setting]:not([data-upcoming])';
const TRANSPARENT = 'rgba(0, 0, 0, 0)';

const laptop = { width: 1366, height: 768 };

test.use({ viewport: laptop });

test('picture controls used while reading only change the program once the reader clicks “Edit the code”', async ({
  page,
}) => {
  await page.goto(pageOf(FILTER));
  const [card, closeUp] = [cell(page, FILTER), await liveCloseUp(page)];
  const original = await codeOf(card);
  const whatIf = page.locator('.what-if').first();
  await scrollToMiddle(whatIf);
  await whatIf.locator('.ask button').click();
  await expect(whatIf.locator('[aria-live]')).toContainText('2 of 4 nodes pass');
  await setControl(closeUp, 'disk', 'ssd', 'mouse');
  await expect(closeUp).toContainText('What if you cordon node-1? Showing your settings.');
  await closeUp.getByRole('button', { name: 'Reset' }).click();
  await expect(closeUp).toContainText('2 of 4 nodes pass');
  await closeUp.getByRole('button', { name: 'Undo reset' }).click();
  await expect(closeUp).toContainText('1 of 4 nodes passes');

  await scrollToMiddle(card);
  await expect(closeUp).toContainText('3 of 4 nodes pass');
  await scrollToMiddle(whatIf);
  await expect(closeUp).toContainText('1 of 4 nodes passes');
  expect(await codeOf(card)).toBe(original);

  await page.getByRole('link', { name: 'Edit the code' }).click();
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  await expect.poll(() => codeOf(card)).toContain('disk: ssd');
  expect(await codeOf(card)).not.toContain('cordon node-1');
  await expect(sideOf(closeUp, 'Edited')).toHaveAttribute('aria-pressed', 'true');

  await test.step('at the step’s ending, the picture shows the original run until a control is used', async () => {
    await scrollToMiddle(page.locator('.step-ending'));
    await expect(closeUp).toContainText('3 of 4 nodes pass');
    await setControl(closeUp, 'isCordoned', true, 'mouse');
    await expect(closeUp).toContainText('1 of 4 nodes passes');
    await page.evaluate(() => scrollBy(0, 40));
    await expect(closeUp).toContainText('3 of 4 nodes pass');
  });

  await test.step('the terminal switches to the cluster of the what-if in view, unless a command has changed its cluster', async () => {
    const lastWhatIf = page.locator('.what-if').last();
    const edited = await codeOf(card);
    await scrollToMiddle(lastWhatIf);
    await lastWhatIf.locator('.ask button').click();
    await kubectl(page, 'get pods');
    await expect(lastAnswer(page)).toContainText('Pending');
    await scrollToMiddle(card);
    await expect(sideOf(closeUp, 'Edited')).toHaveAttribute('aria-pressed', 'true');
    expect(await codeOf(card), 'a what-if leaves the reader’s edit alone').toBe(edited);
    await kubectl(page, 'run mine --image nginx');
    await expect(lastAnswer(page)).toContainText('created');
    await scrollToMiddle(lastWhatIf);
    await kubectl(page, 'get pods');
    await expect(lastAnswer(page)).toContainText(/mine.*nginx +\d\/1 +(?:ContainerCreating|Running)/s);
  });
});

test('no step opens with a control that its first screen doesn’t use', async ({ page, request }) => {
  for (const { path } of bookSteps()) {
    const html = await (await request.get(path)).text();
    const picture = /<figure id="picture".*?<\/figure>/s.exec(html)?.[0] ?? '';
    expect(picture, path).toContain('data-setting');
    // Loading a page takes long, so only measure those that open with a control.
    if (!/data-setting="\w+"(?! data-upcoming)/.test(picture)) continue;
    await page.goto(path);
    for (const control of await (await liveCloseUp(page)).locator(SHOWN_CONTROLS).all()) {
      const invitation = page.locator(`[data-control~="${await control.getAttribute('data-setting')}"]`);
      await expect(invitation.first(), path).toBeInViewport();
    }
  }
});

test('an ending is pale next to an experiment, and takes over the picture in the middle of the window', async ({
  page,
}) => {
  await page.goto(pageOf('steps/created.ts'));
  const [name, ending] = [(await liveCloseUp(page)).locator('.close-up-name'), page.locator('.step-ending')];
  const colorOf = (text: Locator): Promise<string> => text.evaluate((each) => getComputedStyle(each).color);
  const dark = await colorOf(page.locator('.lesson'));
  await scrollToMiddle(page.locator('.told').first());
  await expect(name).toHaveAttribute('data-run', 'what-if');
  await expect(page.locator('.told').first()).toHaveCSS('color', dark);
  await expect(ending).not.toHaveCSS('color', dark);
  // An experiment keeps the picture until the reader has seen it for 300 ms (SEEN_MS in track-reading.ts).
  await page.waitForTimeout(400);
  await ending.evaluate((box) =>
    scrollBy({ top: box.getBoundingClientRect().top - innerHeight / 2 + 2, behavior: 'instant' }),
  );
  await expect(name).toHaveAttribute('data-run', 'book');
  await expect(ending).toHaveCSS('color', dark);
  await expect(page.locator('.told').first()).not.toHaveCSS('color', dark);
});

test('an open what-if, or one with a preview, changes the picture before its answer', async ({ page }) => {
  await page.goto(pageOf('steps/defaulting-and-validation.ts'));
  const closeUp = await liveCloseUp(page);

  await test.step('an open what-if takes over the picture at its heading, before its answer is read', async () => {
    const name = closeUp.locator('.close-up-name');
    await scrollToMiddle(page.locator('#what-if-you-only-set-a-limit + p'));
    await expect(name).toHaveAttribute('data-run', 'what-if');
  });

  await test.step('a what-if with a preview waits at that stop until its answer', async () => {
    const clock = timeSliderOf(closeUp);
    await scrollToMiddle(page.locator('#what-if-you-fill-in-a-blank-badly'));
    await page.evaluate(() => scrollBy(0, 30));
    await expect(closeUp).toContainText('What if you request 3 CPUs?');
    await expect(clock).toHaveAttribute('aria-valuetext', 'Sent');
    await expect(closeUp.locator('[data-state="missed"] > span')).toHaveCSS('text-decoration-line', 'none');
    await scrollToMiddle(page.locator('.told').nth(1));
    await expect(clock).toHaveAttribute('aria-valuetext', 'Check');
  });
});

test('answers and controls appear as the reader scrolls to them, and the picture survives zooming', async ({
  page,
}) => {
  await page.goto(pageOf(FILTER));
  const closeUp = await liveCloseUp(page);
  const answer = (index: number): Locator => page.locator('.told').nth(index).locator('p').first();
  const textHeight = (): Promise<number> =>
    page.locator('#try-it').evaluate((heading: HTMLElement) => heading.offsetTop);
  const [controls, shown] = [closeUp.locator('[data-setting]'), closeUp.locator(SHOWN_CONTROLS)];
  const listPlaces = (): Promise<unknown[]> =>
    controls.evaluateAll((all: HTMLElement[]) =>
      all.map((each) => [each.offsetLeft, each.offsetTop, each.offsetWidth]),
    );
  const places = await listPlaces();

  await test.step('the controls are invisible at first, but available to screen readers', async () => {
    await expect(shown).toHaveCount(0);
    await expect(closeUp.getByRole('slider', { name: 'CPUs' })).toBeAttached();
    await expect(controls.first()).toHaveCSS('opacity', '0');
  });

  await test.step('a hidden answer is still available to screen readers and in print', async () => {
    await expect(answer(0)).toHaveCSS('color', TRANSPARENT);
    expect(await answer(0).ariaSnapshot()).toContain('node-1');
    await page.emulateMedia({ media: 'print' });
    await expect(answer(0)).not.toHaveCSS('color', TRANSPARENT);
    await page.emulateMedia({ media: 'screen' });
  });

  await test.step('scrolling reveals an answer, its run and its control, without moving the text', async () => {
    await scrollToMiddle(page.getByText('How many nodes are left without it?'));
    await expect(answer(0)).toBeInViewport();
    await expect(answer(0)).toHaveCSS('color', TRANSPARENT);
    const height = await textHeight();
    await scrollToMiddle(answer(0));
    await expect(answer(0)).not.toHaveCSS('color', TRANSPARENT);
    await expect(closeUp).toContainText('What if you cordon node-1?');
    await expect(shown).toHaveText(['Cordon node-1']);
    expect(await textHeight()).toBe(height);
  });

  await test.step('Page Down stops at the next hidden answer', async () => {
    await expect(answer(1)).toHaveCSS('color', TRANSPARENT);
    await page.keyboard.press('PageDown');
    await expect(closeUp).toContainText('What if you require an SSD, too?');
    await expect(answer(1)).toBeInViewport({ ratio: 1 });
  });

  await test.step('answers and controls stay after scrolling back, and Ctrl+F reveals the other answers', async () => {
    await scrollToMiddle(page.locator('h1'));
    await expect(closeUp).toContainText('Your nginx');
    await expect(answer(1)).not.toHaveCSS('color', TRANSPARENT);
    await expect(shown).toHaveCount(2);
    await expect(answer(2)).toHaveCSS('color', TRANSPARENT);
    await page.keyboard.press('ControlOrMeta+f');
    await expect(answer(2)).not.toHaveCSS('color', TRANSPARENT);
  });

  await clickPictureMenuItem(closeUp, 'Show all controls');
  await expect(shown).toHaveCount(await controls.count());

  await test.step('zooming in to 150% or 200% doesn’t make the picture smaller', async () => {
    const drawing = (await closeUpOf(page)).locator('.close-up-stage > svg');
    const letterSize = (): Promise<number> =>
      drawing.evaluate((svg: SVGSVGElement) => svg.getScreenCTM()?.a ?? 0);
    const unzoomed = await letterSize();
    for (const zoom of [1.5, 2]) {
      await page.setViewportSize({ width: Math.round(1366 / zoom), height: Math.round(768 / zoom) });
      await scrollToMiddle(cell(page, FILTER));
      await expect(drawing).toBeInViewport({ ratio: 0.99 });
      await expect.poll(async () => zoom * (await letterSize())).toBeGreaterThanOrEqual(unzoomed);
    }
    await page.setViewportSize(laptop);
  });

  await test.step('the controls keep their places, even if a value can’t be found', async () => {
    const card = cell(page, FILTER);
    await rewrite(card, (text) =>
      text.replace('apply -f', 'create -f').replace('spec:\n', 'spec:\n  nodeSelector: { disk: nvme }\n'),
    );
    await run(card);
    await expect(closeUp.locator('[data-gray]').first()).toBeVisible();
    expect(await listPlaces()).toEqual(places);
  });
});

test('a step’s card keeps the reader’s code between tasks, and their progress after a reload', async ({
  page,
}) => {
  await page.goto(pageOf(FILTER));
  const [card, closeUp, tasks] = [cell(page, FILTER), await closeUpOf(page), page.locator('.tasks')];
  const [original, controls] = [await codeOf(card), closeUp.locator('.close-up-controls')];
  const place = await controls.boundingBox();
  await expect(goalOf(page)).toContainText('Rule out every node but node-3');
  await openWarmUp(page);
  await expect(goalOf(page)).toHaveCount(0);
  await card.getByRole('button', { name: 'Make this change' }).click();
  await expectDone(page);
  await expect(sideOf(closeUp, 'Edited')).toHaveAttribute('aria-pressed', 'true');
  expect(await controls.boundingBox()).toEqual(place);
  const changed = await codeOf(card);
  const [another, reset] = [
    tasks.getByRole('button', { name: 'Another task' }),
    tasks.getByRole('button', { name: 'Reset the code' }),
  ];
  await expect(reset).toBeHidden();
  await another.press('Enter');
  await expect(another).toBeFocused();
  await expect(card.getByText('Change something:')).toBeHidden();
  await expect(reset).toBeVisible();
  expect(await codeOf(card)).toBe(changed);
  expect(await findAxeViolations(page, { part: '.tasks' })).toEqual([]);

  await reset.click();
  await expect.poll(() => codeOf(card)).toBe(original);
  await expect(another).toBeFocused();
  await solveGoal(page, 'filter');
  await page.reload();
  await closeUpOf(page);
  await expect(sideOf(closeUp, 'Edited')).toHaveAttribute('aria-pressed', 'true');
  await expectDone(page);
  // The saved code no longer does the warm-up, but its mark stays.
  await another.click();
  await expect(tasks).toContainText('✓ Done earlier:');
  await expect(goalOf(page)).toHaveCount(0);
});

for (const [path, details] of oneThenSoak([pageOf(FILTER), 'embed/filter/v3/']))
  test(
    `/${path}: Play and a control take effect even if used before the picture’s code has loaded`,
    details,
    async ({ page }) => {
      const release = await holdBack(page, /_astro\/filter\..*\.js/);
      await page.goto(path, { waitUntil: 'load' });
      if (path === pageOf(FILTER))
        await test.step('printing a step shows the picture’s last stop', async () => {
          await page.emulateMedia({ media: 'print' });
          await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
          await expect(page.locator('one-pod-close-up figure:visible')).toContainText('3 of 4 nodes pass');
          await page.evaluate(() => dispatchEvent(new Event('afterprint')));
          await expect(page.locator('one-pod-close-up figure')).toHaveCount(1);
          await page.emulateMedia({ media: 'screen' });
        });
      const closeUp = page.locator('figure.close-up');
      await closeUp.getByRole('button', { name: 'Play', exact: true }).click();
      release();
      await expect(timeSliderOf(closeUp)).not.toHaveAttribute('aria-valuenow', '0');

      const releaseAgain = await holdBack(page, /_astro\/filter\..*\.js/);
      await page.reload({ waitUntil: 'load' });
      await closeUp.getByRole('slider', { name: 'CPUs' }).press('End');
      releaseAgain();
      await expect(closeUp).toContainText('0/4 nodes are available');
    },
  );

test('on the projector, the W key cycles through the what-ifs’ changed lines, and a control edits the program', async ({
  page,
}) => {
  await page.goto(`${pageOf(FILTER)}#projector`);
  const [card, closeUp] = [cell(page, FILTER), await liveCloseUp(page)];
  await expect(page.locator('.projector-bar')).toBeVisible();
  const original = await codeOf(card);
  for (const line of ['cordon node-1', 'disk: ssd', 'cpu: 1500m']) {
    await page.keyboard.press('w');
    await expect(closeUp.locator('pre')).toContainText(line);
  }
  await page.keyboard.press('w');
  await expect(closeUp.locator('pre')).toHaveCount(0);
  expect(await codeOf(card)).toBe(original);
  await setControl(closeUp, 'isCordoned', true, 'mouse');
  await expect.poll(() => codeOf(card)).toContain('cordon node-1');
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, hasTouch: true, isMobile: true });

  test('the picture is pinned above the text', async ({ page }) => {
    await page.goto(pageOf(FILTER));
    const closeUp = await liveCloseUp(page);

    await test.step('the picture can be enlarged, folded and scrolled away without moving the text', async () => {
      const [paragraph, drawing] = [page.locator('[data-cue="Fit"] + *'), closeUp.locator('.close-up-stage')];
      await scrollToMiddle(paragraph);
      await expect(page.getByRole('banner')).not.toBeInViewport();
      const top = async (): Promise<number> => Math.round((await paragraph.boundingBox())?.y ?? Number.NaN);
      const before = await top();
      await page.touchscreen.tap(100, 100);
      await expect(timeSliderOf(closeUp)).toBeInViewport({ ratio: 1 });
      await expect(drawing.locator('> svg')).toHaveAttribute('viewBox', '0 0 360 340');
      expect(await findAxeViolations(page, { part: 'one-pod-close-up' })).toEqual([]);
      // On iOS, the text can scroll behind the enlarged picture, which must not change its stop.
      const stop = await timeSliderOf(closeUp).getAttribute('aria-valuetext');
      await scrollToMiddle(cell(page, FILTER));
      await expect(timeSliderOf(closeUp)).toHaveAttribute('aria-valuetext', stop ?? '');
      await scrollToMiddle(paragraph);
      await page.getByRole('button', { name: 'Fold away' }).tap();
      await expect(drawing).toBeHidden();
      await expect(closeUp.locator('.close-up-caption')).toBeInViewport({ ratio: 1 });
      await expect.poll(async () => Math.abs((await top()) - before)).toBeLessThanOrEqual(1);
      await page.getByRole('button', { name: 'Unfold the picture' }).press('Enter');
      await expect(drawing).toBeInViewport({ ratio: 0.99 });
      await expect.poll(async () => Math.abs((await top()) - before)).toBeLessThanOrEqual(1);

      await page.evaluate(() => scrollBy(0, -100));
      await expect(page.getByRole('banner')).toBeInViewport();
      await scrollToMiddle(page.locator('#how-we-know'));
      await expect(drawing).not.toBeInViewport();
    });

    await test.step('the picture never covers the focused element', async () => {
      await closeUpOf(page);
      await cell(page, FILTER).locator('[data-action="run"]').focus();
      for (let presses = 0; presses < 20; presses++) {
        await page.keyboard.press('Shift+Tab');
        const gap = (figure: Element): number => {
          const focused =
            document.activeElement?.closest('.lesson > :not(one-pod-close-up)') && document.activeElement;
          return focused ? focused.getBoundingClientRect().bottom - figure.getBoundingClientRect().bottom : 1;
        };
        await expect.poll(() => closeUp.evaluate(gap)).toBeGreaterThan(0);
      }
    });
  });
});
