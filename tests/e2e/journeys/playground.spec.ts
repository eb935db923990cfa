import { cell, pasteProgram, run } from '../cell-card.ts';
import { expect, test } from '../fixtures.ts';
import { kubectl, podsOf, scrubberOf } from '../run-column.ts';

test('the Playground applies its YAML, and runs a reader’s program in the TypeScript tab', async ({
  page,
}) => {
  await page.goto('playground/');
  await expect(podsOf(page)).toHaveCount(3);
  await page.getByRole('button', { name: 'New cluster' }).click();
  await expect(podsOf(page)).toHaveCount(0);
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(await kubectl(page, 'rollout status deployment sample')).toContainText(
    'successfully rolled out',
  );
  await scrubberOf(page).press('End');
  await expect(podsOf(page)).toHaveCount(3);

  await page.getByRole('tab', { name: 'TypeScript' }).click();
  const card = cell(page, 'playground/own.ts');
  await pasteProgram(
    card,
    "import { Cluster } from '#engine';\nnew Cluster({ nodes: [{ name: 'alone' }] });\n",
  );
  await run(card);
  await expect(await kubectl(page, 'get nodes')).toContainText(/alone +Ready/);
});
