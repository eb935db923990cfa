/** The workbench's page: what stays in view, and what it says about a mistake. */
import { workbenches } from '../../src/explain/workbenches.ts';
import { withFile } from '../../src/runtime/card-text.ts';
import { labeling } from '../engine/workbench/trial/trial.ts';
import { codeOf, editorOf, rewrite, run } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { kubectl, lastAnswer } from './terminal.ts';
import { chooseStarter, openKubectl, openOptions, openWorkbench } from './workbench.ts';

const RETURN = 'return node.name === favorite ? 100 : 0;';

test.use({ editor: 'device', viewport: { width: 1366, height: 768 } });

test('each workbench has its code, its result and its goal on one screen', async ({ page }) => {
  for (const { name } of workbenches) {
    const { card, closeUp, headline } = await openWorkbench(page, name);
    await expect(card.getByRole('link', { name: 'Reference' })).toHaveAttribute('href', /reference\/#\w+$/);
    for (const width of [1366, 1024, 820]) {
      const height = width < 1024 ? 1100 : 768;
      await page.setViewportSize({ width, height });
      const parts = [headline, ...(await page.locator('.run, .close-up-goal').all())];
      for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.99 });
      await expect(card.locator('.code')).toBeInViewport();
      await expect(closeUp.locator('.close-up-stage')).toBeInViewport({ ratio: 0.99 });
      expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(height);
    }
  }
});

test('at 1024 px, a new figure leads, an error keeps the old result, and state gets a caveat', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  const { card, closeUp, headline } = await openWorkbench(page, 'score');
  await chooseStarter(page, 'Pack tightly');
  await expect(headline).toContainText('25 of 30 days');
  await closeUp.getByRole('button', { name: 'All figures' }).click();
  await closeUp.getByRole('button', { name: 'Add your own figure' }).click();
  await expect(headline).toContainText('busy nodes');
  await expect(card.getByRole('tab')).toHaveText(['plugin.ts', 'figures.ts']);
  await expect(closeUp.locator('.figure-row summary').first()).toContainText('busy nodes');
  await closeUp.getByRole('button', { name: 'Back' }).click();
  await rewrite(card, (text) => withFile(text, 'plugin.ts', 'export const ('));
  await run(card);
  await expect(closeUp).toContainText('Last result that worked');
  await expect(closeUp).toContainText('Bars: busy nodes');
  const counting =
    "let calls = 0;\nexport const plugin = { name: 'Yours', score: () => Math.min(100, calls++) };";
  await rewrite(card, (text) => withFile(text, 'plugin.ts', counting));
  await run(card);
  await expect(closeUp.locator('.caveat')).toContainText('We ran day 1 twice');
  // That plugin has no weight.
  await page.locator('#use-it-on-your-cluster summary').click();
  await expect(page.locator('#use-it-on-your-cluster')).toContainText('extender plugin.ts --weight 3 --name');
  await page.keyboard.press('Escape');
  const byAge =
    "const now = Date.now();\nexport const plugin = { name: 'Yours', score: (_, { labels }) => now - labels.born };";
  await rewrite(card, (text) => withFile(text, 'plugin.ts', byAge));
  await run(card);
  await expect(card.getByText(/label born, which no node has.*November 23, 2026/)).toBeVisible();
});

test('a wrong field leads to milliCpu and doesn’t move the code', async ({ page }) => {
  const { card, headline, problems } = await openWorkbench(page, 'score');
  await card.locator('.line', { hasText: RETURN }).click();
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  const before = await editorOf(card).boundingBox();
  await rewrite(card, (text) =>
    text.replace(RETURN, 'const used = node.requested.cpu;\n  return used / 100;'),
  );
  await run(card);
  await expect(headline).toHaveText('Your plugin failed on day 1.');
  await expect(problems).toContainText('NaN');
  await expect(problems).toContainText('requested.milliCpu');
  await expect(problems).toContainText("plugin.ts, line 10 Property 'cpu' does not exist", {
    timeout: 60_000,
  });
  expect((await editorOf(card).boundingBox())?.y).toBe(before?.y);
});

test('kubectl talks to the run, and a policy runs alone', async ({ page }) => {
  const { card, closeUp, headline } = await openWorkbench(page, 'mutate');
  await card.getByRole('tab', { name: 'policy.yaml' }).click();
  await card.locator('.line', { hasText: 'Paste a' }).click();
  await expect(card.locator('.cm-content')).toBeFocused();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(
    JSON.stringify(labeling("'a'", { matchConditions: [{ name: 'never', expression: 'false' }] })),
  );
  await expect(card).toContainText('We switched off our sample webhook');
  await openOptions(page);
  await expect(closeUp.getByRole('switch', { name: 'webhook', exact: true })).not.toBeChecked();
  await expect(headline).toHaveText('Your policy ran on none of the objects.');
  await openKubectl(page);
  await kubectl(page, 'get pods');
  await expect(lastAnswer(page)).toContainText('has-sidecar');
});

test('kubectl says that it doesn’t reach the busy days, and its Pods go through the plugin', async ({
  page,
}) => {
  const { card } = await openWorkbench(page, 'score');
  await rewrite(card, (code) => code.replace("'none'", "'node-2'"));
  await run(card);
  await openKubectl(page);
  await expect(page.getByRole('log')).toContainText('The busy days run in their own clusters');
  await page.getByRole('button', { name: 'run nginx --image nginx' }).click();
  await expect(lastAnswer(page)).toContainText('pod/nginx created');
  await kubectl(page, 'get pods -o wide');
  await expect(lastAnswer(page)).toContainText('node-2');
});

test('on a phone, the finding and Run stay in view on both tabs', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const { card, closeUp, headline } = await openWorkbench(page, 'score');
  await closeUp.getByRole('button', { name: 'Pack tightly' }).click();
  await expect.poll(() => codeOf(card)).toContain('const share');
  await page.getByRole('button', { name: 'Result' }).click();
  await closeUp.getByText('days meet the goal').scrollIntoViewIfNeeded();
  for (const tab of ['Result', 'Code']) {
    await page.getByRole('button', { name: tab, exact: true }).click();
    await expect(headline).toBeInViewport({ ratio: 0.99 });
    await expect(card.getByRole('button', { name: 'Run', exact: true })).toBeInViewport({ ratio: 0.99 });
  }
  await expect(card.locator('.code')).toBeInViewport();
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('it has the build’s result', async ({ page }) => {
    await page.goto('workbench/validate/');
    await expect(page.getByRole('heading', { name: 'denies 3 of 12' })).toBeVisible();
    await expect(page.getByText('No privileged containers.').last()).toBeVisible();
  });
});
