/** Both editors do what a cell needs of an editor, by the same tests; and what only the full one knows. */
import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { oneThenSoak } from '../soak.ts';
import {
  cell,
  codeOf,
  editorOf,
  openEditor,
  outputOf,
  pageOf,
  run,
  runBy,
  statusOf,
  unfold,
  use,
  write,
} from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { asReader, desktop, expect, phone, test } from './fixtures.ts';
import { resultOf } from './run-column.ts';

test.use(asReader);

const handoff = pageOf('steps/score.ts');
const file = 'handoff/prefer-quiet-nodes.ts';
const selectors = { monaco: '.monaco-editor', codemirror: '.cm-editor' } as const;

const marks = '.squiggly-error, .cm-line.wrong';

async function open(page: Page, kind: keyof typeof selectors) {
  await chooseEditor(page, kind);
  // As on the devices that get this editor.
  await page.setViewportSize(kind === 'codemirror' ? phone : desktop);
  await page.goto(handoff);
  const card = cell(page, file);
  await unfold(card);
  await openEditor(card);
  await expect(card.locator(selectors[kind]).first()).toBeVisible({ timeout: 20_000 });
  return card;
}

const kinds = ['monaco', 'codemirror'] as const;

for (const [kind, details] of oneThenSoak(kinds))
  test.describe(kind, details, () => {
    test('types, undoes, runs, marks errors, formats and finds', async ({ page }) => {
      test.slow(); // One after another in one page, since opening it takes the most time.
      const card = await open(page, kind);
      const before = await codeOf(card);
      const show = (text: string) =>
        card.evaluate((element, shown) => (element as CellElement).cell.write(shown, 'restored'), text);

      await test.step('it opens with the text of the cell, focused, and what is typed is what runs', async () => {
        await page.keyboard.press('ControlOrMeta+End');
        await page.keyboard.type('\n// typed');
        await expect.poll(() => codeOf(card)).toBe(`${before}\n// typed`);
      });

      await test.step('a text that the page puts in is undone by the editor’s own undo', async () => {
        await show('1;');
        await expect.poll(() => codeOf(card)).toBe('1;');
        await page.keyboard.press('ControlOrMeta+Z');
        await expect.poll(() => codeOf(card)).toBe(`${before}\n// typed`);
      });

      await test.step('Shift+Enter runs, and Escape only frees Tab', async () => {
        await page.keyboard.press('ControlOrMeta+End');
        await page.keyboard.type("\nconsole.log('by keyboard');");
        await page.keyboard.press('Shift+Enter');
        await expect(outputOf(card)).toContainText('by keyboard', { timeout: 20_000 });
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
      });

      await test.step('an error marks its line, and the place in the output leads there', async () => {
        await write(card, "const a = 1;\nthrow new Error('on purpose');\n// the end");
        await run(card);
        await expect(card.locator(marks)).toHaveCount(1);
        await resultOf(page).getByRole('button', { name: 'Line 2' }).click();
        await page.keyboard.press('Home');
        await page.keyboard.type('//');
        await expect.poll(() => codeOf(card)).toContain("//throw new Error('on purpose');");
        await run(card);
        await expect(card.locator(marks)).toHaveCount(0);
      });

      await test.step('format puts the indentation in order', async () => {
        await show('function f() {\n        return 1;   \n}\nf();\n');
        await use(card, 'Format');
        await expect.poll(() => codeOf(card)).toBe('function f() {\n  return 1;\n}\nf();\n');
      });

      await test.step('find opens a search, and Escape closes that first', async () => {
        await use(card, 'Find');
        const field = card.locator('.find-widget.visible textarea, .cm-search input[name="search"]').first();
        await expect(field).toBeVisible();
        await field.fill('kubectl');
        await page.keyboard.press('Escape');
        await expect(field).toBeHidden();
        await expect(editorOf(card)).toBeVisible();
      });
    });
  });

for (const [kind, details] of oneThenSoak(kinds, 1))
  test.describe(kind, details, () => {
    test('the changes are shown against the original, and against the solution', async ({ page }) => {
      await chooseEditor(page, kind);
      await page.goto(handoff);
      const card = cell(page, 'handoff/gather.ts');
      await use(card, 'Changes');
      await expect(card.locator('.panel')).toHaveText('You haven’t changed anything.');
      await openEditor(card);
      await expect(card.locator(selectors[kind]).first()).toBeVisible({ timeout: 20_000 });
      await page.keyboard.press('ControlOrMeta+End');
      await page.keyboard.type('\n// mine');
      await use(card, 'Changes');
      await use(card, 'Changes');
      await expect(card.locator('.panel .diff')).toContainText('mine', { timeout: 20_000 });
      await use(card, 'Compare with solution');
      await expect(card.locator('.panel .diff')).toContainText('Math.min', { timeout: 20_000 });
      await use(card, 'Compare with solution');
      await expect(card.locator('.panel')).toHaveCount(0);
    });
  });

test('what runs in the sandbox has no type error', async ({ page }) => {
  const card = await open(page, 'monaco');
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
  await write(card, lines.join('\n'));
  await expect(card.locator('.type-problem')).toContainText("Check line 10: Property 'nw' does not exist");
});

test('the engine’s docstrings come on hover, and what the types say is wrong is marked', async ({ page }) => {
  const card = await open(page, 'monaco');
  await write(
    card,
    "import { Cluster } from '#engine';\nconst cluster = new Cluster();\nawait cluster.sleep('1s');\nconsole.log(cluster.nw);\n",
  );
  await expect(card.locator('.squiggly-error'), 'console is known').toHaveCount(1);
  await expect(card.locator('.type-problem')).toContainText("Check line 4: Property 'nw' does not exist");
  await card.locator('.view-line').getByText('sleep').hover();
  await expect(page.locator('.monaco-hover:not(.hidden)').first()).toContainText('Lets time pass', {
    timeout: 20_000,
  });
});

test.describe('where fingers point', () => {
  test.use({ hasTouch: true, isMobile: true, viewport: phone });

  test('the light editor comes, Monaco is not fetched, and the reader may choose it after all', async ({
    page,
  }) => {
    const scripts: string[] = [];
    page.on('response', (response) => scripts.push(response.url()));
    await page.goto(handoff);
    const card = cell(page, file);
    await openEditor(card, 'tap');
    await expect(card.locator('.cm-editor')).toBeVisible({ timeout: 20_000 });
    expect(scripts.filter((url) => /monaco.*\.js|worker/i.test(url))).toEqual([]);
    await use(card, 'Use the full editor');
    await expect(card.locator('.monaco-editor').first()).toBeVisible({ timeout: 20_000 });
    await expect(card.locator('.cm-editor')).toHaveCount(0);
    await page.reload();
    await openEditor(card, 'tap');
    await expect(card.locator('.monaco-editor').first()).toBeVisible({ timeout: 20_000 });
  });

  test('a cell is edited and run on a phone', async ({ page }) => {
    await page.goto(handoff);
    const card = cell(page, file);
    await openEditor(card, 'tap');
    await expect(card.locator('.cm-editor')).toBeVisible({ timeout: 20_000 });
    await write(card, "console.log('from a phone');\n");
    await run(card);
    await expect(outputOf(card)).toContainText('from a phone');
    await expect(statusOf(card)).toHaveText('Ran with your change');
    expect(
      await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth),
    ).toBe(0);
  });
});
