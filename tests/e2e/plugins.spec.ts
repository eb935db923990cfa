/**
 * Checks that editing a built-in plugin on its source page changes the scheduler's decision.
 * packages/simulator/tests/scheduler/swapped-plugins.test.ts covers every plugin in Node.js.
 */
import { editorOf, outputOf, rewrite, run } from './cell-card.ts';
import { expect, test } from './fixtures.ts';

test('inverting a condition on NodeAffinity’s source page makes the scheduler avoid the Pod’s preferred node', async ({
  page,
}) => {
  await page.goto('source/scheduler/plugins/node-affinity.ts/');
  const card = page.locator('one-pod-cell');
  await test.step('the first click leaves the line, Run and the output in view', async () => {
    await card.locator('.code .line', { hasText: 'if (matchesNodeSelectorTerm(' }).click();
    await expect(
      editorOf(card)
        .locator('.view-line, .cm-line')
        .filter({ hasText: /if\s\(matchesNodeSelectorTerm/ }),
    ).toBeInViewport();
    await expect(card.locator('[data-action="run"]')).toBeInViewport();
    await expect(card.locator('.beside > .live')).toBeInViewport();
  });
  await rewrite(card, (text) =>
    text.replace('if (matchesNodeSelectorTerm(', 'if (!matchesNodeSelectorTerm('),
  );
  await run(card);
  await expect(outputOf(card)).toContainText('default/web: a');
});
