/** Tests what a step and a chapter give to screen readers, and how a step looks at 400% zoom and in forced colors. */
import type { Locator, Page } from '@playwright/test';
import { cell, openEditor, pageOf, statusOf } from './cell-card.ts';
import { closeUpOf, openWarmUp, sideOf } from './close-up-controls.ts';
import { expect, test } from './fixtures.ts';
import { kubectl, lastAnswer, lineOf, openKubectl } from './terminal.ts';

const SCORE = 'steps/score.ts';

/** Starts recording the changes to live regions. Returns a function that gets their text. */
async function recordSpeech(page: Page): Promise<() => Promise<string>> {
  const texts = await page.evaluateHandle(() => {
    const spoken: string[] = [];
    new MutationObserver((changes) => {
      for (const { target } of changes) {
        const region = (target instanceof Element ? target : target.parentElement)?.closest('[aria-live]');
        if (region?.textContent && region.ariaLive !== 'off') spoken.push(region.textContent);
      }
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return spoken;
  });
  return () => texts.evaluate((spoken) => spoken.join('\n'));
}

/** Scrolls as a screen reader does, without a wheel or a key, and waits two frames for the page to react. */
const scrollSilently = (page: Page, top: number): Promise<void> =>
  page.evaluate(async (y) => {
    scrollTo({ top: y, behavior: 'instant' });
    await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
  }, top);

const backgroundOf = (part: Locator): Promise<string> =>
  part.evaluate((element) => getComputedStyle(element).backgroundColor);

test('a screen reader gets an edit’s result, and nothing for scrolling or typing', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(pageOf(SCORE));
  const [card, closeUp] = [cell(page, SCORE), await closeUpOf(page)];
  const cardTop = await page.evaluate(() => scrollY);
  await expect(page.locator('[role="status"], output, [role="alert"]:empty')).toHaveCount(0);

  await test.step('scrolling past the what-ifs announces nothing, even with the terminal open', async () => {
    await openKubectl(page);
    await lineOf(page).blur();
    const speech = await recordSpeech(page);
    for (let top = 0; top < cardTop + 1_000; top += 250) await scrollSilently(page, top);
    await scrollSilently(page, cardTop);
    expect(await speech()).toBe('');
    await lineOf(page).press('Escape');
  });

  await test.step('an edit announces the winner and the affected steps, and updates the picture’s table', async () => {
    await openWarmUp(page);
    const speech = await recordSpeech(page);
    await card.getByRole('button', { name: 'Make this change' }).press('Enter');
    await expect.poll(speech).toMatch(/In plugin\.ts, (changed|added) lines? \d/);
    await expect.poll(speech).toMatch(/Your change affects other steps\. Step 15: /);
    await expect.poll(speech).toMatch(/Done\. .*instead of node-1\. node-2 beats node-1/);
    expect((await speech()).match(/Done/g)).toHaveLength(1);
    await expect(closeUp.getByRole('row', { name: 'the winner' })).toContainText('node-2');
  });

  await test.step('the picture keeps the edit while it has the focus, until the reader scrolls by hand', async () => {
    await sideOf(closeUp, 'Edited').focus();
    await scrollSilently(page, 0);
    await expect(closeUp.getByRole('button', { name: 'Step 15' })).toBeVisible();
    await Promise.all([
      page.evaluate(
        () => new Promise((resolve) => addEventListener('scrollend', () => scrollY > 0 && resolve(scrollY))),
      ),
      page.keyboard.press('PageDown'),
    ]);
    await expect(closeUp.getByRole('button', { name: 'Step 15' })).toBeHidden();
  });

  await test.step('the card has its own list of the affected steps, which shows when it has the focus', async () => {
    const speech = await recordSpeech(page);
    const step = card.getByRole('button', { name: 'Step 15' });
    await step.press('Enter');
    await expect(step).toBeInViewport({ ratio: 0.9 });
    await expect(closeUp.getByRole('link', { name: 'Read step 15' })).toBeVisible();
    await expect.poll(speech).toContain('node-2');
  });

  await test.step('forced colors keep the winner’s name and the selected buttons visible', async () => {
    await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' });
    expect(await backgroundOf(card.locator('mark').first())).toMatch(/^rgb\(/);
    for (const group of [closeUp.locator('.sides'), closeUp.locator('.step-row')]) {
      const [selected, other] = [true, false].map((pressed) =>
        group.getByRole('button', { pressed }).first(),
      );
      for (const color of [await backgroundOf(other as Locator), 'rgb(0, 0, 0)'])
        await expect(selected as Locator).not.toHaveCSS('background-color', color);
    }
    await page.emulateMedia({ forcedColors: 'none' });
  });

  await test.step('typing doesn’t announce the card’s status, but an error has its line', async () => {
    await openEditor(card);
    const speech = await recordSpeech(page);
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.insertText('\nnope();');
    await expect(statusOf(card)).toContainText('error');
    expect(await speech()).not.toMatch(/Running|Ran |Stopped/);
    await expect(card.getByRole('alert').locator('.visually-hidden')).toHaveText(/plugin\.ts, line \d+:/);
  });

  await test.step('repairing the error is announced', async () => {
    const speech = await recordSpeech(page);
    await page.keyboard.press('Shift+Home');
    await page.keyboard.press('Backspace');
    await expect.poll(speech).toContain('The error is gone.');
  });

  await test.step('the terminal announces output in order, has a block for each line, and fits 400% zoom', async () => {
    await page.setViewportSize({ width: 320, height: 256 });
    const speech = await recordSpeech(page);
    await kubectl(page, 'get nodes');
    await expect.poll(speech).toMatch(/NAME.*\ncontrol-plane.*\nnode-1.*\nnode-2.*\nnode-3/);
    await expect(lastAnswer(page).locator('div.line')).toHaveText([
      /^NAME/,
      /^control-plane/,
      /^node-1/,
      /^node-2/,
      /^node-3/,
    ]);
    await expect(lineOf(page)).toBeInViewport({ ratio: 1 });
  });
});

test('in a chapter, a screen reader gets each press’s result once, and no answer before a guess', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  const [guess, heading] = [page.locator('.what-if'), page.locator('#why-not-just-call-the-scheduler')];
  /** Does something, and expects the speech to be the same after the longest pause before an announcement. */
  const expectSpeech = async (action: () => Promise<unknown>, expected: RegExp): Promise<void> => {
    const record = await recordSpeech(page);
    const speech = async (): Promise<string> => (await record()).replaceAll('\u00a0', '');
    await action();
    await expect.poll(speech).toMatch(expected);
    await page.waitForTimeout(2_000);
    expect(await speech()).toMatch(expected);
  };
  const press = (name: string) => () => page.getByRole('button', { name, exact: true }).press('Enter');

  await test.step('one long scroll leaves the answer covered while the question is on the screen', async () => {
    await page.goto('3-handoff/');
    await guess.evaluate(async (element) => {
      // Stop with the answer above the middle of the window.
      scrollBy({ top: element.getBoundingClientRect().top - 200, behavior: 'instant' });
      for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
    });
    await expect(guess).not.toHaveClass(/revealed/);
    expect(await guess.ariaSnapshot()).toMatch(/Just show me.*The answer comes next.*They get nodes\./s);
    const card = await page.locator('one-pod-cell[data-chapter]').ariaSnapshot();
    expect(card.match(/let points/g), 'the code is only read once').toHaveLength(1);
    await page.goto('about:blank');
  });

  await test.step('a link or a jump to the guess’s heading leaves its answer covered', async () => {
    await page.goto('3-handoff/#why-not-just-call-the-scheduler');
    await expect(page.locator('#picture')).toHaveAttribute('data-ready');
    await scrollSilently(page, 0);
    await expectSpeech(() => heading.evaluate((element) => element.scrollIntoView()), /^$/);
    await expect(heading).not.toHaveAttribute('data-pale');
    await expect(guess).not.toHaveClass(/revealed/);
    // A phone's toolbar resizes the window while the reader is thinking.
    await expectSpeech(() => page.setViewportSize({ width: 1366, height: 770 }), /^$/);
    await expect(guess, 'after a resize').not.toHaveClass(/revealed/);
  });

  await test.step('scrolling on uncovers the answer silently, and marks no option', async () => {
    await expectSpeech(() => page.mouse.wheel(0, 120), /^$/);
    await expect(guess).toHaveClass(/revealed/);
    await expect(guess.locator('[data-right]')).toHaveAccessibleName('They get nodes');
  });

  await expectSpeech(
    press('They wait forever'),
    /^Wrong\. The answer is “They get nodes”\.\nblog gets .*\nThis experiment runs on a copy of your cluster\.$/,
  );
  await expect(guess.locator('[data-right]')).toHaveAccessibleName('Right: They get nodes');
  await expectSpeech(press('Add scheduler.ts'), /^The scheduler gets a copy of nginx through its watch\.$/);
  await expectSpeech(press('Show “The binding” in the picture'), /^The scheduler binds nginx to node-1\.$/);
  await page.getByLabel('kubectl command').fill('kubectl get pods');
  await expectSpeech(() => page.keyboard.press('Enter'), /^NAME.*\nnginx.*node-1$/);
  await expectSpeech(
    press('Make this change'),
    /^In scheduler\.ts, added [\s\S]*50;\nnode-2 now gets 70 points.*\nredis gets the SSD.*$/,
  );

  await test.step('a task’s button whose commands have already run says their result again', async () => {
    await page.goto('4-node/');
    await expectSpeech(press('Stop, delete redis, and start'), /deleted/);
    await expectSpeech(press('Stop, delete redis, and start'), /^.*redis/);
  });
});
