/** Tests the endings of steps and chapters, and how the reader's progress is saved. */
import { readFile } from 'node:fs/promises';
import { closeUpOf, goalOf, openGoal, solveGoal } from './close-up-controls.ts';
import { expect, findAxeViolations, overflow, phone, stepPages, test } from './fixtures.ts';
import { saveWorkAsFile } from './hands.ts';

const score = '3-handoff/score/';
const questions = '4-node/questions/';

test('Next marks a step as read, even if the database never loaded', async ({ page }) => {
  await page.route(/page-work\./, (route) =>
    route.fulfill({ contentType: 'text/javascript', body: 'await new Promise(() => {})' }),
  );
  await page.goto(score, { waitUntil: 'load' });
  const next = page.locator('.step-ending').getByRole('link', { name: /^Next: / });
  await next.scrollIntoViewIfNeeded();
  await page.waitForFunction(() => localStorage.getItem('one-pod.kept'));
  await test.step('the link below the ending opens the exercise, even after the reader has closed it', async () => {
    const link = page.getByRole('link', {
      name: /^Or do an exercise first: Keep them together \(5\sminutes\)/,
    });
    const [title, exercise] = [page.getByRole('heading', { name: /^Your turn/ }), page.locator('#gather')];
    for (const _ of ['first', 'again']) {
      await expect(exercise).toBeHidden();
      await link.press('Enter');
      await expect(exercise).toBeInViewport();
      await expect(title).toBeInViewport({ ratio: 1 });
      await title.click();
    }
  });
  await next.click();
  await expect(page).toHaveURL(/\bbind\/$/);
  await page.unrouteAll();
  await page.goto('your-work/');
  await expect(page.getByRole('link', { name: 'step 15, Bind' })).toBeVisible();
  await expect(page.locator('.progress')).toContainText(`Read: 1 of ${stepPages.length} steps`);
  const work = JSON.parse(await readFile(await saveWorkAsFile(page.locator('main')), 'utf8'));
  expect(work.read).toEqual([{ step: 14, at: expect.any(Number) }]);
});

test('reached goals and quiz answers are saved, removed by “Delete all”, and restored from a file', async ({
  page,
}) => {
  await page.goto(score);
  await closeUpOf(page);
  await solveGoal(page, 'score');
  await page.getByRole('button', { name: 'Reset' }).click();
  await expect(goalOf(page)).toContainText('Goal reached earlier:');
  await page.reload();
  await closeUpOf(page);
  await openGoal(page);
  await expect(goalOf(page)).toContainText('Goal reached earlier:');

  await page.goto(questions);
  const right = page.getByRole('radio', { name: /^To containerd/ });
  await right.check();
  await page.getByRole('radio', { name: /has a typo/ }).check();
  expect(await findAxeViolations(page)).toEqual([]);
  await page.reload();
  await expect(right).toBeChecked();

  await page.goto('#contents');
  await expect(page.locator('a.continue')).toHaveText('Continue with step 14');
  for (const name of [/Score.*✓ read, 1 goal reached/, /^Three questions[^✓]*1 question answered/])
    await expect(page.getByRole('main').getByRole('link', { name })).toBeVisible();

  await page.goto('your-work/');
  const progress = page.locator('main .progress');
  const file = await saveWorkAsFile(page.locator('main'));
  await page.getByRole('button', { name: 'Delete all' }).click();
  await page.getByRole('button', { name: 'Delete all now' }).click();
  await expect(page.getByText('Deleted.')).toBeVisible();
  await expect(progress).toBeEmpty();
  await page.getByLabel('Open a file').setInputFiles(file);
  await expect(progress).toContainText(/Solved: 0 of \d+ exercises\. 1 goal reached, 1 question answered\./);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false, viewport: phone });

  test('a wrong answer shows an explanation and a link to a step, and the right one shows evidence', async ({
    page,
  }) => {
    await page.goto(questions);
    const question = page.getByRole('radiogroup').first();
    await question.getByLabel('Only to the scheduler').check();
    await expect(question.getByText('The address comes from a CNI plugin')).toBeVisible();
    await expect(question.getByRole('link')).toHaveAttribute('href', /cni-add\/$/);
    await expect(question.getByText('ErrImagePull')).toBeHidden();
    await question.getByLabel('To containerd').check();
    await expect(question.getByText('ErrImagePull')).toBeVisible();
    expect(await overflow(page)).toBe(0);
  });
});
