/**
 * Checks that a card keeps its static code listing until the editor is ready, even if a part of the editor is
 * slow or fails to load.
 */
import { globSync, readFileSync } from 'node:fs';
import { type Locator, type Page, test as plainTest } from '@playwright/test';
import { parse } from 'acorn';
import { recursive } from 'acorn-walk';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { serve } from '../../src/cli/site/site-server.ts';
import { Reader } from './browsers/reader.ts';
import { useBrowser } from './browsers/use-browser.ts';
import { codeOf, editorOf, openEditor } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { holdBackCompiler, holdBackEngine } from './editors.ts';
import { expect, firstVisit, missingPartsOf, test } from './fixtures.ts';

test.use(firstVisit);

const folder = process.env['SITE_FOLDER'] ?? 'dist';
const STEP = '3-handoff/score/';
const CARD = 'one-pod-cell[data-file="steps/score.ts"]';
const TYPES = /engine-types\.json/;
const STYLES = /monaco-.*\.css/;

function awaitsAtTopLevel(code: string): boolean {
  if (!code.includes('await')) return false;
  let awaits = false;
  recursive(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }), undefined, {
    Function() {},
    AwaitExpression() {
      awaits = true;
    },
  });
  return awaits;
}

plainTest('no page script uses top-level await, which makes WebKit resolve a second import too early', () => {
  const scripts = globSync(`${folder}/{_astro,editor}/*.js`).filter((file) => !file.includes('.worker-'));
  expect(scripts).not.toEqual([]);
  expect(scripts.filter((file) => awaitsAtTopLevel(readFileSync(file, 'utf8')))).toEqual([]);
});

// The test above rules out the cause of WebKit's race, and the tests below delay the same download in Chromium.
plainTest.describe('WebKitGTK', { tag: '@soak' }, () => {
  const browser = useBrowser('WebKitGTK');

  plainTest('a quick click opens Monaco if the engine’s types arrive after its scripts', async () => {
    let releaseTypes = (): void => {};
    const released = new Promise<void>((resolve) => (releaseTypes = resolve));
    const answer = async (_request: unknown, _response: unknown, path: string): Promise<boolean> => {
      if (TYPES.test(path)) await released;
      return false;
    };
    const delayTypes = { answer };
    const address = { host: 'localhost', port: 0, strictPort: true, base: '/' };
    const site = await serve({ ...address, folder, isolation: true, middleware: delayTypes });
    try {
      const page = await browser().newPage();
      const reader = new Reader(page);
      await page.goto(site.url + STEP);
      await reader.click('const favorite');
      // This is the last script that the editor needs.
      const hasScripts = (): boolean => document.querySelector('link[href*="tsMode"]') !== null;
      await expect.poll(() => page.evaluate(hasScripts, undefined)).toBe(true);
      // Open the editor again. The hover and the click race with the download, but this call follows it.
      const askAgain = (card: string): Promise<unknown> =>
        Promise.race([
          (document.querySelector(card) as CellElement).cell.editors.open().then(() => {}),
          new Promise((resolve) => setTimeout(resolve, 2_000)),
        ]);
      await page.evaluate(askAgain, CARD);
      expect(await reader.textOf(`${CARD} .card .code`)).toContain('const favorite');
      releaseTypes();
      await reader.expectText(`${CARD} .monaco-editor:focus-within .view-line`, 'favorite');
    } finally {
      await site.close();
    }
  });
});

const lineOf = (card: Locator): Locator =>
  card.locator('.code:has(textarea) .line', { hasText: 'const favorite' });

async function open(page: Page): Promise<Locator> {
  await holdBackEngine(page);
  await page.goto(STEP);
  return page.locator(CARD);
}

/** Expects the static listing to accept a key press. The cursor must be at the end of `lineOf(card)`. */
async function expectListingAcceptsKey(card: Locator, key: string): Promise<void> {
  await card.page().keyboard.type(key);
  await expect(lineOf(card)).toHaveText(new RegExp(`'none';\\d*${key}\\s*$`));
  await expect(editorOf(card)).not.toBeAttached();
}

test('if a preloaded style sheet fails, Monaco only opens once that has loaded', async ({
  page,
  consoleErrors,
}) => {
  await chooseEditor(page, 'monaco');
  await holdBackCompiler(page);
  await page.route(STYLES, (route) => route.abort());
  const card = await open(page);
  await Promise.all([
    page.waitForEvent('requestfailed', (request) => STYLES.test(request.url())),
    lineOf(card).hover(),
  ]);
  await lineOf(card).click();
  await expect(missingPartsOf(page)).toContainText('the editor');
  await expectListingAcceptsKey(card, '1');
  await page.unroute(STYLES);
  await expect(editorOf(card)).toContainText("'none';1");
  await expect(editorOf(card)).toHaveCSS('position', 'relative');
  consoleErrors.length = 0;
});

test('if the editor throws, the static listing stays editable, and another click retries', async ({
  page,
}) => {
  const card = await open(page);
  const breakMethod = (method: 'appendChild' | 'focus', selector: string) =>
    page.evaluateHandle(
      ([name, broken]) => {
        const original = HTMLElement.prototype[name];
        Reflect.set(HTMLElement.prototype, name, function (this: HTMLElement, ...args: unknown[]) {
          if (this.matches(broken)) throw new Error('This editor is broken.');
          return Reflect.apply(original, this, args);
        });
        return () => Reflect.set(HTMLElement.prototype, name, original);
      },
      [method, selector] as const,
    );
  const faults = [
    ['it’s created', await breakMethod('appendChild', '.editor > div')],
    ['it takes the focus', await breakMethod('focus', '.cm-content')],
  ] as const;
  for (const [index, [when, repair]] of faults.entries())
    await test.step(`the editor throws when ${when}`, async () => {
      await lineOf(card).click();
      await expect(card.locator('[data-notice="editor"]')).toContainText('Couldn’t start the editor.');
      await expectListingAcceptsKey(card, String(index));
      await card.locator('[data-notice="editor"]').getByRole('button', { name: 'Close' }).click();
      await repair.evaluate((call) => call());
    });
  await openEditor(card);
  expect(await codeOf(card)).toContain("'none';01");
});
