/** Tests the workbench's layout, and how it explains mistakes in the reader's code. */
import { readFileSync } from 'node:fs';
import { soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { workbenches } from '../../src/explain/workbenches.ts';
import { withFile } from '../../src/runtime/card-text.ts';
import { editorOf, openEditor, rewrite, run, runBy } from './cell-card.ts';
import { withFewDays } from './few-days.ts';
import { expect, test } from './fixtures.ts';
import { openWorkbench } from './workbench.ts';

const RETURN = 'return node.name === favorite ? 100 : 0;';
const PACKING = readFileSync('content/cells/workbench/score/starter-1-pack.ts', 'utf8');
const COUNTING = `let calls = 0;
export const plugin = { name: 'Yours', score: () => Math.min(100, calls++) };`;

test.use({ editor: 'device', viewport: { width: 1366, height: 768 } });

for (const { name } of workbenches)
  test(
    `${name}: the code, the result and the goal are on one screen`,
    soakUnless(['score', 'validate'].includes(name)),
    async ({ page }) => {
      const { card, closeUp, headline } = await openWorkbench(page, name);
      await expect(card.getByRole('link', { name: 'Reference' })).toHaveAttribute('href', /reference\/#\w+$/);
      for (const width of [1366, 1024, 820]) {
        const height = width < 1024 ? 1100 : 768;
        await page.setViewportSize({ width, height });
        const parts = [headline, ...(await page.locator('.run, .close-up-goal').all())];
        for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.99 });
        await expect(card.locator('.code')).toBeInViewport();
        await expect(closeUp.locator('.close-up-stage')).toBeInViewport({ ratio: 0.99 });
        await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight)).toBe(height);
      }
    },
  );

test('at 1024 px, the Score workbench shows a custom metric, and explains a plugin’s mistakes', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  const { card, closeUp, headline, problems } = await openWorkbench(page, 'score');

  await test.step('a custom metric comes first, and is used in the headline', async () => {
    await rewrite(card, (text) => withFile(withFewDays(text), 'plugin.ts', PACKING));
    await run(card);
    await closeUp.getByRole('button', { name: 'All metrics' }).click();
    // Wait for the run's end. The headline changes earlier, but only a whole run is kept after an error.
    await runBy(card, () => closeUp.getByRole('button', { name: 'Add your own metric' }).click());
    await expect(headline).toContainText('busy nodes');
    // score.ts has a tab because its number of days was edited.
    await expect(card.getByRole('tab')).toHaveText(['plugin.ts', 'figures.ts', 'score.ts']);
    await expect(closeUp.locator('.figure-row summary').first()).toContainText('busy nodes');
    await closeUp.getByRole('button', { name: 'Back' }).click();
  });

  await test.step('after a syntax error, the last successful result stays visible', async () => {
    await rewrite(card, (text) => withFile(text, 'plugin.ts', 'export const ('));
    await run(card);
    await expect(closeUp).toContainText('Last result that worked');
    await expect(closeUp).toContainText('Bars: busy nodes');
  });

  await test.step('a stateful plugin gets a caveat, and the extender command has the default weight', async () => {
    await rewrite(card, (text) => withFile(withFewDays(text), 'plugin.ts', COUNTING));
    await run(card);
    await expect(closeUp.locator('.caveat')).toContainText('We ran day 1 twice');
    await page.locator('#use-it-on-your-cluster summary').click();
    await expect(page.locator('#use-it-on-your-cluster')).toContainText(
      'extender plugin.ts --weight 3 --name',
    );
    await page.keyboard.press('Escape');
  });

  await test.step('the error for a wrong field suggests milliCpu, and doesn’t move the code', async () => {
    await card.getByRole('tab', { name: 'plugin.ts' }).click();
    await openEditor(card);
    const before = await editorOf(card).boundingBox();
    await rewrite(card, (text) =>
      withFewDays(text).replace(RETURN, 'const used = node.requested.cpu;\n  return used / 100;'),
    );
    await run(card);
    await expect(headline).toHaveText('Your plugin failed on day 1.');
    await expect(problems).toContainText('NaN');
    await expect(problems).toContainText('requested.milliCpu');
    await expect(problems).toContainText("plugin.ts, line 11 Property 'cpu' does not exist");
    expect((await editorOf(card).boundingBox())?.y).toBe(before?.y);
  });
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('the workbench shows its prerendered result', async ({ page }) => {
    await page.goto('workbench/validate/');
    await expect(page.getByRole('heading', { name: 'denies 3 of 12' })).toBeVisible();
    await expect(page.getByText('No privileged containers.').last()).toBeVisible();
  });
});
