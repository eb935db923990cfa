/** What the tests of a cell's card have in common: its parts, and what a reader does with it. */

import type { Locator, Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { ruleFileOf } from '../../src/browser/widgets/cell/source.ts';
import { contentIndex } from '../../src/build/book/content-index.ts';
import { fileIn, splitFiles } from '../../src/runtime/card-text.ts';
import { expect } from './fixtures.ts';

/** The page that has a program, as a path below the base URL. */
export function pageOf(file: string): string {
  const path = contentIndex().cells.get(file)?.path;
  if (path === undefined) throw new Error(`No page of the book has ${file}`);
  return path;
}

export const cell = (page: Page, file: string): Locator => page.locator(`one-pod-cell[data-file="${file}"]`);
export const outputOf = (card: Locator): Locator => card.locator('[data-part="output"]');
export const statusOf = (card: Locator): Locator => card.locator('[data-part="status"]');
export const editorOf = (card: Locator): Locator => card.locator('.monaco-editor, .cm-editor').first();

/** The text that runs: what the reader sees, whether an editor is open or not. */
export const codeOf = (card: Locator): Promise<string> =>
  card.evaluate((element) => (element as CellElement).cell?.text.value);

/** The same without the card's other files. */
export const programOf = async (card: Locator): Promise<string> =>
  splitFiles((await codeOf(card)) ?? '').first;

/** Opens the item under More that a card is in. */
export const show = (card: Locator): Promise<void> =>
  card.evaluate((element) => element.closest('details')?.setAttribute('open', ''));

/** Clicks in the code, and waits until the editor has the focus. */
export async function openEditor(card: Locator, press: 'click' | 'tap' = 'click'): Promise<void> {
  await show(card);
  await card
    .locator('.card :is(.code .line, .view-line, .cm-line):visible')
    .first()
    [press]({ position: { x: 2, y: 8 } });
  await expect(editorOf(card).locator(':focus')).toBeAttached();
}

/** Shows the lines that are folded away, if there are any. */
export async function unfold(card: Locator): Promise<void> {
  await show(card);
  const fold = card.locator('.fold[aria-expanded="false"]');
  if (await fold.count()) await fold.click();
}

/** In a card with a rule's file, the program is the last tab. */
async function programTabOf(card: Locator): Promise<Locator> {
  return card.getByRole('tab').nth(ruleFileOf(await codeOf(card)) ? -1 : 0);
}

/** Types over each file that `text` changes, or else over the first. Monaco indents the text as if it were typed. */
async function typeOver(card: Locator, text: string): Promise<void> {
  await expect(card.locator('[data-action="run"]')).toBeAttached();
  await show(card);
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

/** Puts a text in the place of the whole program, as somebody who pastes does. */
export async function write(card: Locator, text: string): Promise<void> {
  await typeOver(card, text);
  await expect.poll(async () => splitFiles(await codeOf(card))).toMatchObject({ ...splitFiles(text) });
}

/** Opens the row of a cell's tools and presses one. */
export async function use(card: Locator, tool: string): Promise<void> {
  await show(card);
  const more = card.getByRole('button', { name: 'Tools', exact: true });
  if ((await more.getAttribute('aria-expanded')) !== 'true') await more.click();
  await card.locator('[data-part="tools"]').getByRole('button', { name: tool, exact: true }).click();
}

/** Does something that runs the cell, and waits until it has ended. Fails with what the card says if it can't run. */
export async function runBy(card: Locator, act: () => Promise<void>): Promise<void> {
  await expect(card.locator('[data-action="run"]')).toBeAttached();
  await show(card);
  const ended = await card.evaluateHandle(({ cell }: CellElement) => ({
    failure: new Promise<string>((resolve) => {
      // Only the run that `act` starts counts, and not one that follows typing.
      cell.runs.cancelRerun();
      const before = cell.runs.running.value;
      let hasStarted = false;
      cell.runs.running.subscribe((running) => {
        hasStarted ||= running !== undefined && running !== before;
        const words = cell.status.value?.text ?? '';
        const notices = Object.values(cell.notices.byName.value).map((notice) => notice?.message);
        if (hasStarted && !running) resolve(/^Couldn['’]t/.test(words) ? `${words}: ${notices}` : '');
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
  await card.evaluate(({ cell }: CellElement) => cell.write(cell.source.solution ?? '', 'solution'));
  await run(card);
  await expect(card.getByText('✓ solved')).toBeVisible();
}

/** The text that the book gives, changed. */
async function changed(card: Locator, change: (source: string) => string): Promise<string> {
  const source = await card.evaluate((cell) => (cell as CellElement).cell.source.original);
  const text = change(source);
  expect(text, 'the change finds its place').not.toBe(source);
  return text;
}

/** Changes the text that the book gives, in an editor. */
export async function retype(card: Locator, change: (source: string) => string): Promise<void> {
  await typeOver(card, await changed(card, change));
}

/** The same without an editor, whose compiler would take most of a test's time. The text waits for Run. */
export async function rewrite(card: Locator, change: (source: string) => string): Promise<void> {
  const text = await changed(card, change);
  await show(card);
  await card.evaluate(async ({ cell }: CellElement, typed) => {
    await cell.write(typed, 'typed');
    cell.runs.cancelRerun();
  }, text);
}

/** Lets the ScorePlugin of handoff/prefer-quiet-nodes.ts want node-2, and no other. */
export const wantNode2 = (source: string): string =>
  source.replace(
    /score: \(pod, node\) =>[^,]*,[^\n]*/,
    "score: (pod, node) => (node.name === 'node-2' ? 100 : 0),",
  );
