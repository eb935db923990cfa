/** Tests a card's YAML files, and the controls that edit them. */
import { decodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { cell, clickTool, codeOf, pageOf, retype, rewrite, run } from './cell-card.ts';
import { closeUpOf } from './close-up-controls.ts';
import { holdBackEngine } from './editors.ts';
import { expect, findAxeViolations, overflow, phone, test } from './fixtures.ts';

const [rollout, runc] = ['steps/rollout.ts', 'steps/runc.ts'];

test('a slider and its YAML stay in sync, and the YAML survives a reload and a shared link', async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await page.goto(pageOf(rollout));
  await closeUpOf(page);
  const card = cell(page, rollout);
  await card.getByRole('slider', { name: 'preStop' }).press('End');
  await expect(card.locator('.setting')).toHaveText(['lifecycle:', 'preStop:', 'sleep:', 'seconds: 5']);
  const typed = (await codeOf(card)).replace('seconds: 5', 'seconds: 7');
  await retype(card, () => typed);
  await expect(card.getByRole('slider', { name: 'preStop' })).toHaveAttribute('aria-valuetext', /^7\ss$/);
  expect(await overflow(page)).toBe(0);

  await holdBackEngine(page);
  await page.reload({ waitUntil: 'load' });
  await expect.poll(() => codeOf(card)).toBe(typed);
  await clickTool(card, 'Copy link');
  const link = card.getByRole('textbox', { name: /^Link to/ });
  const address = await link.inputValue();
  await rewrite(card, (text) => `// Newer\n${text}`);
  await expect(link).toBeHidden();
  await clickTool(card, 'Copy link');
  expect((await decodeLink(new URL(await link.inputValue()).hash)).code).toBe(await codeOf(card));

  await page.goto(address, { waitUntil: 'load' });
  await expect.poll(() => codeOf(card)).toBe(typed);
  await expect(card.locator('.line.own').last()).toContainText('seconds: 7');
});

test('an error links to its line in the YAML file, even if another tab is open', async ({ page }) => {
  await page.goto(pageOf(runc));
  await closeUpOf(page);
  const card = cell(page, runc);
  await rewrite(card, (text) => text.replace('image: nginx', 'imaeg: nginx'));
  await card.getByRole('tab', { selected: true }).press('ArrowLeft');
  await run(card);
  await card.getByRole('button', { name: /^pod\.yaml, line/ }).click();
  await expect(card.locator('.cm-line.wrong')).toContainText('imaeg');
  expect(await findAxeViolations(page, { part: 'one-pod-cell[id^="steps/"]' })).toEqual([]);
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('all of a card’s files and the what-if’s answer are visible', async ({ page }) => {
    await page.goto(pageOf(rollout));
    await expect(cell(page, rollout).locator('.file:visible')).toHaveText([
      'rollout.ts',
      'deployment.yaml',
      'service.yaml',
    ]);
    await expect(cell(page, rollout).locator('.code:visible')).toHaveCount(3);
    await expect(page.locator('.what-if').getByText('It helps')).toBeVisible();
  });
});
