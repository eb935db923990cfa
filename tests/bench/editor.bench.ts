/**
 * Times the editor's startup on a cold page, from a click in the code until a typed letter reaches the cell's
 * text. Also measures the brotli size of the scripts that the editor downloads.
 */
import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { chooseEditor } from '../e2e/choose-editor.ts';
import { scriptBytes, sum } from '../e2e/downloaded.ts';
import { type Bench, median } from './bench.ts';

const PAGES = 5;
const selectors = {
  monaco: '.monaco-editor textarea, .monaco-editor .native-edit-context',
  codemirror: '.cm-content',
};

/** Sums the size of the loaded scripts, except for the engine, which any first interaction fetches. */
async function pageBytes(page: Page): Promise<number> {
  return sum(new Map([...(await scriptBytes(page))].filter(([path]) => !/\/runtime\//.test(path))));
}

export const bench: Bench = {
  name: 'editor',
  async run({ site, browser }) {
    const { url } = await site();
    const chromium = await browser();
    const measures: Record<string, number> = { typingPossibleMsLimit: 1_500 };
    for (const kind of ['monaco', 'codemirror'] as const) {
      const times: number[] = [];
      for (let count = 0; count < PAGES; count++) {
        const context = await chromium.newContext();
        const page = await context.newPage();
        await chooseEditor(page, kind);
        await page.goto(new URL('3-handoff/score/', url).href, { waitUntil: 'networkidle' });
        const before = await pageBytes(page);
        const card = page.locator('one-pod-cell[data-file="steps/score.ts"]');
        const changed = await card.evaluateHandle((element) => ({
          at: new Promise<number>((resolve) => {
            const { text, source } = (element as CellElement).cell;
            text.subscribe((now) => now !== source.original && resolve(performance.now()));
          }),
        }));
        const pressedAt = await card.evaluate((element) => {
          element.querySelector<HTMLElement>('.code')?.click();
          return performance.now();
        });
        await card.locator(selectors[kind]).first().waitFor({ state: 'attached' });
        await page.waitForFunction(() => document.activeElement?.closest('[data-part="editor"]'));
        await page.keyboard.type('/');
        times.push((await changed.evaluate(({ at }) => at)) - pressedAt);
        const added = await card.evaluate(
          ({ cell }: CellElement) => cell.text.value.length - cell.source.original.length,
        );
        if (added !== 1) throw new Error(`${kind} added ${added} letters instead of one.`);
        if (count === 0) measures[`${kind}BrotliBytes`] = (await pageBytes(page)) - before;
        await context.close();
      }
      measures[`${kind}TypingPossibleMs`] = median(times);
    }
    return measures;
  },
};
