/** Tests the Playground's tabs and saved work. tests/browser/pages/playground.test.ts covers its buttons. */

import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page } from '@playwright/test';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { cell, codeOf, pasteProgram, run } from './cell-card.ts';
import { desktop, expect, findAxeViolations, phone, test } from './fixtures.ts';
import { kubectl, playerOf, podsOf, scrubberOf } from './run-column.ts';
import { replaceText } from './terminal.ts';

const programFile = 'playground/own.ts';
const editorOf = (page: Page): Locator => page.getByRole('textbox', { name: 'playground.yaml' });
const pod =
  'apiVersion: v1\nkind: Pod\nmetadata: { name: mine }\nspec: { containers: [{ name: a, image: nginx }] }\n';

for (const [size, details] of oneThenSoak([phone, desktop]))
  test(
    `${size.width} px: the map is in view, an error is next to Apply, and the corrected YAML is saved`,
    details,
    async ({ page }) => {
      await page.setViewportSize(size);
      await page.goto('playground/');
      await expect(playerOf(page).getByRole('img').first()).toBeInViewport({ ratio: 1 });
      await expect(page.getByRole('button', { name: 'Apply' })).toBeInViewport({ ratio: 1 });
      await replaceText(editorOf(page), pod.replace('image', 'imag'));
      await page.getByRole('button', { name: 'Apply' }).click();
      await expect(page.locator('.problem[aria-live]').filter({ hasText: 'unknown field' })).toBeVisible();
      expect(await findAxeViolations(page)).toEqual([]);

      await replaceText(editorOf(page), pod);
      await editorOf(page).press('Control+Enter');
      await expect(podsOf(page)).toHaveCount(4);
      await page.reload();
      await expect(editorOf(page)).toContainText('name: mine');
      await expect(podsOf(page)).toHaveCount(4);
    },
  );

test('the Playground opens its TypeScript tab for a saved program or a permalink, and links to the Lab', async ({
  page,
}) => {
  await page.goto('playground/');
  await expect(cell(page, programFile)).toBeHidden();
  await page.getByRole('tab', { name: 'YAML' }).press('ArrowRight');
  await pasteProgram(cell(page, programFile), "console.log('mine');\n");
  await run(cell(page, programFile));
  await page.goto('about:blank');
  await page.goto('playground/');
  await expect(cell(page, programFile)).toBeVisible();
  await expect.poll(() => codeOf(cell(page, programFile))).toContain('mine');

  await page.getByRole('tab', { name: 'YAML' }).click();
  await page.reload();
  await expect(editorOf(page)).toBeVisible();
  await page.goto(`playground/${await encodeLink({ cell: programFile, code: "console.log('theirs');\n" })}`);
  await expect(cell(page, programFile).locator('[data-notice="link"]')).toBeInViewport();
  await expect(page.getByRole('link', { name: 'the Lab', exact: true })).toHaveJSProperty(
    'pathname',
    '/lab/',
  );
});

// tests/browser/widgets/player/playback.test.ts tests loading on demand with one Pod.
test('the map plays 200 Pods on 50 nodes, loading later events on demand', {
  tag: '@soak',
}, async ({ page }) => {
  test.slow();
  await page.goto('playground/');
  // Use a long timeout. On a busy machine, this cluster can exceed an edited program's 5 s limit.
  await page.evaluate(async () => {
    const files = { 'a.ts': "import { Cluster } from '#engine';\nnew Cluster({ nodes: 50 });\n" };
    const program = { entry: 'a.ts', files };
    await document.store?.start({
      program,
      purpose: 'page',
      origin: { waitsForRun: false },
      title: 'a.ts',
      timeoutMs: 60_000,
    });
  });
  await kubectl(page, 'create deployment web --image nginx --replicas 200');
  await expect(await kubectl(page, 'rollout status deployment web')).toContainText('successfully', {
    timeout: 120_000,
  });
  await expect(async () => {
    await scrubberOf(page).press('End');
    // More events may arrive after the key press, so time out soon and press End again.
    await expect(playerOf(page)).toContainText('200 ready, wants 200', { timeout: 4_000 });
  }).toPass();
});
