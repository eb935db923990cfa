/** Many nodes in a cell: the page loads a long run in parts, and only draws the visible rows of a long table. */
import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { outputOf, pageOf, rewrite, run as runCard } from './cell-card.ts';
import { clickPictureMenuItem, closeUpOf } from './close-up-controls.ts';
import { expect, test } from './fixtures.ts';
import { manyNodesProgram } from './many-nodes-program.ts';
import { eventsOf, mapButton, playerOf, resultOf } from './run-column.ts';

const card = (page: Page) => page.locator('one-pod-cell[data-file="handoff/prefer-quiet-nodes.ts"]');

/** Puts a program into the cell and runs it. Returns the title of the table that it shows. */
async function run(page: Page, program: string): Promise<string> {
  await rewrite(card(page), () => program);
  await runCard(card(page));
  return (await outputOf(card(page)).locator('.title').first().textContent()) ?? '';
}

test('200 Pods are scheduled on 1,000 nodes, and another score changes the result', { tag: '@soak' }, async ({
  page,
}) => {
  await page.goto(pageOf('handoff/prefer-quiet-nodes.ts'));
  const quiet = await run(page, manyNodesProgram('Math.max(0, 100 - 10 * node.pods.length)'));
  expect(quiet).toContain('default/web-199: node-');
  const full = await run(page, manyNodesProgram('Math.min(100, 10 * node.pods.length)'));
  expect(full).toContain('default/web-199: node-');
  expect(full).not.toBe(quiet);
  await expect(card(page).locator('[data-part="status"]')).toHaveText('Ran with your change');
});

test('a run with 1,000 nodes is shown in parts', async ({ page }) => {
  await page.goto(pageOf('handoff/prefer-quiet-nodes.ts'));
  const title = await run(page, `${manyNodesProgram('node.pods.length', 2)}await cluster.sleep('15s');\n`);
  expect(title).toContain('default/web-1: node-');

  await test.step('a long table only renders the rows in view, and its columns keep their widths', async () => {
    const result = resultOf(page);
    await expect(result.locator('table.scores tbody tr'), 'the best come first').toHaveCount(20);
    await result.getByText(/^All \d+ nodes$/).click();
    const table = result.locator('.long-table');
    const rows = table.locator('tr.row[aria-rowindex]');
    const count = Number(await table.locator('table').getAttribute('aria-rowcount')) - 1;
    expect(count).toBeGreaterThan(400);
    const seen = await table.evaluate(async (element) => {
      const scroller = element as HTMLElement;
      const frame = () => new Promise(requestAnimationFrame);
      const drawn: { rows: number; first: number; last: number; widths: string; held: boolean }[] = [];
      const steps = 8;
      for (let step = 0; step <= steps; step++) {
        scroller.scrollTop = ((scroller.scrollHeight - scroller.clientHeight) * step) / steps;
        await frame();
        await frame();
        const rows = [...element.querySelectorAll<HTMLElement>('tr.row[aria-rowindex]')];
        const { top, bottom } = scroller.getBoundingClientRect();
        const inView = rows.filter((row) => {
          const box = row.getBoundingClientRect();
          return box.bottom > top && box.top < bottom;
        });
        const index = (row: HTMLElement | undefined) => Number(row?.getAttribute('aria-rowindex'));
        drawn.push({
          rows: rows.length,
          first: index(inView[0]),
          last: index(inView.at(-1)),
          widths: [...element.querySelectorAll('thead th')]
            .map((cell) => Math.round(cell.getBoundingClientRect().width))
            .join(),
          held: scroller.scrollLeft === 0,
        });
      }
      return drawn;
    });
    expect(Math.max(...seen.map(({ rows }) => rows))).toBeLessThan(100);
    expect(seen[0]?.first).toBe(2);
    expect(seen.at(-1)?.last).toBe(count + 1);
    for (const [index, { first }] of seen.entries())
      if (index > 0) expect(first).toBeGreaterThan(seen[index - 1]?.first ?? 0);
    expect(new Set(seen.map(({ widths }) => widths)).size, 'sets of widths').toBe(1);
    expect(seen.every(({ held }) => held)).toBe(true);
    expect(await rows.count()).toBeLessThan(100);
  });

  await test.step('a long run’s events load 20,000 at a time, on request', async () => {
    const eventsOnPage = (): Promise<number | undefined> =>
      card(page).evaluate(({ cell }: CellElement) => cell.store.run.value?.events.length);
    await expect.poll(eventsOnPage).toBe(20_000);
    await clickPictureMenuItem(await closeUpOf(page), 'Full map');
    const more = playerOf(page).getByRole('button', { name: 'Load more events' });
    await expect(more).toHaveText(/^Load more events \(\d+ left\)$/);
    const remaining = Number(/\d+/.exec((await more.textContent()) ?? '')?.[0]);
    for (let loaded = 0; loaded < remaining; loaded += 20_000) {
      await expect(more).toContainText(`(${remaining - loaded} left)`);
      await more.click();
    }
    await expect(more).toBeHidden();
    await expect.poll(eventsOnPage).toBe(20_000 + remaining);
    await mapButton(page, 'Details').click();
    await expect(eventsOf(page).first()).toBeVisible();
    expect(await eventsOf(page).count(), 'the list has one page').toBeLessThan(103);
  });
});
