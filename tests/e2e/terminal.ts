/** The terminal, and what a reader does there. */
import type { Locator, Page } from '@playwright/test';

export const terminalOf = (page: Page): Locator => page.getByRole('region', { name: 'kubectl terminal' });
export const lineOf = (page: Page): Locator => terminalOf(page).locator('textarea[name="line"]');
export const logOf = (page: Page): Locator => page.getByRole('log', { name: 'Terminal' });
export const lastAnswer = (page: Page): Locator => page.locator('#terminal .answer').last();
export const statusOf = (page: Page): Locator => page.locator('#terminal .status [role="status"]');
/** The text of `vi`, `kubectl edit` or a manifest. */
export const fileOf = (page: Page): Locator =>
  terminalOf(page).getByRole('region', { name: 'Editor' }).getByRole('textbox');

/** Opens the drawer if it's closed, and moves the focus to the line. */
export async function openKubectl(page: Page): Promise<void> {
  await terminalOf(page).waitFor();
  const closed = terminalOf(page).getByRole('button', { name: 'kubectl terminal', expanded: false });
  // On a phone, the bar may have left with the header. The focus brings it back.
  if (await closed.isVisible()) await closed.press('Enter');
  await lineOf(page).waitFor();
  await lineOf(page).focus();
}

/** In a lesson, makes commands answer at the end of the run instead of at the picture's moment. */
export async function jumpToEnd(page: Page): Promise<void> {
  await openKubectl(page);
  await terminalOf(page).getByRole('button', { name: 'Jump to the end' }).click();
}

/** Types a command. Returns the terminal's log. */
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
