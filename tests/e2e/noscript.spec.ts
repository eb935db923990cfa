/** The book without JavaScript: everything can be read, and every link works. */
import { desktop, expect, phone, test } from './fixtures.ts';
import { openContents } from './header.ts';

test.use({ javaScriptEnabled: false });

test('without JavaScript, a step opens from the contents, and its text, quiz and hints work', async ({
  page,
}) => {
  await page.setViewportSize(desktop);
  await page.goto('');
  await (await openContents(page)).getByRole('link', { name: 'Step 14:' }).click();
  await page.waitForURL('3-handoff/score/');

  // built-pages.spec.ts looks for these parts in every step's HTML.
  await test.step('the step shows its question, text, code and location in the cluster', async () => {
    const main = page.getByRole('main');
    await expect(main.getByRole('heading', { level: 1 })).toHaveText(/\?$/);
    await expect(page.getByRole('banner').locator('summary')).toContainText(/Step 14\s*Score/);
    expect((await main.locator('.prose').textContent())?.length).toBeGreaterThan(1000);
    await expect(main.locator('one-pod-cell').first().locator('.code:visible')).toContainText([
      'export const plugin',
      'new Cluster',
    ]);
    await expect(page.getByRole('img', { name: 'In the cluster: the scheduler' })).toBeVisible();
  });

  await test.step('a true-or-false question shows its explanation once it’s answered', async () => {
    await page.getByRole('heading', { name: 'True or false?' }).click();
    const question = page.getByRole('group', { name: 'True or false?' }).first();
    await expect(question).toContainText('more CPU than it requested');
    await expect(question.getByText('The plugin counts what Pods request')).toBeHidden();
    await question.getByText('True', { exact: true }).click();
    await expect(question.getByText('✕ Incorrect')).toBeVisible();
    await expect(question.getByText('The plugin counts what Pods request')).toBeVisible();
    await question.getByText('False', { exact: true }).click();
    await expect(question.getByText('✓ Correct')).toBeVisible();
  });

  await test.step('an exercise’s hints are revealed one at a time', async () => {
    await page.getByRole('link', { name: /^Or do an exercise first/ }).click();
    const exercise = page.locator('.exercise', { has: page.locator('[data-file="handoff/gather.ts"]') });
    await expect(exercise.getByText('Hint 2 of 3')).toBeHidden();
    await exercise.getByText('Hint 1 of 3').click();
    await expect(exercise.getByText('It doesn’t matter where the first Pod goes.')).toBeVisible();
    await expect(exercise.getByText('is the list of Pods on a node')).toBeHidden();
    await exercise.getByText('Hint 2 of 3').click();
    await expect(exercise.getByText('Hint 3 of 3')).toBeVisible();
  });

  await test.step('Next opens the next step', async () => {
    await page
      .getByRole('link', { name: /^Next: / })
      .first()
      .click();
    await expect(page).toHaveURL('3-handoff/bind/');
  });
});

test('the epilogue has a picture of the cluster, and hides the controls that need JavaScript', async ({
  page,
}) => {
  await page.goto('6-epilogue/');
  await expect(page.getByRole('img', { name: /^The cluster.* Ready: 1/ })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Theme' })).toBeHidden();
  await expect(page.getByText('Skip to the terminal')).toBeHidden();
  await page.setViewportSize(phone);
  await expect(page.getByRole('button')).toHaveCount(0);
});
