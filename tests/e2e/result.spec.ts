/** Tests a card's result: what it says about the reader's change, when it's stale, and that it's in view. */

import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { cell, rewrite, run, solve } from './cell-card.ts';
import { liveCloseUp, setControl, sideOf } from './close-up-controls.ts';
import { desktop, expect, phone, stepPages, test } from './fixtures.ts';
import { answerOf, preferNode3, resultOf, runWithNode3, scorePage } from './run-column.ts';

const isFullyVisible = (part: Locator): Promise<boolean> =>
  part.evaluate(async (element) => {
    for (const _ of ['scroll', 'dock']) await new Promise(requestAnimationFrame);
    const { x, width, top, bottom } = element.getBoundingClientRect();
    return [top + 1, bottom - 1].every((y) => element.contains(document.elementFromPoint(x + width / 2, y)));
  });

const sizes = [
  ['desktop', desktop],
  ['projector', { width: 1280, height: 720 }],
  ['phone', phone],
] as const;

for (const [[name, size], details] of oneThenSoak(sizes, 2))
  test(
    `${name}: a changed plugin’s result is shown, saved, and marked when stale`,
    details,
    async ({ page }) => {
      await page.setViewportSize(size);
      await page.goto(scorePage);
      const closeUp = await liveCloseUp(page);
      const card = await runWithNode3(page);

      await test.step('the summary of the change, the score table and Run are in view', async () => {
        await expect(answerOf(page)).toBeInViewport({ ratio: 1 });
        await expect(resultOf(page).getByRole('row').nth(1)).toContainText('node-3 ✓');
        await expect(resultOf(page).getByRole('row').nth(1)).toBeInViewport();
        await expect(card.getByRole('button', { name: 'Run', exact: true })).toBeInViewport({ ratio: 1 });
        await expect(closeUp).not.toBeInViewport();
        const hidden = await resultOf(page).evaluate(
          (element) =>
            [...element.querySelectorAll<HTMLElement>('.sentence, th, td')].filter(
              ({ scrollWidth, clientWidth }) => scrollWidth > clientWidth + 1,
            ).length,
        );
        expect(hidden, 'cells that are cut off').toBe(0);
      });

      await test.step('the result is restored after a reload', async () => {
        await expect(resultOf(page).locator('.sides')).toBeAttached();
        // The card shows the result before it's saved.
        const countSavedRuns = () =>
          page.evaluate(
            async () => (await indexedDB.databases()).filter(({ name }) => name === 'one-pod.runs').length,
          );
        await expect.poll(countSavedRuns).toBe(1);
        await page.reload();
        await expect(resultOf(page)).toContainText(
          'From your last visit. Run it again to see it in the picture.',
        );
        await expect(resultOf(page).getByRole('row').nth(1)).toContainText('node-3 ✓');
      });

      await test.step('after an edit, the result is gray until the next run', async () => {
        await rewrite(card, (source) => `// A note.\n${preferNode3(source)}`);
        await expect(resultOf(page)).toHaveClass(/\bold\b/);
        await run(card);
        await expect(resultOf(page)).not.toHaveClass(/\bold\b/);
        await expect(resultOf(page)).not.toContainText('From your last visit');
        await expect(answerOf(page)).toContainText('node-3 instead of node-1');
      });

      await test.step('a new result doesn’t scroll the page back once the reader has scrolled away', async () => {
        await page.setViewportSize(desktop);
        const originalButton = card.getByRole('button', { name: 'Original' });
        await originalButton.click();
        const heading = page.getByRole('heading', { level: 1 });
        await heading.scrollIntoViewIfNeeded();
        await liveCloseUp(page);
        await setControl(closeUp, 'favorite', 'node-1', 'mouse');
        await expect(originalButton).toBeHidden();
        await expect(heading).toBeInViewport();
      });
    },
  );

for (const [[name, size], details] of oneThenSoak(sizes, 1))
  test(
    `${name}: a solved exercise links to the next one, and counts toward progress`,
    details,
    async ({ page }) => {
      await page.setViewportSize(size);
      await page.goto(scorePage);
      await solve(cell(page, 'handoff/gather.ts'));
      await expect(answerOf(page)).toHaveText('Solved: all four Pods go to node-1.');
      await expect(resultOf(page).getByRole('button', { name: 'Original' })).toBeVisible();
      // The exercise is done, so the next one is a click away.
      const next = page.locator('#gather').getByRole('link', { name: /^Next exercise: / });
      const place = (await next.getAttribute('href')) ?? '';
      await next.click();
      await expect(page.locator(`${place} > div > p`).first(), 'the task').toBeInViewport({ ratio: 1 });
      await page
        .locator('#gather')
        .getByRole('link', { name: /^Continue with step 15: / })
        .click();
      await page.waitForURL(/\/bind\//);
      await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
      await page.goto('');
      await expect(page.locator('main .progress')).toContainText(
        `Read: 1 of ${stepPages.length} steps. Solved: 1 of`,
      );
      await expect(page.getByRole('link', { name: 'Continue with step 15' })).toBeInViewport();
      await page.goto('#contents');
      const solved = page.getByRole('main').getByRole('link', { name: /1 exercise solved/ });
      await expect(solved).toHaveAttribute('href', /\bscore\/$/);
    },
  );

test('a step’s result summary and output diff are in view while typing, and the summary stays after Run', async ({
  page,
}) => {
  await page.goto('7-life/deleting/');
  await liveCloseUp(page);
  const card = cell(page, 'steps/deleting.ts');
  const code = card.locator('.text');
  // Scroll so that the result's normal position is below the window.
  await code.evaluate((element) => element.scrollIntoView({ block: 'end', behavior: 'instant' }));
  await card.locator('.line', { hasText: 'Seconds: 30' }).click();
  await expect(card.locator('.cm-content')).toBeFocused();
  const place = await code.boundingBox();
  await page.keyboard.press('End');
  await page.keyboard.press('Backspace');
  await expect(card.locator('ins')).toHaveText('That took 4 s.');
  await expect(card.locator('del')).toHaveText('That took 31 s.');
  await expect(card.locator('del')).toBeInViewport({ ratio: 1 });
  expect(await code.boundingBox()).toEqual(place);
  // As the space below the cursor shrinks, the output is hidden, but Run stays fully visible.
  for (const room of [150, 90, 30]) {
    await card.locator('.cm-line', { hasText: 'Seconds: 3' }).evaluate((line, below) => {
      const edge = document.getElementById('terminal')?.getBoundingClientRect().top ?? 0;
      scrollBy({ top: line.getBoundingClientRect().bottom + below - edge, behavior: 'instant' });
    }, room);
    await expect.poll(() => isFullyVisible(card.locator('.run'))).toBe(true);
  }
  await test.step('typing at the window’s edge leaves room for an error', async () => {
    await page.keyboard.insertText('`');
    const problem = card.locator('.result .type-problem');
    await expect(problem).toContainText('number');
    await expect.poll(() => isFullyVisible(problem)).toBe(true);
    await page.keyboard.press('Backspace');
  });
  await page.keyboard.insertText('0\n  hostname: mine');
  await expect(answerOf(page)).toHaveText(
    'The output is the same. With your change, the hostname of app is mine.',
  );

  await card.evaluate(({ cell }: CellElement) =>
    cell.write(cell.source.original.replace('- sleep 1h', "- trap 'sleep 40' TERM; sleep 1h")),
  );
  const caption = page.locator('#picture .close-up-caption');
  await expect(caption).toContainText('The handler wasn’t done');
  await run(card);
  const originalButton = sideOf(page, 'Original');
  await expect(originalButton).toBeVisible();
  await expect(answerOf(page)).toContainText('✓ Done.');
  await originalButton.click();
  await expect(answerOf(page)).toContainText('Without your change');
  await expect(caption).toContainText('PID 1 had no handler');
});
