/**
 * Tests how an edit in one step carries over to later steps. The edited step shows a row of buttons for the
 * affected steps, and each of those steps can draw the edit.
 */

import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import { cell, codeOf, pageOf, rewrite, run } from './cell-card.ts';
import { closeUpOf, liveCloseUp, openWarmUp, sideOf, timeSliderOf, verdictOf } from './close-up-controls.ts';
import { expect, findAxeViolations, test } from './fixtures.ts';
import { jumpToEnd, kubectl, lastAnswer, lineOf, openKubectl } from './terminal.ts';

const WEBHOOK = 'steps/mutating-admission.ts';

const rowOf = (page: Page): Locator =>
  page.locator('#picture').getByRole('group', { name: 'Steps that your change affects' });
const nameOf = (page: Page): Locator => page.locator('#picture .close-up-name p');

test('the row of affected steps previews an edit in their pictures, and updates after further edits', async ({
  page,
}) => {
  await page.goto(pageOf(WEBHOOK));
  const [card, closeUp, row] = [cell(page, WEBHOOK), await closeUpOf(page), rowOf(page)];
  await openWarmUp(page);
  const clockPlace = await timeSliderOf(closeUp).boundingBox();
  await card.getByRole('button', { name: 'Make this change' }).click();
  await expect(row.getByRole('button')).toHaveText([/^Step 8/, /^Step 13/, /^Step 21/]);
  await expect(verdictOf(page)).toContainText('✓ Done.');
  await expect(page.getByText('Done.')).toHaveCount(1);
  await expect(nameOf(page)).not.toContainText('nginx');
  expect((await timeSliderOf(closeUp).boundingBox())?.y).toBe(clockPlace?.y);
  await expect(page.getByRole('button', { name: 'Reset' })).toHaveCount(1);

  await row.getByRole('button', { name: 'Step 13' }).press('Enter');
  await expect(closeUp).toContainText('nginx requests 1.5 CPUs, and node-2 only has 1.');
  await expect(closeUp.locator('[data-outlines]')).toBeVisible();
  expect(await findAxeViolations(page, { part: '#picture' })).toEqual([]);

  await test.step('the terminal matches the selected step', async () => {
    await expect(await kubectl(page, 'get pods')).toContainText('Pending');
  });

  await test.step('“Original” draws the same step without the edit', async () => {
    await sideOf(page, 'Original').click();
    await expect(closeUp).toContainText('3 of 4 nodes pass');
    await expect(row).toBeHidden();
    await sideOf(page, 'Edited').click();
  });

  await test.step('the step stays selected through a mistake and another edit', async () => {
    const edited = await codeOf(card);
    await rewrite(card, () => edited.replace("'1500m'", "'64"));
    await expect(row).toHaveAttribute('data-stale');
    await expect(nameOf(page)).toHaveText(/^Step 13\. (Showing an earlier run|Your program has an error)\./);
    const fields = "spec.subdomain = 'shop'; spec.terminationGracePeriodSeconds = 5;";
    await rewrite(card, () =>
      edited.replace('const limits', `${fields} const limits`).replace('64Mi', '65Mi'),
    );
    await run(card);
    await expect(row.getByRole('button', { name: 'Step 20' })).toBeVisible();
    await expect(row.getByRole('button', { pressed: true })).toHaveText(/^Step 13/);
  });

  await test.step('the row shows a changed file on the node, and the card names a step that it didn’t run', async () => {
    await row.getByRole('button', { name: 'Step 20' }).click();
    await expect(closeUp.getByRole('list', { name: 'Changed lines' })).toContainText('nginx.shop.default');
    await expect(verdictOf(page)).toHaveText('nginx still runs on node-1. It answers on port 80.');
    await expect(card.locator('.notes')).toContainText('step 25');
    await row.getByRole('button', { name: 'Step 13' }).click();
  });

  await test.step('“Back to step 7” shows this step’s picture again', async () => {
    await row.getByRole('button', { name: 'Back to step 7' }).press('Enter');
    await expect(timeSliderOf(closeUp)).toBeVisible();
    await expect(row.getByRole('button', { name: 'Step 13' })).toBeFocused();
    await page.keyboard.press('Enter');
  });

  await test.step('“Read step 13” opens the book’s run, because an edit stays on its page', async () => {
    await closeUp.getByRole('link', { name: 'Read step 13' }).click();
    await liveCloseUp(page);
    await expect(nameOf(page)).toHaveText('Your nginx');
    await expect(sideOf(closeUp, 'Edited')).toBeHidden();
  });
});

test('the verdict and the terminal agree at a card, also on the next visit', async ({ page }) => {
  const CRASHED = /CrashLoopBackOff|Error/;
  await page.goto(pageOf(WEBHOOK));
  const [card, closeUp, note] = [
    cell(page, WEBHOOK),
    await closeUpOf(page),
    page.locator('#terminal .moment'),
  ];
  const readOnly = 'spec.containers[0].securityContext = { readOnlyRootFilesystem: true };';
  await rewrite(card, (text) => text.replace('metadata.labels =', `${readOnly} $&`));
  await run(card);
  await kubectl(page, 'get pods');
  await expect(lastAnswer(page)).toContainText(CRASHED);
  await expect(note).toContainText('later than the picture, 2 minutes after');

  await test.step('the terminal follows the picture once the reader moves its time', async () => {
    await timeSliderOf(closeUp).press('End');
    await expect(note).toContainText('at the picture’s moment');
    await jumpToEnd(page);
    await expect(note).toContainText('later than the picture');
  });

  for (const line of [...(isSoak ? ['get pod nginx -o name'] : []), 'label pod nginx shift=late'])
    await test.step(`the verdict and its row come back after “${line}” and a reload`, async () => {
      await kubectl(page, line);
      await expect(lastAnswer(page)).toContainText('pod/nginx');
      await page.reload();
      await closeUpOf(page);
      await expect(verdictOf(page)).toContainText('Read-only file system');
      await expect(rowOf(page)).toBeVisible();
      await openKubectl(page);
      await lineOf(page).press('ArrowUp');
      await expect(lineOf(page), 'the history').toHaveValue(line);
      await kubectl(page, 'get pods --show-labels');
      await expect(lastAnswer(page)).toContainText(CRASHED);
      await expect(card).not.toContainText('Run it again');
    });
  await expect(lastAnswer(page)).toContainText('shift=late');

  await test.step('with a second Pod, a table picks the one to draw, and starts with the stuck one', async () => {
    const second = "await cluster.kubectl('run cache --image ngnix');";
    await rewrite(card, (text) => text.replace(readOnly, '').replace('const pod =', `${second} $&`));
    await run(card);
    await expect(verdictOf(page)).toContainText('1 of 2 Pods runs');
    await expect(nameOf(page)).toHaveText('cache');
    await card.getByRole('radio', { name: 'cache', checked: true }).press('ArrowDown');
    await expect(verdictOf(page)).toContainText('nginx still runs');
    await expect(card.getByRole('radio', { name: 'nginx', checked: true })).toBeFocused();
    expect(await findAxeViolations(page, { part: '.pod-table' })).toEqual([]);
  });
});
