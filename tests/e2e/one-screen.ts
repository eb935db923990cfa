/** Checks that a reader with a small laptop can do a step's first task and its warm-up without scrolling. */
import type { Locator, Page } from '@playwright/test';
import { changedLines } from '../../src/browser/widgets/cell/source.ts';
import { cellsIn, withEdits } from '../../src/generator/content/mdx/mdx-cells.ts';
import type { BookStep } from '../../src/generator/content/steps.ts';
import { cell, codeOf, runBy } from './cell-card.ts';
import { closeUpOf, expectDone, openWarmUp } from './close-up-controls.ts';
import { expect } from './fixtures.ts';
import { answerOf } from './run-column.ts';

/** Lists the parts and lines of code that are missing, scrolled away or covered. */
const findUnseen = (
  card: Locator,
  selectors: readonly string[],
  lines: readonly string[],
): Promise<string[]> =>
  card.evaluate(
    (element, [selectors, lines]) => {
      const isSeen = (part: Element | null): boolean => {
        const { left = 0, top = 0, bottom = 0 } = part?.getBoundingClientRect() ?? {};
        return [top + 2, bottom - 2].every((y) => part?.contains(document.elementFromPoint(left + 30, y)));
      };
      const seenLines = [...element.querySelectorAll('.code .line, .cm-line')]
        .filter(isSeen)
        .map(({ textContent }) => textContent.trim());
      return [
        ...selectors.filter((selector) => !isSeen(element.querySelector(selector))),
        ...lines.filter((line) => !seenLines.includes(line.trim())),
      ];
    },
    [selectors, lines] as const,
  );

/** Opens the hint of the goal that the card opens with. */
async function expectHintOnOneScreen(card: Locator): Promise<void> {
  await card.evaluate((element) => element.scrollIntoView({ behavior: 'instant' }));
  await card.getByRole('button', { name: 'Hint' }).click();
  await expect.poll(() => findUnseen(card, ['.tasks', '.run'], [])).toEqual([]);
}

/** Solves the goal that the card opens with, by its hint's Answer, and resets the card. */
async function expectAnswerOnOneScreen(page: Page, card: Locator): Promise<void> {
  await runBy(card, () => card.getByRole('button', { name: 'Answer' }).click());
  await expectDone(page);
  await expect.poll(() => findUnseen(card, ['.tasks', '.run', '.result .sentence'], [])).toEqual([]);
  await expect(page.locator('#picture .close-up-caption')).toBeInViewport({ ratio: 0.99 });
  await card.getByRole('button', { name: 'Reset', exact: true }).click();
  await page.reload();
  await closeUpOf(page);
}

/** Checks the screen before each task is solved, and with `solves`, also afterward. */
export async function expectTaskOnOneScreen(
  page: Page,
  { name, text }: BookStep,
  { solves }: { solves: boolean },
): Promise<void> {
  await page.setViewportSize({ width: 1366, height: 768 });
  const [key, closeUp] = [`steps/${name}.ts`, await closeUpOf(page)];
  const card = cell(page, key);
  if (/ goal=\{\d\}/.test(text)) {
    await expectHintOnOneScreen(card);
    if (solves) await expectAnswerOnOneScreen(page, card);
    await openWarmUp(page);
  }
  const { edits = [] } = cellsIn(text).find(({ file }) => file === key) ?? {};
  const original = await codeOf(card);
  const [before, after] = [original.split('\n'), withEdits(key, original, edits).split('\n')];
  const first = after.findIndex((line, at) => line !== before[at]);
  const replaced = changedLines(after.join('\n'), original).map((number) => before[number - 1] ?? '');
  // If the change only adds lines, the reader has to see the line above them.
  const place = replaced.length > 0 ? replaced : before.slice(first - 1, first);
  const added = changedLines(original, after.join('\n')).map((number) => after[number - 1] ?? '');

  await card.evaluate((element) => element.scrollIntoView({ behavior: 'instant' }));
  await expect.poll(() => findUnseen(card, ['.tasks', '.run'], place)).toEqual([]);
  await expect(closeUp.locator('.close-up-caption')).toBeInViewport({ ratio: 0.99 });
  if (!solves) return;

  await runBy(card, () => card.getByRole('button', { name: 'Make this change' }).click());
  await expectDone(page);
  await expect(answerOf(page)).toContainText('With your change');
  await expect.poll(() => findUnseen(card, ['.tasks', '.run', '.result .sentence'], added)).toEqual([]);
  await expect(closeUp).toBeInViewport({ ratio: 0.99 });
}
