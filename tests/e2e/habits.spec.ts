/** Tests ordinary editing, with real keys and clicks, on a page whose editor hasn't loaded yet. */
import type { Locator, Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { cell, codeOf, editorOf, pageOf, statusOf } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { closeUpOf, liveCloseUp } from './close-up-controls.ts';
import { findWordPosition, holdBackCompiler, holdBackEngine } from './editors.ts';
import { expect, holdBack, test } from './fixtures.ts';

test.use({ editor: 'device' });

async function open(page: Page, file: string): Promise<Locator> {
  await page.goto(pageOf(file));
  const card = cell(page, file);
  await card.locator('.code textarea').scrollIntoViewIfNeeded();
  return card;
}

test('text selected before the editor has loaded stays selected', async ({ page }) => {
  await holdBackCompiler(page);
  await holdBackEngine(page);
  const release = await holdBack(page, /editor-pane/);
  const card = await open(page, 'steps/image-pull.ts');
  const original = await codeOf(card);
  const { mouse, keyboard } = page;

  await test.step('a double click, Ctrl+A and a drag select text in the static listing', async () => {
    const image = await findWordPosition(card, 'image nginx');
    await mouse.dblclick(image.right - 10, image.y);
    await expect(card.locator('.selected')).toHaveText('nginx');
    await keyboard.type('redis');
    await expect.poll(() => codeOf(card)).toBe(original.replace('--image nginx', '--image redis'));

    await keyboard.press('ControlOrMeta+A');
    await expect(card.locator('.selected')).toHaveCount(
      await card.locator('.line:visible', { hasText: /\S/ }).count(),
    );

    // The editor loads in the middle of this drag.
    const name = await findWordPosition(card, 'redis');
    await mouse.move(name.left, name.y);
    await mouse.down();
    await mouse.move(name.right, name.y, { steps: 3 });
    const arrived = page.waitForResponse(/editor-pane/);
    release();
    await arrived;
    await mouse.up();
    await keyboard.type('busy');
    await expect(editorOf(card).locator(':focus')).toBeAttached();
    await keyboard.type('box');
    await expect.poll(() => codeOf(card)).toContain("--image busybox'");
    await expect(async () => {
      await keyboard.press('ControlOrMeta+Z');
      expect(await codeOf(card)).toBe(original);
    }).toPass({ intervals: [50] });
  });

  await test.step('a double click selects a word, even if the editor loads between the clicks', async () => {
    await card.evaluate(({ cell }: CellElement) => cell.editors.close());
    await expect(editorOf(card)).not.toBeAttached();
    const { right, y } = await findWordPosition(card, 'image nginx');
    await mouse.click(right - 10, y);
    await expect(editorOf(card).locator(':focus')).toBeAttached();
    // A new editor has the focus before it has drawn the line, and the second click has to land on that line.
    await expect(card.locator('.view-line', { hasText: 'image nginx' })).toBeVisible();
    await mouse.down({ clickCount: 2 });
    // Imitate a new editor, which redraws its lines once syntax highlighting is ready.
    await card.locator('.view-line', { hasText: 'image nginx' }).evaluate((line) => {
      line.replaceChildren(...line.cloneNode(true).childNodes);
    });
    await mouse.up({ clickCount: 2 });
    await keyboard.type('redis');
    await expect.poll(() => codeOf(card)).toContain("--image redis'");
  });
});

test('typing before the editor has loaded doesn’t scroll the page', async ({ page }) => {
  await holdBack(page, /editor-pane|monaco/);
  await holdBackEngine(page);
  const card = await open(page, 'steps/score.ts');
  await liveCloseUp(page);
  const line = card.locator('.code .line:visible').first();
  await line.evaluate((element) => element.scrollIntoView({ block: 'end' }));
  await line.click();
  const scrolled = (): Promise<number> => page.evaluate(() => scrollY);
  const before = await scrolled();
  await page.keyboard.type('here');
  await expect(line).toContainText('here');
  expect(await scrolled()).toBe(before);
});

test('the YAML editor explains fields, indents, keeps its undo history across tabs, and accepts a dropped file', async ({
  page,
}) => {
  await chooseEditor(page, 'codemirror');
  await page.setViewportSize({ width: 1024, height: 768 });
  const card = await open(page, 'steps/defaulting-and-validation.ts');
  const [closeUp, original, { keyboard }] = [await closeUpOf(page), await codeOf(card), page];
  await card.getByRole('tab', { name: 'pod.yaml' }).click();
  // Click well past the end of the text. The line's middle is too close to its last letter.
  await card.locator('.line', { hasText: 'image:' }).click({ position: { x: 280, y: 10 } });
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  // The fields' documentation loads after the editor, so hover again every 3 seconds.
  await expect(async () => {
    await page.mouse.move(0, 0);
    await card.locator('.cm-line').getByText('dnsPolicy').hover();
    await expect(card.locator('.field-help')).toContainText('Set DNS policy for the pod', { timeout: 3_000 });
  }).toPass();
  await keyboard.type('\nresou');
  await expect(card.locator('.cm-completionInfo')).toContainText('compute resource requirements');
  await keyboard.press('Escape');
  await expect(card.getByRole('alert')).toContainText(/pod\.yaml, line 11 .*colon/);
  await expect(statusOf(card)).toHaveText('Ran into an error');
  await expect(closeUp).not.toContainText('error parsing');
  await keyboard.type('rces:\nlimits: { cpu: -1 }');
  await expect(card.locator('.result')).toContainText('is invalid');
  await expect(closeUp).not.toContainText('last run that worked');
  const typed = await codeOf(card);
  expect(typed).toContain('\n    resources:\n      limits');

  await card.getByRole('tab').first().click();
  await card.getByRole('tab', { name: 'pod.yaml' }).click();
  // The editor takes the focus from the tab a moment after the click.
  await expect(editorOf(card).locator(':focus')).toBeAttached();
  await keyboard.type(' # here');
  await expect.poll(() => codeOf(card)).toContain('-1 } # here');
  await keyboard.press('ControlOrMeta+Z');
  await expect.poll(() => codeOf(card)).not.toContain('# here');

  const dataTransfer = await page.evaluateHandle(() => {
    const data = new DataTransfer();
    data.items.add(new File(['\ufeffkind: Mine\r\nspec: {}\r\n'], 'mine.yaml'));
    return data;
  });
  await card.locator('.cm-content').dispatchEvent('drop', { dataTransfer });
  await expect.poll(() => codeOf(card)).toMatch(/file=pod\.yaml\nkind: Mine\nspec: \{\}$/);
  await expect(async () => {
    await keyboard.press('ControlOrMeta+Z');
    expect(await codeOf(card)).toBe(original);
  }).toPass({ intervals: [50] });
});
