/** An engineer tries a scheduling idea on their own nodes, and a colleague opens the link a year later. */

import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Page } from '@playwright/test';
import { cell, clickTool, codeOf, pasteProgram, run } from './cell-card.ts';
import { desktop, expect, phone, test } from './fixtures.ts';
import { openPage } from './own-pages.ts';
import { resultOf } from './run-column.ts';

const file = 'playground/own.ts';
const YEAR_MS = 365 * 24 * 3_600_000;

const idea = `import { Cluster, type ScorePlugin } from '#engine';

const nodes = [
  { name: 'spot-a', cpu: '8' },
  { name: 'reserved-a', cpu: '8' },
  { name: 'reserved-b', cpu: '8' },
];
const PreferSpot: ScorePlugin = {
  name: 'PreferSpot',
  score: (_pod, node) => (node.name.startsWith('spot') ? 100 : 0),
};
for (const score of [[], [{ plugin: PreferSpot, weight: 2 }]]) {
  const cluster = new Cluster({ nodes, scheduler: { score } });
  for (const name of ['a', 'b', 'c']) await cluster.kubectl('run ' + name + ' --image nginx');
  await cluster.until({ pod: 'c', condition: 'PodScheduled' });
  const { stdout } = await cluster.kubectl('get pods -o wide');
  console.log(score.length + ' plugins: ' + (stdout.split('spot-a').length - 1) + ' of 3 Pods on spot');
}
`;
const comparison = /0 plugins: 1 of 3 Pods on spot.*1 plugins: 3 of 3 Pods on spot/s;

async function compare(page: Page): Promise<void> {
  await run(cell(page, file));
  await expect(resultOf(page)).toContainText(comparison);
}

for (const [[name, viewport], details] of oneThenSoak(Object.entries({ desktop, phone })))
  test(
    `${name}: a shared link reproduces a plugin comparison a year later`,
    details,
    async ({ page, browser }) => {
      await page.setViewportSize(viewport);
      await page.goto('playground/#typescript');
      const card = cell(page, file);
      await pasteProgram(card, idea);
      await compare(page);
      await clickTool(card, 'Copy link');
      await expect(card).toContainText('It holds everything that you added');
      const link = await card.getByLabel('Link to this program as it is now').inputValue();

      const colleague = await openPage(browser, { viewport, timezoneId: 'Asia/Tokyo' });
      await colleague.clock.setSystemTime(Date.now() + YEAR_MS);
      await colleague.goto(link);
      await expect.poll(() => codeOf(cell(colleague, file))).toBe(idea);
      await expect(resultOf(colleague)).toHaveCount(0);
      await compare(colleague);
      await colleague.context().close();
    },
  );
