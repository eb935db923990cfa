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

/** Scrolls a card's calls up from the window's bottom, and lists the states that they go through. */
async function scrollCallsPastDock(card: Element): Promise<string[]> {
  const boxOf = (selector: string): DOMRect =>
    (card.querySelector(selector) as Element).getBoundingClientRect();
  const states = new Set<string>();
  for (let above = 60; above < 360 && !states.has('visible'); above += 12) {
    scrollBy({ top: boxOf('.calls li').top - innerHeight + above, behavior: 'instant' });
    for (let frames = 0; frames < 2; frames++) await new Promise(requestAnimationFrame);
    const [{ top, bottom }, dockTop] = [boxOf('.calls li'), boxOf('.go').top];
    states.add(dockTop < top + 2 ? 'covered' : dockTop > bottom - 2 ? 'visible' : 'cut');
  }
  return [...states];
}

test('a typed hook changes the Pod', async ({ page }) => {
  await page.goto('2-gate/mutating-admission/#steps/mutating-admission.ts');
  const webhook = cell(page, 'steps/mutating-admission.ts');
  await typeOverLine(webhook, '...metadata.labels', "metadata.labels = { owner: 'me' };");
  await test.step('the docked buttons cover the calls entirely or not at all', async () => {
    await expect(webhook.locator('.go')).toHaveAttribute('data-docked');
    expect(await webhook.evaluate(scrollCallsPastDock)).toEqual(['covered', 'visible']);
  });
  await run(webhook);
  await expect(await kubectl(page, 'get pod nginx --show-labels')).toContainText(/Running.*owner=me/);
});
