/** Tests the checkboxes that run the reader's rules from other steps on a card, and the chapters' files on the full cluster. */
import { devices } from '@playwright/test';
import { taskWithId } from '../../src/explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { readFixture, recordedProgram } from '../released/recordings.ts';
import { cell, clickTool, codeOf, openTools, outputOf, pageOf, retype, rewrite, run } from './cell-card.ts';
import { closeUpOf, liveCloseUp, openWarmUp } from './close-up-controls.ts';
import { expect, firstVisit, test } from './fixtures.ts';
import { openPage } from './own-pages.ts';
import { kubectl } from './terminal.ts';

const [WEBHOOK, SCORE] = ['steps/mutating-admission.ts', 'steps/score.ts'];
const BOX = { name: 'webhook (step 7)' };

test.use({ ...firstVisit, viewport: { width: 1280, height: 720 } });

test('a webhook and a score run together, with the keyboard and from a link on a phone', async ({
  page,
  browser,
}) => {
  await page.goto(pageOf(WEBHOOK));
  await rewrite(cell(page, WEBHOOK), (text) => text.replace("team: 'web'", "disk: 'ssd'"));
  await run(cell(page, WEBHOOK));
  await page.goto(`${pageOf(SCORE)}#${SCORE}`);
  const card = cell(page, SCORE);
  const box = card.getByRole('checkbox', BOX);

  await test.step('the warm-up leaves the box ticked, and only counts once it’s unticked', async () => {
    await liveCloseUp(page);
    await openWarmUp(page);
    await expect(box).toBeHidden();
    await openTools(card);
    await expect(card.locator('.rule-boxes label')).toHaveText([BOX.name]);
    await box.press('Space');
    await card.getByRole('button', { name: 'Make this change' }).press('Enter');
    await expect(outputOf(card)).toContainText('node-2 has the highest total');
    await expect(card.locator('.tasks')).toContainText('This task is paused');
    await expect(card).not.toContainText('Done');
    await card.getByRole('button', { name: 'Untick it' }).press('Enter');
    await expect(card.locator('.sentence')).toContainText('✓ Done.');
    await expect(card.getByRole('button', { name: 'Another task' })).toBeFocused();
    await expect(box).not.toBeChecked();
  });

  await test.step('the old result doesn’t come back after Reset and a reload, but the code can', async () => {
    await box.press('Space');
    await card.getByRole('button', { name: 'Reset', exact: true }).press('Enter');
    await expect(box).not.toBeChecked();
    await page.reload();
    await expect(outputOf(card)).not.toContainText('node-2');
    await card.getByRole('button', { name: 'Undo reset' }).press('Enter');
    await expect(box).toBeChecked();
  });

  await test.step('a plugin that reads the webhook’s label gets that webhook with one press', async () => {
    await box.press('Space');
    await page.reload();
    await expect(card.locator('.calls')).toBeHidden();
    await retype(card, (text) =>
      text.replace('node.name === favorite', "node.labels.disk === (pod.metadata.labels?.disk ?? '')"),
    );
    await expect(card.locator('.calls')).toContainText('node-2 → 0');
    await expect(outputOf(card)).toContainText('reads the label disk, which the Pod doesn’t have here');
    await card.getByRole('button', { name: 'Run with your webhook' }).press('Enter');
    await expect(card.getByRole('button', { name: 'Run', exact: true })).toBeFocused();
    await expect(box).toBeChecked();
    await expect(outputOf(card)).toContainText('node-2 has the highest total');
    await expect(outputOf(card)).not.toContainText('reads the label');
  });

  await test.step('a link waits for Run in a new browser, and scores on the webhook’s label', async () => {
    await clickTool(card, 'Copy link');
    const phone = await openPage(browser, devices['Pixel 7']);
    await phone.goto(await card.getByRole('textbox', { name: /^Link to/ }).inputValue());
    const linked = cell(phone, SCORE);
    await expect(linked.getByRole('checkbox', BOX)).toBeChecked();
    expect(await codeOf(linked)).toBe(await codeOf(card));
    await expect(outputOf(linked)).not.toContainText('node-2');
    await liveCloseUp(phone);
    await run(linked);
    await expect(outputOf(linked)).toContainText('node-2 has the highest total');
    await linked.getByRole('checkbox', BOX).tap();
    await expect(linked.getByRole('tab')).toHaveText(['plugin.ts', 'score.ts']);
    await expect(outputOf(linked)).not.toContainText('node-2');
    await phone.context().close();
  });

  await test.step('after the label changes in step 7, the result says that it’s old, and offers the update', async () => {
    await page.goto(pageOf(WEBHOOK));
    await rewrite(cell(page, WEBHOOK), (text) => text.replace("team: 'web'", "disk: 'hdd'"));
    await run(cell(page, WEBHOOK));
    await page.goto(`${pageOf(SCORE)}#${SCORE}`);
    await closeUpOf(page);
    await expect(card.locator('.result')).toContainText('This result is from an older copy of your webhook.');
    await card.getByRole('button', { name: 'Update from step 7' }).press('Enter');
    await expect(outputOf(card)).not.toContainText('node-2');
    await expect(card.locator('.result')).not.toContainText('older copy');
    await expect(card.locator('.sentence')).toContainText('node-1');
    expect(await codeOf(card)).toContain("disk: 'hdd'");
  });
});

test('the chapters’ admission.ts and scheduler.ts run on the full cluster', async ({ page }) => {
  await page.goto('3-handoff/');
  await rewrite(cell(page, CHAPTERS_KEY), (original) =>
    taskWithId('chapter-3')
      .edits.reduce((text, [old, replacement]) => text.replace(old, replacement), original)
      .replace("team: 'web'", "team: 'data'"),
  );

  await test.step('Part 2’s answer, map and terminal agree, and nothing is saved', async () => {
    const readSavedKeys = () => page.evaluate(() => JSON.parse(localStorage['one-pod.kept']).texts);
    await page.goto('0-prologue/');
    await expect(page.getByRole('region', { name: 'Result' }).getByRole('paragraph')).toHaveText([
      'Yes, your files get their way here, too. nginx and redis run on node-2.',
      /^Your admission.ts gave nginx the label team=data,/,
    ]);
    await expect(await kubectl(page, 'kubectl get pods -o wide')).toContainText(
      /nginx.*node-2.*redis.*node-2/s,
    );
    await expect(page.locator('#run-map [data-node="node-2"] [data-pod]')).toHaveCount(2);
    await expect(page.getByRole('slider', { name: 'Time' })).toHaveAttribute(
      'aria-valuetext',
      'redis: ready',
    );
    expect(await readSavedKeys()).toEqual([CHAPTERS_KEY]);
  });

  await test.step('step 14 runs an earlier release’s program that has both files', async () => {
    await page.goto(pageOf(SCORE));
    await liveCloseUp(page);
    const card = cell(page, SCORE);
    await rewrite(card, () => recordedProgram(SCORE, { workFile: readFixture('00191c5a/work.json') }));
    await expect(card.getByRole('checkbox', BOX)).toBeChecked();
    await run(card);
    await expect(outputOf(card)).toContainText('node-2 has the highest total');
  });

  await test.step('the plugin goes on to the workbench', async () => {
    await page.getByRole('link', { name: 'Try your plugin on 30 busy days' }).click();
    await page.waitForURL(/workbench\/score/);
    await expect.poll(() => codeOf(cell(page, 'workbench/score.ts'))).toContain('isData');
  });
});
