/** Locators and actions for testing a card, the box with a program's editor and result. */

import type { Locator, Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { contentIndex } from '../../src/generator/content/content-index.ts';
import { fileIn, splitFiles } from '../../src/runtime/card-text.ts';
import { ruleFileOf } from '../../src/runtime/parse-card.ts';
import { expect } from './fixtures.ts';

/** Returns the path of the page that shows a program, relative to the base URL. */
export function pageOf(file: string): string {
  const path = contentIndex().cells.get(file)?.path;
  if (path === undefined) throw new Error(`No page of the book has ${file}`);
  return path;
}

export const cell = (page: Page, file: string): Locator => page.locator(`one-pod-cell[data-file="${file}"]`);
export const outputOf = (card: Locator): Locator => card.locator('[data-part="output"]');
export const statusOf = (card: Locator): Locator => card.locator('[data-part="status"]');
export const editorOf = (card: Locator): Locator => card.locator('.monaco-editor, .cm-editor').first();

/** Returns the current text of all of the card's files, whether or not an editor is open. */
export const codeOf = (card: Locator): Promise<string> =>
  card.evaluate((element) => (element as CellElement).cell?.text.value);

/** Returns the current text of the card's program, without its other files. */
export const programOf = async (card: Locator): Promise<string> =>
  splitFiles((await codeOf(card)) ?? '').first;

/** Opens the <details> element that contains the card, if there is one. */
export const revealCard = (card: Locator): Promise<void> =>
  card.evaluate((element) => element.closest('details')?.setAttribute('open', ''));

/** Clicks in the code, and waits until the editor has the focus. */
export async function openEditor(card: Locator, press: 'click' | 'tap' = 'click'): Promise<void> {
  await revealCard(card);
  await card
    .locator('.card :is(.code .line, .view-line, .cm-line):visible')
    .first()
    [press]({ position: { x: 2, y: 8 } });
  await expect(editorOf(card).locator(':focus')).toBeAttached();
}

/** Shows the lines that are folded away, if there are any. */
export async function unfold(card: Locator): Promise<void> {
  await revealCard(card);
  const fold = card.locator('.fold[aria-expanded="false"]');
  if (await fold.count()) await fold.click();
}

/** Returns the program's tab. It's the first, or the last if the card has a rule file such as plugin.ts. */
async function programTabOf(card: Locator): Promise<Locator> {
  return card.getByRole('tab').nth(ruleFileOf(await codeOf(card)) ? -1 : 0);
}

/**
 * Uses the editor to replace each file that `text` changes, or the first file if none changes. Monaco indents
 * the text as if it were typed.
 */
async function typeOver(card: Locator, text: string): Promise<void> {
  await expect(card.locator('[data-action="run"]')).toBeAttached();
  await revealCard(card);
  const before = await codeOf(card);
  for (const [index, name] of [undefined, ...Object.keys(splitFiles(text).others)].entries()) {
    if (fileIn(text, name) === fileIn(before, name) && (index > 0 || text !== before)) continue;
    if (await card.getByRole('tab').count())
      await (name ? card.getByRole('tab', { name }) : await programTabOf(card)).click();
    await typeOverFile(card, fileIn(text, name) ?? '');
  }
}

async function typeOverFile(card: Locator, text: string): Promise<void> {
  await unfold(card);
  await openEditor(card);
  await card.page().keyboard.press('ControlOrMeta+A');
  await card.page().keyboard.insertText(text);
}

/** Pastes `text` over the whole program, and waits until the card has it. */
export async function pasteProgram(card: Locator, text: string): Promise<void> {
  await typeOver(card, text);
  await expect.poll(async () => splitFiles(await codeOf(card))).toMatchObject({ ...splitFiles(text) });
}

/** Opens the card's Tools row, unless it's open. */
export async function openTools(card: Locator): Promise<void> {
  await revealCard(card);
  const more = card.getByRole('button', { name: 'Tools', exact: true });
  if ((await more.getAttribute('aria-expanded')) !== 'true') await more.click();
}

/** Opens the card's Tools row and clicks one of its buttons. */
export async function clickTool(card: Locator, tool: string): Promise<void> {
  await openTools(card);
  await card.locator('[data-part="tools"]').getByRole('button', { name: tool, exact: true }).click();
}

/**
 * Calls `act`, which must start a run, and waits for the run to end. Fails with the card's message if the
 * program couldn't be run.
 */
export async function runBy(card: Locator, act: () => Promise<void>): Promise<void> {
  await expect(card.locator('[data-action="run"]')).toBeAttached();
  await revealCard(card);
  const ended = await card.evaluateHandle(({ cell }: CellElement) => ({
    failure: new Promise<string>((resolve) => {
      // Cancel the automatic run that follows typing, so that only the run from `act` counts.
      cell.runs.cancelRerun();
      const before = cell.runs.running.value;
      let hasStarted = false;
      cell.runs.running.subscribe((running) => {
        hasStarted ||= running !== undefined && running !== before;
        const statusText = cell.status.value?.text ?? '';
        const notices = Object.values(cell.notices.byName.value).map((notice) => notice?.message);
        if (hasStarted && !running)
          resolve(/^Couldn['’]t/.test(statusText) ? `${statusText}: ${notices}` : '');
      });
    }),
  }));
  await act();
  expect(await ended.evaluate(({ failure }) => failure)).toBe('');
}

/** Runs the cell and waits until it has ended. */
export const run = (card: Locator): Promise<void> =>
  runBy(card, () => card.getByRole('button', { name: 'Run', exact: true }).click());

/** Replaces the reader's text with the exercise's solution, runs it, and expects the exercise to be solved. */
export async function solve(card: Locator): Promise<void> {
  await card.evaluate(({ cell }: CellElement) => cell.replace('solution', cell.source.solution ?? ''));
  await run(card);
  await expect(card.getByText('✓ solved')).toBeVisible();
}

/** Returns the card's original text with `change` applied. Fails if that changes nothing. */
async function applyChange(card: Locator, change: (source: string) => string): Promise<string> {
  const source = await card.evaluate((cell) => (cell as CellElement).cell.source.original);
  const text = change(source);
  expect(text, 'the change finds its place').not.toBe(source);
  return text;
}

/** Applies `change` to the card's original text, and types the result into the editor. */
export async function retype(card: Locator, change: (source: string) => string): Promise<void> {
  await typeOver(card, await applyChange(card, change));
}

/**
 * Applies `change` to the card's original text, and sets the result without running it. Skips the editor,
 * whose compiler would take most of a test's time.
 */
export async function rewrite(card: Locator, change: (source: string) => string): Promise<void> {
  const text = await applyChange(card, change);
  await revealCard(card);
  await card.evaluate(async ({ cell }: CellElement, typed) => {
    cell.write(typed);
    cell.runs.cancelRerun();
  }, text);
}

/** Lists the calls on a step's card, as typing in its rule does, but without loading an editor. */
export const revealCalls = (card: Locator): Promise<void> =>
  card.evaluate(({ cell }: CellElement) => cell.playback.revealCalls());

/** Edits handoff/prefer-quiet-nodes.ts so that its plugin gives 100 to node-2, and 0 to other nodes. */
export const preferNode2 = (source: string): string =>
  source.replace(
    /score: \(pod, node\) =>[^,]*,[^\n]*/,
    "score: (pod, node) => (node.name === 'node-2' ? 100 : 0),",
  );
