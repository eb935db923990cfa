/** Tests the panel that shows one call of a plugin or a hook, on a step and on a workbench. */
import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { cell, outputOf, revealCalls, rewrite, run } from './cell-card.ts';
import { closeUpOf, timeSliderOf } from './close-up-controls.ts';
import { withFewDays } from './few-days.ts';
import { expect, test } from './fixtures.ts';
import { scorePage } from './run-column.ts';
import { kubectl, lastAnswer } from './terminal.ts';
import { openKubectl, openWorkbench } from './workbench.ts';

const RETURN = 'return node.name === favorite ? 100 : 0;';

test.use({ viewport: { width: 1366, height: 768 } });

test('a step’s call panel shows the arguments, updates after an edit, and shows an error only once', async ({
  page,
}) => {
  await page.goto(scorePage);
  await page.keyboard.press('Shift');
  const card = cell(page, 'steps/score.ts');
  const call = page.getByRole('region', { name: 'Opened call' });
  await card.evaluate((element) => element.scrollIntoView({ behavior: 'instant' }));
  await revealCalls(card);
  await card.getByRole('button', { name: 'node-2 → 0' }).click();
  await call.getByRole('treeitem', { name: /^allocatable/ }).press('ArrowRight');
  await page.keyboard.press('ArrowDown');
  await expect(call.getByRole('treeitem', { name: 'milliCpu: 1000', exact: true })).toBeFocused();

  await rewrite(card, (text) => text.replace(RETURN, 'return 7;'));
  await run(card);
  await expect(call.getByRole('heading')).toHaveText('Your plugin gave node-2 a score of 7 for nginx.');
  await call.press('Escape');
  await expect(call).toBeHidden();

  await test.step('the current call is highlighted in the card and in the picture', async () => {
    const closeUp = await closeUpOf(page);
    await timeSliderOf(closeUp).press('End');
    await timeSliderOf(closeUp).press('ArrowLeft');
    await expect(card.locator('.calls [aria-current]')).toHaveText('node-3 → 7');
    await expect(closeUp.locator('[data-call]')).toHaveText('node-3 → 7');
  });

  await rewrite(card, (text) => text.replace(RETURN, 'console.log(pod); return 1.5;'));
  await run(card);
  await expect(page.locator('#picture')).toContainText('Your plugin failed');
  await card.getByRole('button', { name: '→ failed' }).click();
  await expect(call.getByRole('alert')).toContainText('whole number');
  await expect(page.getByText('has to be a whole number').filter({ visible: true })).toHaveCount(1);
  await outputOf(card).locator('.logged-object summary').first().click();
  await expect(outputOf(card).locator('.logged-object pre').first()).toBeVisible();
});

test('the Score workbench lists a plugin’s calls by day and Pod, and shows long logs 500 lines at a time', async ({
  page,
}) => {
  const { card, problems } = await openWorkbench(page, 'score');
  await rewrite(card, (text) =>
    (isSoak ? text : withFewDays(text))
      .replace("'none'", "'node-2'")
      .replace(RETURN, 'console.log(pod, node, state); $&'),
  );
  await run(card);
  await expect(problems).toBeHidden();
  await card.getByRole('button', { name: 'Calls and logs' }).click();
  const calls = page.getByRole('region', { name: 'Calls and logs' });
  await calls.getByRole('combobox', { name: 'Day' }).selectOption({ label: isSoak ? '30' : '2' });
  await calls.getByRole('combobox', { name: 'Pod' }).selectOption({ label: 'web-1' });
  await expect(calls.getByRole('heading')).toContainText('for web-1.');
  await expect(calls.locator('pre')).toContainText('metadata');
  await calls.getByRole('button', { name: 'All logs' }).click();
  await calls.getByRole('button', { name: 'Show 500 more lines' }).click();
  await expect(calls.locator('pre').first()).toHaveText(/^(?:.*\n){519}.*$/);

  await test.step('clicking a log line opens its call, and the goal stays in view', async () => {
    const line = calls.getByRole('button', { name: /^Day 1, / }).nth(2);
    const [, pod, node] = (await line.textContent())?.split(', ') ?? [];
    await line.click();
    await expect(calls.getByRole('heading')).toHaveText(
      new RegExp(`gave ${node} a score of \\d+ for ${pod}\\.`),
    );
    await expect(calls.getByRole('combobox', { name: 'Day' })).toHaveValue('0');
    await expect(page.locator('.close-up-goal')).toBeInViewport({ ratio: 0.99 });
  });

  await test.step('the terminal says that it has a separate cluster, and schedules Pods with the reader’s plugin', async () => {
    await openKubectl(page);
    await expect(page.getByRole('log')).toContainText('The busy days run in their own clusters');
    await page.getByRole('button', { name: 'run nginx --image nginx' }).click();
    await expect(lastAnswer(page)).toContainText('pod/nginx created');
    await kubectl(page, 'get pods -o wide');
    await expect(lastAnswer(page)).toContainText('node-2');
  });
});
