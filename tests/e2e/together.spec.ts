/** Tests the checkboxes that run the reader's rules from other steps on a card, and the chapters' files on the full cluster. */
import { taskWithId } from '../../src/explain/chapters/chapters.ts';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { cell, codeOf, openTools, outputOf, pageOf, retype, rewrite } from './cell-card.ts';
import { liveCloseUp, openWarmUp } from './close-up-controls.ts';
import { expect, firstVisit, test } from './fixtures.ts';
import { kubectl } from './terminal.ts';

const [WEBHOOK, SCORE] = ['steps/mutating-admission.ts', 'steps/score.ts'];
const BOX = { name: 'webhook (step 7)' };

test.use({ ...firstVisit, viewport: { width: 1280, height: 720 } });

test('a webhook from another browser tab and a score run together, with the keyboard', async ({
  page,
  context,
}) => {
  const step7 = await context.newPage();
  const setDiskLabel = (disk: string): Promise<void> =>
    rewrite(cell(step7, WEBHOOK), (text) => text.replace("team: 'web'", `disk: '${disk}'`));
  await page.goto(`${pageOf(SCORE)}#${SCORE}`);
  await step7.goto(pageOf(WEBHOOK));
  await setDiskLabel('ssd');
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
    await expect(box, 'an unticked box is only listed in Tools').toBeHidden();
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

  await test.step('after the label changes in step 7, the result says that it’s old, and offers the update', async () => {
    await setDiskLabel('hdd');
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
});
