/** Playwright locators and actions for the page's kubectl terminal. */
import type { Locator, Page } from '@playwright/test';

// Each command looks this up several times, and `getByRole` is slow on a whole page.
export const terminalOf = (page: Page): Locator => page.locator('section[aria-label="kubectl terminal"]');
export const lineOf = (page: Page): Locator => terminalOf(page).locator('textarea[name="line"]');
export const logOf = (page: Page): Locator => terminalOf(page).getByRole('log', { name: 'Terminal' });
export const lastAnswer = (page: Page): Locator => page.locator('#terminal .answer').last();
export const statusOf = (page: Page): Locator => page.locator('#terminal .status [aria-live]');
/** The text box of the terminal's editor, which opens for `vi`, `kubectl edit` or a manifest. */
export const fileOf = (page: Page): Locator =>
  terminalOf(page).getByRole('region', { name: 'Editor' }).getByRole('textbox');

/** Opens the terminal if it's closed, and focuses its command line. */
export async function openKubectl(page: Page): Promise<void> {
  await terminalOf(page).waitFor();
  const closed = terminalOf(page).getByRole('button', { name: 'kubectl terminal', expanded: false });
  // Use the keyboard, because on a phone the terminal's bar may be off screen until it gets the focus.
  if (await closed.isVisible()) await closed.press('Enter');
  await lineOf(page).waitFor();
  await lineOf(page).focus();
}

/** Makes a lesson's commands run at the end of its program, instead of at the moment in the picture. */
export async function jumpToEnd(page: Page): Promise<void> {
  await openKubectl(page);
  await terminalOf(page).getByRole('button', { name: 'Jump to the end' }).click();
}

/** Submits a command without waiting for its output, and returns the terminal's log. */
export async function kubectl(page: Page, line: string): Promise<Locator> {
  await openKubectl(page);
  await lineOf(page).fill(line);
  await lineOf(page).press('Enter');
  return logOf(page);
}

/** Replaces all the text in a CodeMirror editor that isn't in vi's command mode. */
export async function replaceText(editor: Locator, text: string): Promise<void> {
  await editor.press('ControlOrMeta+a');
  await editor.page().keyboard.insertText(text);
}
