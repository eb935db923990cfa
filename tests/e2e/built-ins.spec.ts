/** What is built in opens in a cell by its name, from anywhere, and is swapped in; the page says what is the reader's own. */
import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { soakUnless } from '../soak.ts';
import { expect, test } from './fixtures.ts';

async function open(page: Page, name: string) {
  await page.getByRole('combobox', { name: 'Built-in' }).selectOption(name);
  await page.getByRole('button', { name: 'Open its code' }).click();
  const card = page.getByRole('region', { name: 'Your own program' }).last().locator('one-pod-cell');
  await expect(card).toBeVisible();
  return card;
}

const run = (card: Awaited<ReturnType<typeof open>>) =>
  card.getByRole('button', { name: 'Run', exact: true }).click();

test('every kind of built-in is listed by name', async ({ page }) => {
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
});

const swapped = [
  [
    'playground/#typescript',
    'NodeAffinity',
    ["name: 'NodeAffinity'", "name: 'NodeAffinity' as const"],
    /Total|web/i,
  ],
  ['playground/#typescript', 'Priority', ['found?.value ?? 0', 'found?.value ?? 7'], /1000/],
  ['playground/#typescript', 'LimitRanger', ['', ''], /cpu request for container web/],
  ['playground/#typescript', 'RBAC', ["` : '')", "` : 'asked my own')"], /Forbidden.*asked my own/],
] as const;

for (const [place, name, changed, expected] of swapped) {
  test(
    `${name} opens in the Playground, and the reader's version replaces it`,
    soakUnless(name !== 'LimitRanger'),
    async ({ page }) => {
      await page.goto(place);
      const card = await open(page, name);
      await expect(card.locator('[data-part="code"]')).toContainText(`export const ${name}`);
      if (changed[0]) {
        const text = (await card.locator('[data-part="code"]').textContent()) ?? '';
        expect(text).toContain(changed[0]);
        await card.evaluate(
          (element, replaced) => (element as CellElement).cell.write(replaced, 'typed'),
          text.replace(changed[0], changed[1]),
        );
      }
      await run(card);
      await expect(card.locator('[data-part="output"]')).toContainText(
        `${name} is your version in this run`,
        {
          timeout: 20_000,
        },
      );
      await expect(card.locator('[data-part="output"]')).toContainText(expected);
    },
  );
}

test('a cell without a built-in of its own says nothing of the kind', async ({ page }) => {
  await page.goto('playground/#typescript');
  const cell = page.locator('one-pod-cell[data-file="playground/own.ts"]');
  await cell.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(cell.locator('[data-part="status"]').first()).toHaveText('Ran');
  await expect(cell.locator('[data-part="output"]')).not.toContainText('yours in this run');
});

test('errors of the cell, of the cluster and of the page are told apart, in words and look', async ({
  page,
  consoleErrors,
}) => {
  await page.goto('playground/#typescript');
  const cell = page.locator('one-pod-cell[data-file="playground/own.ts"]');
  const output = cell.locator('[data-part="output"]');
  const looks: string[] = [];
  for (const [program, whose] of [
    ['const pod = undefined as unknown as { name: string };\npod.name;', 'Your program'],
    [
      "import { Cluster } from '#engine';\nconst cluster = new Cluster();\nawait cluster.until({ pod: 'nobody', phase: 'Running' });",
      'The cluster',
    ],
    ["import { host } from '#engine';\nfor (let i = 0; i < 6000; i++) host.checkpoint();", 'This page'],
  ] as const) {
    await cell.evaluate((element, text) => (element as CellElement).cell.write(text, 'typed'), program);
    await run(cell);
    const error = output.locator('.error').last();
    await expect(error.locator('.whose')).toHaveText(whose);
    looks.push(await error.evaluate((element) => getComputedStyle(element).borderInlineStartStyle));
  }
  expect(new Set(looks).size).toBe(3);
  consoleErrors.length = 0;
});
