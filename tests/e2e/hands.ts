/** Helpers that press things on a page, by mouse or by keyboard. */
import type { Locator } from '@playwright/test';
import { expect } from './fixtures.ts';

export type Press = (target: Locator) => Promise<void>;

const TABS_MAX = 300;

/**
 * Clicks the target. Scrolls first, because an editor that comes into view measures its lines, which can move
 * the target during a click.
 */
export const byMouse: Press = async (target) => {
  await target.scrollIntoViewIfNeeded();
  await target.click();
};

/** Tabs to the target and presses Enter. Fails if the keyboard can't reach it. */
export const byKeyboard: Press = async (target) => {
  const { keyboard } = target.page();
  await expect(target).toBeEnabled();
  const element = await target.elementHandle();
  for (let tabs = 0; tabs < TABS_MAX; tabs++) {
    const keys = await element?.evaluate((wanted) => {
      const focused = document.activeElement ?? document.body;
      if (focused === wanted) return undefined;
      const isAhead = focused.compareDocumentPosition(wanted) & Node.DOCUMENT_POSITION_FOLLOWING;
      // In Monaco and in YAML, Tab indents, unless it follows Escape.
      const indents = focused.closest('.monaco-editor, one-pod-cell .cm-content[data-language="yaml"]');
      return [...(indents ? ['Escape'] : []), isAhead ? 'Tab' : 'Shift+Tab'];
    });
    if (!keys) break;
    for (const key of keys) await keyboard.press(key);
  }
  await expect(target).toBeFocused();
  await expect(target).toBeInViewport();
  await keyboard.press('Enter');
};

/** Opens an exercise, presses “Use this solution”, and expects it to be solved. */
export async function doExercise(card: Locator, press: Press): Promise<void> {
  const section = card.locator('xpath=ancestor::details[not(@open)]/summary');
  if (await section.count()) await press(section);
  await press(card.locator('.solution > summary'));
  await press(card.getByRole('button', { name: 'Use this solution' }));
  await expect(card.locator('[data-action="reset"]')).toBeVisible();
  await expect(card.getByText('✓ solved')).toBeVisible();
}

/** Saves the reader's work with the button in `part`, and returns the path of the file. */
export async function saveWorkAsFile(part: Locator): Promise<string> {
  const download = part.page().waitForEvent('download');
  await part.getByRole('button', { name: 'Save as a file' }).click();
  return (await download).path();
}
