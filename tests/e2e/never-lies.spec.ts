/** What the page shows always belongs to one run. tests/browser/pictures/close-ups/never-lies.test.ts has the same rules without a browser. */
import { cell, outputOf, rewrite, run } from './cell-card.ts';
import { closeUpOf } from './close-up-controls.ts';
import { expect, holdBack, test } from './fixtures.ts';
import { resultOf, score } from './run-column.ts';
import { kubectl, lastAnswer } from './terminal.ts';

test('while a control’s run is under way, the old verdict is gray, and the picture says that it’s running', async ({
  page,
}) => {
  const release = await holdBack(page, /first-run\.json/);
  await page.goto(score);
  const closeUp = await closeUpOf(page);
  const caption = closeUp.locator('.close-up-caption');
  await closeUp.getByRole('slider', { name: 'Taint' }).press('ArrowLeft');
  await expect(closeUp.getByText('Running…')).toBeVisible();
  await expect(caption).toHaveCSS('opacity', '0.5');
  release();
  await expect(closeUp.getByText('Running…')).toBeHidden();
  await expect(caption).toHaveCSS('opacity', '1');
});

for (const [path, writes] of [
  ['2-gate/mutating-admission/', 'delete pod nginx --now\nkubectl run nginx --image redis'],
  [
    '3-handoff/watch-fan-out/',
    'delete pod nginx --now\nkubectl cordon node-1\nkubectl run nginx --image nginx',
  ],
] as const)
  test(`/${path}: a command doesn’t make the picture contradict its controls`, async ({ page }) => {
    await page.goto(path);
    const closeUp = await closeUpOf(page);
    const drawing = closeUp.locator('.close-up-stage');
    const before = await drawing.textContent();
    await kubectl(page, 'get pods');
    await expect(lastAnswer(page)).toHaveAttribute('data-exit-code');
    expect(await drawing.textContent()).toBe(before);

    await kubectl(page, writes);
    await expect(closeUp).toContainText('Showing the cluster after your commands.');
    await expect(closeUp.locator('.close-up-controls')).toHaveAttribute('data-elsewhere');
  });

test('after a syntax error, the picture says which run it still shows', async ({ page }) => {
  await page.goto(score);
  const closeUp = await closeUpOf(page);
  const card = cell(page, 'steps/score.ts');
  await rewrite(card, (source) => `const = ;\n${source}`);
  await run(card);
  await expect(outputOf(card)).toContainText('SyntaxError');
  await expect(closeUp).toContainText('This is the last run that worked.');
  await expect(closeUp).not.toContainText('your edited');
});

test('the Playground opens with nothing from step 26', async ({ page }) => {
  await page.goto('7-life/coming-back/');
  const card = cell(page, 'life/greeter.ts');
  await kubectl(page, 'run stray --image nginx');
  await expect(lastAnswer(page)).toContainText('pod/stray created');
  await rewrite(card, () => "throw new Error('from step 26');");
  await run(card);
  await expect(outputOf(card)).toContainText('from step 26');

  await page.goto('playground/');
  await kubectl(page, 'get pods -l app!=sample');
  await expect(lastAnswer(page)).toHaveText('No resources found in default namespace.');
  await expect(resultOf(page).filter({ visible: true })).toHaveCount(0);
});
