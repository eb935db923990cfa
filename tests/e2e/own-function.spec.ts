/** A reader's own function in a step's card or on a workbench: its mistakes, and the file that they take to their cluster. */
import { Cluster } from '#engine';
import { fileIn, withFile } from '../../src/runtime/card-text.ts';
import { cell, codeOf, editorOf, openEditor, outputOf, rewrite, run, statusOf, use } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { score } from './run-column.ts';
import { chooseStarter, download, openWorkbench } from './workbench.ts';

test.use({ editor: 'device' });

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

test('completion, types and errors work across step 14’s tabs, and a screen reader gets the code', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(score);
  const card = cell(page, 'steps/score.ts');
  await expect(card.getByRole('tab')).toHaveText(['plugin.ts', 'score.ts']);
  await run(card);
  await card.locator('.line', { hasText: '100 : 0;' }).click();
  await expect(editorOf(card).locator(':focus')).toBeAttached();

  await test.step('Monaco’s text is in the accessibility tree', async () => {
    const devtools = await page.context().newCDPSession(page);
    const { nodes } = await devtools.send('Accessibility.getFullAXTree');
    const box = nodes.find(({ name }) => `${name?.value}`.startsWith('Editor for plugin.ts'));
    expect(box?.value?.value).toBe(fileIn(await codeOf(card), 'plugin.ts'));
  });

  await test.step('an error waits while the list of completions is open', async () => {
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
    await expect(card.locator('.calls')).toContainText('Earlier calls');
    expect((await statusOf(card).boundingBox())?.height, 'the status has one line').toBeLessThan(25);
  });

  await test.step('Escape closes the definition that F12 opens', async () => {
    await card.locator('.view-line', { hasText: 'const favorite' }).click({ position: { x: 80, y: 8 } });
    await page.keyboard.press('F12');
    await expect(card.locator('.peekview-widget')).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(card.locator('.peekview-widget')).toBeHidden();
  });

  await test.step('closing a definition while it’s still loading logs no error', async () => {
    const watched = await card.evaluateHandle((element) => ({
      closed: new Promise<void>((resolve) => {
        new MutationObserver((_, observer) => {
          if (!element.querySelector('.peekview-widget .monaco-list-row')) return;
          element.querySelector<HTMLElement>('.peekview-widget .codicon-close')?.click();
          observer.disconnect();
          resolve();
        }).observe(element, { subtree: true, childList: true });
      }),
    }));
    await card.locator('.view-line', { hasText: 'const favorite' }).click({ position: { x: 80, y: 8 } });
    await page.keyboard.press('F12');
    await watched.evaluate(({ closed }) => closed);
    await expect(card.locator('.peekview-widget')).toBeHidden();
  });

  await test.step('a type error in the other tab leads there, and a missing weight is none', async () => {
    await rewrite(card, (text) =>
      text.replace('export const weight = 3;', '').replace('const taint', 'display(plugin.nam);\n$&'),
    );
    await run(card);
    await expect(card.locator('.type-problem')).toContainText("Check score.ts, line 9: Property 'nam'");
    await card.locator('.type-problem button').click();
    await expect(card.getByRole('tab', { selected: true })).toHaveText('score.ts');
    await expect(card.locator('.squiggly-error')).toHaveCount(1);
  });

  await test.step('a bad score leads back to the rule, and the card says what Kubernetes does', async () => {
    await rewrite(card, (text) => text.replace(': 0;', ': 2000;'));
    await run(card);
    await expect(statusOf(card)).toContainText('error');
    await expect(card.locator('.result')).toContainText('nginx stays Pending');
    await page.getByRole('button', { name: 'Show the picture' }).click();
    await outputOf(card).getByRole('button', { name: 'plugin.ts, line 9' }).click();
    await expect(card.getByRole('textbox', { name: 'Editor for plugin.ts' })).toBeFocused();
    await use(card, 'Changes');
    await expect(card.locator('.panel')).toContainText(/plugin\.ts.*2000/s);
  });
});

test('Select All leaves the folded lines alone, but a pasted program replaces them too', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto(score);
  const card = cell(page, 'handoff/prefer-quiet-nodes.ts');
  await openEditor(card);
  const program = (await codeOf(card))
    .replace('run nginx', 'run NGINX')
    .replace(/await cluster\.kubectl\((.*)\);[\s\S]*/, 'display(await cluster.kubectl($1));');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText('// Gone.');
  await expect.poll(() => codeOf(card)).toMatch(/^\/\/ Gone\.\n.*new Cluster/s);
  await page.evaluate((text) => navigator.clipboard.writeText(`${text}\n`), program);
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.press('ControlOrMeta+v');
  await expect(statusOf(card)).toHaveText('A request was rejected');
  expect(await codeOf(card)).toBe(program);
});

test('a retired program only appears when a link names it', async ({ page }) => {
  await page.goto(score);
  await expect(page.getByRole('heading', { name: /older program/ })).toHaveCount(0);
  await page.goto(`${score}#handoff/scores.ts`);
  await expect(cell(page, 'handoff/scores.ts')).toBeInViewport();
  await expect(page.getByRole('heading', { name: /older program/ })).toBeVisible();
});
