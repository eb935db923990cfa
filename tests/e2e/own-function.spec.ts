/** A reader's own function in a step's card or on a workbench: its mistakes, and the file that they take to their cluster. */
import { Cluster } from '#engine';
import { fileIn, withFile } from '../../src/runtime/card-text.ts';
import { cell, codeOf, editorOf, outputOf, pageOf, rewrite, run, statusOf } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { score } from './run-column.ts';
import { chooseStarter, download, openWorkbench } from './workbench.ts';

test.use({ reducedMotion: 'reduce' });

test('the downloaded policy works on another cluster, and a webhook next to it comes too', async ({
  page,
}) => {
  const { card } = await openWorkbench(page, 'validate');
  await chooseStarter(page, 'Trust two registries');
  await expect(card).toContainText('TRUSTED');
  const started = await codeOf(card);
  await rewrite(card, (book) =>
    withFile(started, 'policy.yaml', fileIn(book, 'policy.yaml') ?? '').replace(
      'No privileged containers.',
      'Not here.',
    ),
  );
  const [policy = '', webhook] = await download(page, 'policy.yaml', 'webhook.ts');
  expect(webhook).toBe(fileIn(started, 'webhook.ts'));
  const cluster = new Cluster();
  await cluster.kubectl('apply -f policy.yaml', { files: { 'policy.yaml': policy } });
  expect((await cluster.kubectl('run risky --image nginx --privileged')).stderr).toContain('Not here.');
});

test('a filter that rules out none of the book’s nodes is downloaded with the configuration', async ({
  page,
}) => {
  const { card } = await openWorkbench(page, 'filter');
  const configuration = 'kind: KubeSchedulerConfiguration\npercentageOfNodesToScore: 90';
  await rewrite(card, (text) =>
    withFile(text.replace("'broken'", "'tape'"), 'scheduler.yaml', configuration),
  );
  const [plugin] = await download(page, 'plugin.ts', 'scheduler-config.yaml');
  expect(plugin).toContain("'tape'");
});

test('a bad score is an error, and the card says what Kubernetes does', async ({ page }) => {
  await page.goto(score);
  const card = cell(page, 'steps/score.ts');
  await rewrite(card, (text) => text.replace('return 0;', 'return 2000;'));
  await run(card);
  await expect(statusOf(card)).toContainText('error');
  await expect(outputOf(card)).toContainText('nginx stays Pending');
});

test('an error waits while the list of completions is open', async ({ page }) => {
  await page.goto(score);
  const card = cell(page, 'steps/score.ts');
  await card.locator('.line', { hasText: 'return 0;' }).click();
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  await page.keyboard.press('End');
  await page.keyboard.insertText(' node.');
  const error = outputOf(card).getByText('A name is missing');
  await expect(error).toBeAttached();
  await expect(async () => {
    await page.keyboard.press('Control+Space');
    await expect(card.locator('.suggest-widget')).toContainText('allocatable', { timeout: 5_000 });
  }).toPass();
  await expect(error).toBeHidden();
  await page.keyboard.press('Escape');
  await expect(error).toBeVisible();
});

test('a pasted program replaces the folded lines too, and its denial is in the status', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(pageOf('steps/mutating-admission.ts'));
  const card = cell(page, 'steps/mutating-admission.ts');
  await card.locator('.line', { hasText: 'allowed: true, patch' }).click();
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  const program = (await codeOf(card)).replace('true, patch', "false, status: { message: 'Not here' }");
  await page.evaluate((text) => navigator.clipboard.writeText(`${text}\n`), fileIn(program));
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+v');
  await expect(outputOf(card)).toContainText('Not here');
  await expect(statusOf(card)).toHaveText('A request was rejected');
  expect(await codeOf(card)).toBe(program);
});

test('a request that’s read as a number gets a hint', async ({ page }) => {
  await page.goto(score);
  const card = cell(page, 'steps/score.ts');
  await rewrite(card, (text) =>
    text.replace('return 0;', 'return Number(pod.spec.containers[0].resources?.requests?.cpu);'),
  );
  await run(card);
  await expect(outputOf(card)).toContainText('podRequests(pod)');
});

test('a retired program only appears when a link names it', async ({ page }) => {
  await page.goto(score);
  await expect(page.getByRole('heading', { name: /older program/ })).toHaveCount(0);
  await page.goto(`${score}#handoff/scores.ts`);
  await expect(cell(page, 'handoff/scores.ts')).toBeInViewport();
  await expect(page.getByRole('heading', { name: /older program/ })).toBeVisible();
});
