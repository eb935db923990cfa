/**
 * Checks that the page never mixes the results of different runs.
 * tests/browser/pictures/close-ups/never-lies.test.ts checks that without a browser.
 */
import { closeUpOf } from './close-up-controls.ts';
import { expect, holdBack, test } from './fixtures.ts';
import { resultOf, scorePage } from './run-column.ts';
import { kubectl, lastAnswer, lineOf } from './terminal.ts';

test('the page marks outdated results, and never mixes the results of different runs', async ({ page }) => {
  const release = await holdBack(page, /first-run\.json/);
  await page.goto(scorePage, { waitUntil: 'load' });
  const closeUp = await closeUpOf(page);

  await test.step('after a control is moved, the old caption is dimmed until the new run ends', async () => {
    const caption = closeUp.locator('.close-up-caption');
    await closeUp.getByRole('button', { name: 'node-1', exact: true }).press('Space');
    await expect(closeUp.getByText('Running…')).toBeVisible();
    await expect(caption).toHaveCSS('opacity', '0.5');
    release();
    await expect(closeUp.getByText('Running…')).toBeHidden();
    await expect(caption).toHaveCSS('opacity', '1');
  });

  await test.step('a command doesn’t make the picture contradict its controls', async () => {
    const drawing = closeUp.locator('.close-up-stage');
    const before = await drawing.textContent();
    await kubectl(page, 'get pods');
    await expect(lastAnswer(page)).toHaveAttribute('data-exit-code');
    expect(await drawing.textContent()).toBe(before);

    for (const line of ['delete pod nginx --now', 'cordon node-1', 'run nginx --image nginx'])
      await kubectl(page, line);
    await expect(closeUp).toContainText('Showing the cluster after your commands.');
    await expect(closeUp.locator('.close-up-controls')).toHaveAttribute('data-elsewhere');
  });

  await test.step('the Playground gets the step’s command history, but not its cluster or its result', async () => {
    await page.goto('playground/');
    await kubectl(page, 'get pods -l app!=sample');
    await expect(lastAnswer(page)).toHaveText('No resources found in default namespace.');
    await expect(resultOf(page).filter({ visible: true })).toHaveCount(0);
    await lineOf(page).press('ArrowUp');
    await lineOf(page).press('ArrowUp');
    await expect(lineOf(page)).toHaveValue('run nginx --image nginx');
  });
});
