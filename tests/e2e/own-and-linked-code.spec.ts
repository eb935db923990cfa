/**
 * Tests a card that has both the reader's code and code from someone else's link. Neither may get lost, and
 * the linked code must not run until the reader presses Run.
 */
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { plainPod } from '../../src/browser/pages/story/examples.ts';
import { encodeStoryLink } from '../../src/browser/pages/story/link.ts';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { readCard } from '../../src/generator/programs/card-files.ts';
import { cell, codeOf, openEditor, outputOf, pageOf, run, statusOf } from './cell-card.ts';
import { closeUpOf, setControl } from './close-up-controls.ts';
import { expect, test } from './fixtures.ts';
import { saveWorkAsFile } from './hands.ts';

const button = (part: Page | Locator, name: string): Locator =>
  part.getByRole('button', { name, exact: true });

test('the reader’s webhook on the title page survives edits to linked code, and can be deleted and restored', async ({
  page,
}) => {
  const scene = page.locator('#scene-check');
  const card = scene.locator('one-pod-cell');
  const type = async (keys: string): Promise<void> => {
    await button(scene, 'Edit code').click();
    await openEditor(card);
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.insertText(keys);
    await expect(statusOf(card)).toHaveText('Done');
  };
  await page.goto('#scene-check');
  await type(' // mine');

  const webhook = readFileSync('content/story/webhook.ts', 'utf8');
  const link = { input: plainPod.input, programs: { webhook: `// theirs\n${webhook}` }, scene: 'check' };
  await page.goto('your-work/');
  await page.goto((await encodeStoryLink(link, { webhook, plugin: '' })).fragment);
  await button(page, 'Run this story').click();
  await expect(page.locator('.offer')).toBeHidden();
  await type(' ');
  await expect(card).toContainText('// theirs');
  await page.reload();
  await button(scene, 'Edit code').click();
  await button(card, 'Show my own program').click();
  await expect(card).toContainText('// mine');

  await page.goto('your-work/');
  const file = await saveWorkAsFile(page.locator('main'));
  await button(page, 'Delete all').click();
  await button(page, 'Delete all now').click();
  await expect(page.getByText('Deleted.')).toBeVisible();
  await expect(page.getByRole('link', { name: 'The title page’s webhook' })).toHaveCount(0);
  await page.getByLabel('Open a file').setInputFiles(file);
  await page.getByRole('link', { name: 'The title page’s webhook' }).click();
  await page.waitForURL(({ pathname }) => pathname === '/');
  await scene.getByRole('switch', { name: 'Add the edited webhook' }).click();
  await expect(card).toContainText('// mine');
  await expect(card).toContainText('It doesn’t run until you press Run.');
  await expect(scene.getByRole('switch')).not.toBeChecked();
  await button(card, 'Run').click();
  await expect(scene.getByRole('switch')).toBeChecked();
});

test('a control edits code from a link without running it', async ({ page }) => {
  const key = 'steps/score.ts';
  const code = `console.log('theirs' + 1);\n${readCard(key).original}`;
  const moved = code.replace("favorite = 'none'", "favorite = 'node-1'");
  const card = cell(page, key);
  await page.goto(pageOf(key) + (await encodeLink({ cell: key, code })));
  const closeUp = await closeUpOf(page);
  await setControl(closeUp, 'favorite', 'node-1', 'keyboard');
  await expect.poll(() => codeOf(card)).toBe(moved);
  await expect(closeUp).toContainText('Press Run to see the card’s program.');
  await button(card, 'Reset').click();
  await button(card, 'Undo reset').click();
  await page.reload();
  await expect(card).toContainText('It doesn’t run until you press Run.');
  expect(await codeOf(card)).toBe(moved);
  await expect(card).not.toContainText('theirs1');
  await run(card);
  await expect(outputOf(card)).toContainText('theirs1');
});
