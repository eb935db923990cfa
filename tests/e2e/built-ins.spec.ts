/** Tests editing a built-in plugin or authorizer in the Playground, and how errors show their source. */
import { oneThenSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { outputOf, rewrite, run } from './cell-card.ts';
import { expect, test } from './fixtures.ts';

const builtInEdits = [
  ['RBAC', "` : '')", "` : 'asked my own')", /Forbidden.*asked my own/],
  ['Priority', 'priorityClass?.value ?? 0', 'priorityClass?.value ?? 7', /1000/],
  ['NodeAffinity', 'if (matchesNodeSelectorTerm(', 'if (!matchesNodeSelectorTerm(', /default\/web: a/],
  ['LimitRanger', 'export const', '// Mine.\nexport const', /cpu request for container web/],
] as const;

// A sample is enough: tests/content/built-ins.test.ts and plugin-cells.test.ts cover every built-in.
for (const [[name, from, to, expected], details] of oneThenSoak(builtInEdits))
  test(`${name} opens in the Playground, and the reader's version replaces it`, details, async ({ page }) => {
    await page.goto('playground/#typescript');
    const groups = page.locator('select[name="built-in"] optgroup');
    await expect(groups).toHaveCount(3);
    expect(
      await groups.evaluateAll((all) =>
        all.map((each) => [each.getAttribute('label'), each.childElementCount]),
      ),
    ).toEqual([
      ['Scheduler plugin', 20],
      ['Admission plugin', 18],
      ['Authorizer', 3],
    ]);
    await page.getByRole('combobox', { name: 'Built-in' }).selectOption(name);
    await page.getByRole('button', { name: 'Open its code' }).click();
    const card = page.getByRole('region', { name: 'Your own program' }).locator('one-pod-cell');
    await expect(card.locator('[data-part="code"]')).toContainText(`export const ${name}`);
    await rewrite(card, (text) => text.replace(from, to));
    await run(card);
    await expect(outputOf(card)).toContainText(`${name} is your version in this run`);
    await expect(outputOf(card)).toContainText(expected);
  });

test('errors from the program, the cluster and the page have different labels and borders', async ({
  page,
  consoleErrors,
}) => {
  await page.goto('playground/#typescript');
  const cell = page.locator('one-pod-cell[data-file="playground/own.ts"]');
  const output = cell.locator('[data-part="output"]');
  const borderStyles: string[] = [];
  for (const [program, whose] of [
    ['const pod = undefined as unknown as { name: string };\npod.name;', 'Your program'],
    [
      "import { Cluster } from '#engine';\nconst cluster = new Cluster();\nawait cluster.until({ pod: 'nobody', phase: 'Running' });",
      'The cluster',
    ],
    ["import { host } from '#engine';\nfor (let i = 0; i < 6000; i++) host.checkpoint();", 'This page'],
  ] as const) {
    await rewrite(cell, () => program);
    await run(cell);
    const error = output.locator('.error').last();
    await expect(error.locator('.whose')).toHaveText(whose);
    await expect(output).not.toContainText('your version');
    borderStyles.push(await error.evaluate((element) => getComputedStyle(element).borderInlineStartStyle));
  }
  expect(new Set(borderStyles).size).toBe(3);
  consoleErrors.length = 0;
});
