/** An engineer tries a scheduling idea on their own nodes, and a colleague opens the link a year later. */
import type { Page } from '@playwright/test';
import { oneThenSoak } from '../soak.ts';
import { cell, codeOf, run, runBy, use, write } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { asReader, desktop, expect, phone, test } from './fixtures.ts';
import { resultOf } from './run-column.ts';

test.use(asReader);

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
  let onSpot = 0;
  for (let seed = 1; seed <= 5; seed++) {
    const cluster = new Cluster({ seed, nodes, scheduler: { score } });
    for (const name of ['a', 'b', 'c']) await cluster.kubectl('run ' + name + ' --image nginx');
    await cluster.until({ pod: 'c', phase: 'Running' });
    const { stdout } = await cluster.kubectl('get pods -o wide');
    onSpot += stdout.split('spot-a').length - 1;
  }
  console.log(score.length + ' plugins: ' + onSpot + ' of 15 Pods on spot');
}
`;
const comparison = /0 plugins: 5 of 15 Pods on spot.*1 plugins: 15 of 15 Pods on spot/s;

/** Ten clusters take a slow computer more than five seconds, and then the card offers more time. */
async function compare(page: Page): Promise<void> {
  const card = cell(page, file);
  await run(card);
  const longer = card.getByRole('button', { name: 'Run it for up to 30 s' });
  await expect(resultOf(page)).toContainText(/1 plugins: |Run it for up to 30 s/);
  if (await longer.isVisible()) await runBy(card, () => longer.click());
  await expect(resultOf(page)).toContainText(comparison);
}

for (const [[name, viewport], details] of oneThenSoak(Object.entries({ desktop, phone })))
  test(
    `${name}: five runs with a plugin and five without, and the same result from a link`,
    details,
    async ({ page, browser }) => {
      await chooseEditor(page, 'codemirror');
      await page.setViewportSize(viewport);
      await page.goto('playground/#typescript');
      const card = cell(page, file);
      await write(card, idea);
      await compare(page);
      await use(card, 'Copy link');
      const link = await card.getByLabel('Link to this program as it is now').inputValue();

      const colleague = await browser.newPage({ viewport, timezoneId: 'Asia/Tokyo' });
      await colleague.clock.setSystemTime(Date.now() + YEAR_MS);
      await colleague.goto(link);
      await expect.poll(() => codeOf(cell(colleague, file))).toBe(idea);
      await expect(resultOf(colleague)).toHaveCount(0);
      await compare(colleague);
      await colleague.close();
    },
  );
