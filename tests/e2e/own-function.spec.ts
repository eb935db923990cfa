/** Tests editing step 14's Score plugin with Monaco. */
import { fileIn } from '../../src/runtime/card-text.ts';
import {
  cell,
  clickTool,
  codeOf,
  editorOf,
  openEditor,
  outputOf,
  rewrite,
  run,
  statusOf,
} from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { scorePage } from './run-column.ts';

test.use({ editor: 'device' });

test('Monaco shows completions and errors across step 14’s tabs, and exposes the code to screen readers', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto(scorePage);
  const card = cell(page, 'steps/score.ts');
  await expect(card.getByRole('tab')).toHaveText(['plugin.ts', 'score.ts']);
  await run(card);
  await card.locator('.line', { hasText: '100 : 0;' }).click();
  await expect(editorOf(card).locator(':focus')).toBeAttached();

  await test.step('Monaco’s text is in the accessibility tree', async () => {
    const devtools = await page.context().newCDPSession(page);
    const textInTree = async (): Promise<unknown> => {
      const { nodes } = await devtools.send('Accessibility.getFullAXTree');
      return nodes.find(({ name }) => `${name?.value}`.startsWith('Editor for plugin.ts'))?.value?.value;
    };
    await expect.poll(textInTree).toBe(fileIn(await codeOf(card), 'plugin.ts'));
  });

  await test.step('an error is hidden while the list of completions is open', async () => {
    await page.keyboard.press('End');
    await page.keyboard.insertText(' node.');
    const error = outputOf(card).getByText('A name is missing');
    await expect(error).toBeAttached();
    // Retry every 5 seconds while the compiler starts.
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

  await test.step('a type error links to its tab, and leaving out `weight` isn’t an error', async () => {
    await rewrite(card, (text) =>
      text.replace('export const weight = 3;', '').replace('const taint', 'display(plugin.nam);\n$&'),
    );
    await run(card);
    await expect(card.locator('.type-problem')).toContainText("Check score.ts, line 9: Property 'nam'");
    await card.locator('.type-problem button').click();
    await expect(card.getByRole('tab', { selected: true })).toHaveText('score.ts');
    await expect(card.locator('.squiggly-error')).toHaveCount(1);
  });

  await test.step('an invalid score links to the plugin’s line, and the card says what Kubernetes does', async () => {
    await rewrite(card, (text) => text.replace(': 0;', ': 2000;'));
    await run(card);
    await expect(statusOf(card)).toContainText('error');
    await expect(card.locator('.result')).toContainText('nginx stays Pending');
    await outputOf(card).getByRole('button', { name: 'plugin.ts, line 10' }).click();
    await expect(card.getByRole('textbox', { name: 'Editor for plugin.ts' })).toBeFocused();
    await clickTool(card, 'Changes');
    await expect(card.locator('.panel')).toContainText(/plugin\.ts.*2000/s);
  });

  await test.step('Select All leaves the folded lines alone, but a pasted program replaces them too', async () => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    const folded = cell(page, 'handoff/prefer-quiet-nodes.ts');
    await openEditor(folded);
    const program = (await codeOf(folded))
      .replace('run nginx', 'run NGINX')
      .replace(/await cluster\.kubectl\((.*)\);[\s\S]*/, 'display(await cluster.kubectl($1));');
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText('// Gone.');
    await expect.poll(() => codeOf(folded)).toMatch(/^\/\/ Gone\.\n.*new Cluster/s);
    await page.evaluate((text) => navigator.clipboard.writeText(`${text}\n`), program);
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.press('ControlOrMeta+v');
    await expect(folded.locator('.result')).toContainText('is invalid');
    expect(await codeOf(folded)).toBe(program);
  });
});
