/**
 * The file of a default plugin opens in a cell on its source page. One line is changed there, and what the scheduler
 * decides changes with it. Every plugin is tried in Node.js, with ten nodes and with a thousand
 * (tests/engine/scheduler/swapped-plugins.test.ts).
 */
import { outputOf, rewrite, run } from './cell-card.ts';
import { expect, test } from './fixtures.ts';

test('with a line changed in its cell, NodeAffinity avoids the node that the Pod prefers', async ({
  page,
}) => {
  await page.goto('source/scheduler/plugins/node-affinity.ts/');
  const card = page.locator('one-pod-cell');
  await rewrite(card, (text) =>
    text.replace('if (matchesNodeSelectorTerm(', 'if (!matchesNodeSelectorTerm('),
  );
  await run(card);
  await expect(outputOf(card)).toContainText('default/web: a');
});
