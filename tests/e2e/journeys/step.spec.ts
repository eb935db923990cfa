import { exercisesOf } from '../../../src/generator/content/exercises.ts';
import { bookSteps } from '../../../src/generator/content/steps.ts';
import { cell } from '../cell-card.ts';
import { setControl } from '../close-up-controls.ts';
import { expect, test } from '../fixtures.ts';
import { byMouse, doExercise } from '../hands.ts';

test('a reader can solve a step’s exercise, which “Your work” then lists', async ({ page }) => {
  await page.goto('3-handoff/bind/');
  const [exercise] = exercisesOf({ steps: bookSteps().filter(({ name }) => name === 'bind') });
  await doExercise(cell(page, exercise?.cell ?? ''), byMouse);
  await page.goto('your-work/');
  await expect(page.getByRole('listitem').filter({ hasText: '; solved' })).toHaveCount(1);
});

test('a reader can reach the goal of an embedded close-up', async ({ page }) => {
  await page.goto('embed/bind/v3/');
  const closeUp = page.locator('figure[data-ready]');
  for (const [name, value] of Object.entries({ cpu: '1200m', redisAfter: '0ms', fails: true }))
    await setControl(closeUp, name, value, 'keyboard');
  await expect(closeUp).toContainText('Done');
});
