/** Checks that each editor shows its file's lines after the file has changed elsewhere. */
import type { Locator } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { cell, codeOf, editorOf, openEditor, pageOf, rewrite } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { closeUpOf } from './close-up-controls.ts';
import { holdBackCompiler, holdBackEngine } from './editors.ts';
import { expect, firstVisit, test } from './fixtures.ts';

test.use({ ...firstVisit, editor: 'device' });

/** Returns the lines of the open file that the card doesn't fold away. */
const readFileLines = (card: Locator): Promise<string> =>
  card.evaluate(({ cell: { tabs } }: CellElement) => {
    const [first, last] = tabs.inView.value;
    return tabs.openText.value
      .split('\n')
      .slice(first - 1, last)
      .join('\n');
  });

/** Monaco's elements aren't in the order of their lines. */
const readEditorLines = (card: Locator): Promise<string> =>
  card.locator('.view-line, .cm-line').evaluateAll((lines) =>
    lines
      .sort((a, b) => a.getBoundingClientRect().top - b.getBoundingClientRect().top)
      .map(({ textContent }) => textContent)
      .join('\n'),
  );

/** Monaco draws spaces as other characters, and splits a line that wraps. */
const withoutSpaces = (text: string): string => text.replace(/\s/g, '');

async function expectFileInEditor(card: Locator): Promise<void> {
  const { keyboard } = card.page();
  const lines = await readFileLines(card);
  await editorOf(card).locator('textarea.inputarea, .cm-content').focus();
  // CodeMirror only draws the lines near the screen, so look at both ends.
  await expect(async () => {
    const [file, drawn] = [withoutSpaces(lines), [] as string[]];
    for (const key of ['Home', 'End']) {
      await keyboard.press(`ControlOrMeta+${key}`);
      await card.evaluate(
        () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
      );
      drawn.push(withoutSpaces(await readEditorLines(card)));
    }
    const [start = '', end = ''] = drawn;
    expect(drawn).toEqual([file.slice(0, start.length), file.slice(-end.length)]);
    expect(start.length + end.length).toBeGreaterThanOrEqual(file.length);
  }).toPass();
  await keyboard.type('#');
  await expect.poll(() => readFileLines(card)).toBe(`${lines}#`);
  await keyboard.press('Backspace');
  await expect.poll(() => readFileLines(card)).toBe(lines);
}

const cases = [
  {
    kind: 'monaco',
    key: 'steps/coming-back.ts',
    tab: 'coming-back.ts',
    controls: ['keep', 'delete'].map((value) => `[data-setting="firstPod"] [data-value='"${value}"']`),
  },
  {
    kind: 'codemirror',
    key: 'steps/first-request.ts',
    tab: 'pods.yaml',
    // Without a run, the switch doesn't know its state after typing, so Reset brings the probes back.
    controls: ['[data-setting="hasProbe"]', '[data-action="reset"]'],
  },
] as const;

for (const { kind, key, tab, controls } of cases)
  test(`${kind} shows the lines of ${tab} after Reset, a control and another tab’s edit, and the cursor reaches their end`, async ({
    page,
    context,
  }) => {
    await chooseEditor(page, kind);
    await holdBackCompiler(page);
    await holdBackEngine(page);
    await page.goto(pageOf(key));
    await closeUpOf(page);
    const card = cell(page, key);
    const original = await codeOf(card);
    const addLines = async (): Promise<void> => {
      await openEditor(card);
      await page.keyboard.press('ControlOrMeta+End');
      await page.keyboard.type(kind === 'monaco' ? '\n// 1\n// 2' : '\n# 1\n# 2');
      await expectFileInEditor(card);
    };

    await test.step('Reset', async () => {
      await addLines();
      await card.getByRole('button', { name: 'Reset', exact: true }).click();
      await expect.poll(() => codeOf(card)).toBe(original);
      await expectFileInEditor(card);
    });

    await test.step('a control', async () => {
      for (const control of controls) {
        const before = await codeOf(card);
        await page.locator(`${control}:visible`).press('Space');
        await expect.poll(() => codeOf(card)).not.toBe(before);
        await expectFileInEditor(card);
      }
    });

    await test.step('another tab', async () => {
      await addLines();
      const other = await context.newPage();
      await holdBackEngine(other);
      await other.goto(pageOf(key), { waitUntil: 'load' });
      await expect.poll(() => codeOf(cell(other, key))).toBe(await codeOf(card));
      await rewrite(cell(other, key), (text) => text.replace(/web-1|wanted/, '$&1'));
      await expect.poll(() => codeOf(card)).toBe(await codeOf(cell(other, key)));
      await other.close();
      await expectFileInEditor(card);
    });

    await test.step('Tab passes through the editor, and after it has indented, a hint says how to leave', async () => {
      const [before, hint] = [await codeOf(card), card.getByText('press Esc and then Tab')];
      for (const key of ['Escape', 'Tab', 'Shift+Tab']) await page.keyboard.press(key);
      await expect(editorOf(card).locator(':focus')).toBeAttached();
      await page.keyboard.press('Tab');
      await expect(editorOf(card).locator(':focus')).toHaveCount(0);
      expect(await codeOf(card)).toBe(before);
      for (const key of ['Shift+Tab', 'End', 'Tab']) await page.keyboard.press(key);
      await expect.poll(() => codeOf(card)).not.toBe(before);
      await expect(hint).toBeInViewport({ ratio: 1 });
      await page.keyboard.press('Escape');
      await expect(hint).toHaveCount(0);
    });
  });
