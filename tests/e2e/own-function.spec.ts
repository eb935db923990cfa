/** A reader's own function in a step's card or on a workbench: its mistakes, and the file that they take to their cluster. */
import { readFile } from 'node:fs/promises';
import type { Page } from '@playwright/test';
import { Cluster } from '#engine';
import type { Workbench } from '../../src/explain/workbenches.ts';
import { fileIn, withFile } from '../../src/runtime/card-text.ts';
import { cell, codeOf, editorOf, outputOf, pageOf, rewrite, run, statusOf } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { score } from './run-column.ts';
import { chooseStarter, openWorkbench } from './workbench.ts';

test.use({ reducedMotion: 'reduce' });

/** Resolves to the text of the downloaded file with this name. */
async function downloadAfter(
  page: Page,
  name: Workbench['name'],
  file: string,
  change: (text: string) => string,
): Promise<string> {
  await rewrite((await openWorkbench(page, name)).card, change);
  await page.locator('#use-it-on-your-cluster summary').click();
  const download = page.waitForEvent('download', (each) => each.suggestedFilename() === file);
  await page.getByRole('button', { name: 'Download your' }).click();
  return readFile(await (await download).path(), 'utf8');
}

test('the download has the reader’s webhook, without the busy day', async ({ page }) => {
  const program = await downloadAfter(page, 'mutate', 'webhook.ts', (text) =>
    text.replace("team: 'web'", "team: 'mine'").replace("'Never'", "'IfNeeded'"),
  );
  expect(program).toContain("team: 'mine'");
  expect(program).toContain("reinvocationPolicy: 'IfNeeded'");
  expect(program).not.toContain('sendEach');
});

test('the downloaded policy works on another cluster', async ({ page }) => {
  const policy = await downloadAfter(page, 'validate', 'policy.yaml', (text) =>
    text.replace('No privileged containers.', 'Not here.'),
  );
  const cluster = new Cluster();
  await cluster.kubectl('apply -f policy.yaml', { files: { 'policy.yaml': policy } });
  expect((await cluster.kubectl('run risky --image nginx --privileged')).stderr).toContain('Not here.');
});

test('a webhook next to the policy is downloaded too', async ({ page }) => {
  const hook = `{ name: 'own.example.com', rules: [], review: () => ({ allowed: false }) }`;
  const program = await downloadAfter(page, 'validate', 'webhook.ts', (text) =>
    text.replace('[] = []', `[] = [${hook}]`),
  );
  expect(program).toContain(hook);
});

test('a filter that rules out none of the book’s nodes is downloaded with the configuration', async ({
  page,
}) => {
  const program = await downloadAfter(page, 'filter', 'filter.ts', (text) =>
    withFile(
      text.replace("'broken'", "'tape'"),
      'scheduler.yaml',
      'kind: KubeSchedulerConfiguration\npercentageOfNodesToScore: 90',
    ),
  );
  expect(program).toContain("'tape'");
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

test('one press undoes several starters', async ({ page }) => {
  const { card } = await openWorkbench(page, 'score');
  await rewrite(card, (text) => text.replace('return 0;', 'return 7;'));
  const own = await codeOf(card);
  for (const starter of await card.locator('.starter-menu button').all()) {
    await chooseStarter(page, `${await starter.textContent()}`);
    await expect(starter).toHaveAttribute('aria-current', 'true');
  }
  await card.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect.poll(() => codeOf(card)).toBe(own);
});

test('a retired program only appears when a link names it', async ({ page }) => {
  await page.goto(score);
  await expect(page.getByRole('heading', { name: /older program/ })).toHaveCount(0);
  await page.goto(`${score}#handoff/scores.ts`);
  await expect(cell(page, 'handoff/scores.ts')).toBeInViewport();
  await expect(page.getByRole('heading', { name: /older program/ })).toBeVisible();
});
