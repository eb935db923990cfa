/** Runs the same tests on both editors, Monaco and CodeMirror, and tests Monaco's type checking. */

import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { fileIn } from '../../src/runtime/card-text.ts';
import {
  cell,
  clickTool,
  codeOf,
  editorOf,
  openEditor,
  outputOf,
  pageOf,
  pasteProgram,
  revealCard,
  rewrite,
  run,
  runBy,
  statusOf,
  unfold,
} from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { scrollToMiddle } from './close-up-controls.ts';
import { findWordPosition, holdBackCompiler, holdBackEngine } from './editors.ts';
import { expect, firstVisit, phone, test, waitForPrefetches } from './fixtures.ts';
import { byKeyboard } from './hands.ts';
import { quietNodes, scorePage } from './run-column.ts';

test.use(firstVisit);

test.use({ editor: 'device' });

const selectors = { monaco: '.monaco-editor', codemirror: '.cm-editor' } as const;

const marks = '.squiggly-error, .cm-line.wrong';
const kinds = ['monaco', 'codemirror'] as const;

/** Checks Monaco's completions, errors and definitions across step 14's tabs, and its text for screen readers. */
async function expectMonacoAcrossTabs(page: Page): Promise<void> {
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
}

for (const [kind, details] of oneThenSoak(kinds))
  test.describe(kind, details, () => {
    test('the editor supports typing, undo, running, error marks, formatting and search', async ({
      page,
    }) => {
      await chooseEditor(page, kind);
      // Use the screen size of the devices that get this editor by default.
      await page.setViewportSize(kind === 'codemirror' ? phone : { width: 1366, height: 768 });
      await page.goto(scorePage);
      if (kind === 'monaco') await expectMonacoAcrossTabs(page);
      const card = cell(page, quietNodes);
      await revealCard(card);
      const before = "console.log('short');";
      const setText = (text: string) =>
        card.evaluate((element, shown) => (element as CellElement).cell.replace('restore', shown), text);

      await test.step('Enter opens and focuses the editor, with the card’s text', async () => {
        const printed = await card.locator('[data-part="code"] pre').boundingBox();
        await card.getByRole('textbox', { name: /^Edit / }).press('Enter');
        await expect(card.locator(`${selectors[kind]} :focus`)).toBeAttached();
        await expect(editorOf(card)).toContainText('PreferQuietNodes');
        const growth = async () =>
          ((await editorOf(card).boundingBox())?.height ?? 0) - (printed?.height ?? 0);
        if (kind === 'monaco') await expect.poll(async () => Math.abs(await growth())).toBeLessThan(3);
      });

      if (kind === 'monaco')
        await test.step('Select All leaves the folded lines alone, but a pasted program replaces them too', async () => {
          await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
          const program = (await codeOf(card))
            .replace('run nginx', 'run NGINX')
            .replace(/await cluster\.kubectl\((.*)\);[\s\S]*/, 'display(await cluster.kubectl($1));');
          await page.keyboard.press('ControlOrMeta+a');
          await page.keyboard.insertText('// Gone.');
          await expect.poll(() => codeOf(card)).toMatch(/^\/\/ Gone\.\n.*new Cluster/s);
          await page.evaluate((text) => navigator.clipboard.writeText(`${text}\n`), program);
          await page.keyboard.press('ControlOrMeta+a');
          await page.keyboard.press('ControlOrMeta+v');
          await expect(card.locator('.result')).toContainText('is invalid');
          expect(await codeOf(card)).toBe(program);
        });
      await unfold(card);
      await openEditor(card);

      await test.step('typing updates the card’s program', async () => {
        await setText(before);
        await page.keyboard.press('ControlOrMeta+End');
        await page.keyboard.type('\n// typed');
        await expect.poll(() => codeOf(card)).toBe(`${before}\n// typed`);
      });

      await test.step('the editor’s undo reverts text that the page inserted', async () => {
        await setText('1;');
        await expect.poll(() => codeOf(card)).toBe('1;');
        await page.keyboard.press('ControlOrMeta+Z');
        await expect.poll(() => codeOf(card)).toBe(`${before}\n// typed`);
      });

      await test.step('Shift+Enter runs, and Escape keeps the focus but lets Tab leave the editor', async () => {
        await page.keyboard.press('ControlOrMeta+End');
        await page.keyboard.insertText("\nconsole.log('by keyboard');");
        await runBy(card, () => page.keyboard.press('Shift+Enter'));
        await expect(outputOf(card)).toContainText('by keyboard');
        for (const keys of ['Control+Enter', 'Meta+Enter'])
          await runBy(card, () => page.keyboard.press(keys));
        await page.keyboard.press('Escape');
        await page.keyboard.type('// 1');
        await expect.poll(() => codeOf(card)).toMatch(/'by keyboard'\);\/\/ 1$/);
        if (kind === 'monaco') {
          await page.keyboard.press('Tab');
          await expect.poll(() => codeOf(card)).toMatch(/\/\/ 1 +$/);
        }
        for (const key of ['Escape', 'Tab']) await page.keyboard.press(key);
        await expect(card.locator('.card button:focus')).toBeAttached();
        await byKeyboard(card.getByRole('button', { name: 'Run', exact: true }));
      });

      await test.step('an error marks its line, and the output’s link moves the cursor there', async () => {
        await pasteProgram(card, "const a = 1;\nthrow new Error('on purpose');\n// the end");
        await run(card);
        await expect(card.locator(marks)).toHaveCount(1);
        await card.locator('.result').getByRole('button', { name: 'Line 2' }).click();
        if (kind === 'monaco') {
          await expect(editorOf(card).locator(':focus')).toHaveAccessibleName(/F8/);
          await page.keyboard.press('F8');
          await expect(card.locator('.marker-widget')).toContainText('on purpose');
          for (const key of ['Escape', 'Tab']) await page.keyboard.press(key);
          await expect(card.locator('.card button:focus')).toBeAttached();
          await card.locator('.result').getByRole('button', { name: 'Line 2' }).click();
        }
        await page.keyboard.press('Home');
        await page.keyboard.type('//');
        await expect.poll(() => codeOf(card)).toContain("//throw new Error('on purpose');");
        await expect(card.locator(marks)).toHaveCount(0);
      });

      await test.step('Format fixes the indentation', async () => {
        await setText('function f() {\n        return 1;   \n}\nf();\n');
        await clickTool(card, 'Format');
        await expect.poll(() => codeOf(card)).toBe('function f() {\n  return 1;\n}\nf();\n');
      });

      await test.step('a long line wraps', async () => {
        await setText(`// ${'a long comment '.repeat(10)}and its tail\n`);
        await scrollToMiddle(editorOf(card));
        await expect(editorOf(card).getByText(/tail$/)).toBeInViewport({ ratio: 1 });
      });

      await test.step('Find opens a search field, and Escape closes it without closing the editor', async () => {
        await clickTool(card, 'Find');
        const field = card.locator('.find-widget.visible textarea, .cm-search input[name="search"]').first();
        await expect(field).toBeVisible();
        await field.fill('kubectl');
        await page.keyboard.press('Escape');
        await expect(field).toBeHidden();
        await expect(editorOf(card)).toBeVisible();
      });
    });
  });

async function expectDiffPanel(page: Page): Promise<void> {
  const card = cell(page, 'handoff/gather.ts');
  await clickTool(card, 'Changes');
  await expect(card.locator('.panel')).toHaveText('You haven’t changed anything.');
  await rewrite(card, (source) => `${source}\n// mine`);
  await clickTool(card, 'Changes');
  await clickTool(card, 'Changes');
  await expect(card.locator('.panel .diff')).toContainText('mine');
  await clickTool(card, 'Compare with solution');
  await expect(card.locator('.panel .diff')).toContainText('Math.min');
  await clickTool(card, 'Compare with solution');
  await expect(card.locator('.panel')).toHaveCount(0);
}

test('Monaco’s diff panel compares the reader’s code with the original and with the solution', {
  tag: '@soak',
}, async ({ page }) => {
  await page.goto(scorePage);
  await expectDiffPanel(page);
});

test('Monaco checks types and offers completions', async ({ page, context, consoleErrors }) => {
  const release = await holdBackCompiler(page);
  await page.goto(pageOf('gate/add-team.ts'));
  const card = cell(page, 'gate/add-team.ts');

  await test.step('if the compiler fails to load while offline, types are checked once the network is back', async () => {
    await Promise.all([
      page.waitForRequest(/ts\.worker-/),
      pasteProgram(card, "const count: number = 'three';\n"),
    ]);
    await expect(statusOf(card)).toHaveText('Ran with your change');
    await waitForPrefetches(page);
    await context.setOffline(true);
    const failed = page.waitForEvent('requestfailed', (request) => request.url().includes('ts.worker-'));
    release();
    await failed;
    await run(card);
    await context.setOffline(false);
    await expect(card.locator('.squiggly-error')).toBeVisible();
    // The browser itself logs each request that failed.
    expect(consoleErrors.splice(0).filter((error) => !error.startsWith('Failed to load resource'))).toEqual(
      [],
    );
  });

  await test.step('the APIs that the sandbox supports cause no type errors', async () => {
    const lines = [
      "import http, { type IncomingMessage } from 'node:http';",
      "import { once } from 'node:events';",
      "import { json } from 'node:stream/consumers';",
      'const read = (request: IncomingMessage) => json(request);',
      'const server = http.createServer(async (request, response) => response.end(await read(request)));',
      "await once(server.listen(9443), 'listening');",
      "console.table([btoa('a'), new TextEncoder().encode('a'), new URL('http://a/b').pathname]);",
      'console.count();',
      'console.assert(true);',
      'console.log(Math.nw);',
    ];
    await pasteProgram(card, lines.join('\n'));
    await expect(card.locator('.type-problem')).toContainText("Check line 10: Property 'nw' does not exist");
  });

  await test.step('the engine’s API gets type errors, hover docs and completions', async () => {
    await pasteProgram(
      card,
      "import { Cluster } from 'one-pod';\nconst cluster = new Cluster();\nawait cluster.sleep('1s');\nconsole.log(cluster.nw);\n",
    );
    await expect(card.locator('.type-problem')).toContainText("Check line 4: Property 'nw' does not exist");
    await expect(card.locator('.squiggly-error'), 'console is known').toHaveCount(1);
    await card.locator('.view-line').getByText('sleep').hover();
    await expect(page.locator('.monaco-hover:not(.hidden)').first()).toContainText('Lets time pass');
    await page.keyboard.insertText('cluster');
    await page.keyboard.type('.');
    await expect(page.locator('.suggest-widget.visible')).toContainText('kubectl');
    await page.keyboard.press('Escape');
  });

  await test.step('an admission hook’s return value gets diagnostics and completions', async () => {
    const hook = cell(page, 'steps/mutating-admission.ts');
    await scrollToMiddle(hook.locator('.code textarea'));
    const { left, y } = await findWordPosition(hook, 'allowed');
    await page.mouse.dblclick(left + 10, y);
    await expect(editorOf(hook).locator(':focus')).toBeAttached();
    await page.keyboard.insertText('warning');
    await page.keyboard.press('Escape');
    await expect(hook.locator('.result [role="alert"]')).toContainText(
      /webhook\.ts, line \d+.*“warning”.*Did you mean “warnings”/,
    );
    await page.mouse.dblclick(left + 10, y);
    await page.keyboard.press('Backspace');
    // Retry Ctrl+Space every 2 seconds until the suggestions appear.
    await expect(async () => {
      await page.keyboard.press('Control+Space');
      await expect(page.locator('.suggest-widget.visible')).toContainText('allowed', { timeout: 2_000 });
    }).toPass();
  });
});

test.describe('on a touch screen', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: phone });

  test('CodeMirror opens without downloading Monaco, and the reader can switch to Monaco', async ({
    page,
  }) => {
    const scripts: string[] = [];
    page.on('response', (response) => scripts.push(response.url()));
    await holdBackCompiler(page);
    await holdBackEngine(page);
    await page.goto(scorePage);
    await test.step('the diff panel compares the reader’s code with the original and with the solution', () =>
      expectDiffPanel(page));

    const card = cell(page, quietNodes);
    await openEditor(card, 'tap');
    await expect(card.locator('.cm-editor')).toBeVisible();
    expect(scripts.filter((url) => /monaco.*\.js|worker/i.test(url))).toEqual([]);
    await clickTool(card, 'Use the full editor');
    await expect(card.locator('.monaco-editor').first()).toBeVisible();
    await expect(card.locator('.cm-editor')).toHaveCount(0);

    await test.step('Monaco follows the color scheme', async () => {
      for (const [colorScheme, theme] of [
        ['light', /\bvs\b/],
        ['dark', /\bvs-dark\b/],
      ] as const) {
        await page.emulateMedia({ colorScheme });
        await expect(editorOf(card)).toHaveClass(theme);
      }
    });
  });
});
