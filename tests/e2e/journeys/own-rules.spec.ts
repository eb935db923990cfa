import type { Locator } from '@playwright/test';
import { cell, openEditor, run, unfold } from '../cell-card.ts';
import { asReader, expect, test } from '../fixtures.ts';
import { kubectl } from '../terminal.ts';

test.use(asReader);

/** Replaces a line of the card's open file in Monaco, key by key. */
async function typeOverLine(card: Locator, old: string, text: string): Promise<void> {
  const { keyboard } = card.page();
  await unfold(card);
  await openEditor(card);
  await card.locator('.monaco-editor .view-line', { hasText: old }).click();
  await keyboard.press('End');
  await keyboard.press('Shift+Home');
  await keyboard.type(text);
}

test('a typed scoring rule picks the Pod’s node, and a typed hook changes the Pod', async ({ page }) => {
  await page.goto('3-handoff/score/#steps/score.ts');
  const plugin = cell(page, 'steps/score.ts');
  await typeOverLine(plugin, 'return', "return node.labels.disk === 'ssd' ? 100 : 0;");
  await run(plugin);
  await expect(await kubectl(page, 'get pod nginx -o wide')).toContainText(/Running.*node-2/);

  await page.goto('2-gate/mutating-admission/#steps/mutating-admission.ts');
  const webhook = cell(page, 'steps/mutating-admission.ts');
  await typeOverLine(webhook, 'metadata.labels', "metadata.labels = { owner: 'me' };");
  await run(webhook);
  await expect(await kubectl(page, 'get pod nginx --show-labels')).toContainText(/Running.*owner=me/);
});
