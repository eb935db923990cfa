/** Tests a YAML exercise: its editor, and TypeScript answers that an earlier release saved. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { cell, clickTool, codeOf, pageOf, pasteProgram, run } from './cell-card.ts';
import { expect, test } from './fixtures.ts';

const file = 'node/soup.ts';
const workFile = join(import.meta.dirname, '../content/typescript-answers.json');

test('an old TypeScript answer opens as solved, and stays in the history after a reset to YAML, whose editor helps with typing', async ({
  page,
}) => {
  await page.goto('your-work/');
  await page.getByLabel('Open a file').setInputFiles(workFile);
  await expect(page.locator('one-pod-work')).toContainText('13 solved exercises');
  await page.goto(pageOf(file));
  const card = cell(page, file);
  await expect(card.locator('[data-part="code"]')).toContainText(
    "args: ['nginx-debug', '-g', 'daemon off;']",
  );
  await expect(card.getByText('✓ solved')).toBeVisible();
  await run(card);
  await expect(card.locator('[data-part="checks"]')).toContainText('kubectl couldn’t apply web.yaml.');

  await card.getByRole('button', { name: 'Reset', exact: true }).click();
  await expect(card.locator('.file')).toHaveText('web.yaml');
  await clickTool(card, 'History');
  await expect(card.locator('.history li')).toHaveCount(2);
  await expect(card.locator('[data-part="code"]')).toContainText('command: [nginx-debug]');
  await expect(card).not.toContainText('#engine');

  await test.step('the editor marks a mistake on its line, completes a field, and keeps the text on Escape', async () => {
    const start = 'apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - name: web\n    imag: nginx\n    ';
    await pasteProgram(card, start);
    await expect(card.locator('.cm-line.wrong')).toHaveText('imag: nginx');
    await expect(card.locator('.problem')).toHaveText('Container has no field “imag”. Did you mean “image”?');

    const option = card.getByRole('option', { name: /^workingDir/ });
    await page.keyboard.type('work');
    await expect(option).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(option).toBeHidden();
    await page.keyboard.type('i');
    await option.click();
    expect(await codeOf(card)).toBe(`${start}workingDir: `);

    await run(card);
    await expect(card.locator('[data-part="checks"]')).toContainText('kubectl couldn’t apply web.yaml.');
  });

  await test.step('typing over a line doesn’t move it to the right', async () => {
    await pasteProgram(card, 'apiVersion: v1\nkind: Service\nspec:\n  selector:\n    tier: front-end\n');
    await page.keyboard.press('ArrowLeft');
    const leftOf = async (text: string): Promise<number | undefined> =>
      (await card.locator('.cm-line', { hasText: text }).first().locator('.hl-key').boundingBox())?.x;
    const before = await leftOf('tier: front-end');
    await page.keyboard.press('Shift+Home');
    await page.keyboard.type('team: web');
    await expect.poll(() => codeOf(card)).toContain('\n    team: web\n');
    expect(await leftOf('team: web')).toBe(before);
    await expect(card.locator('.cm-line[style]')).toHaveCount(0);
  });

  await test.step('a permalink with the old TypeScript answer opens', async () => {
    const { revisions } = JSON.parse(readFileSync(workFile, 'utf8')) as {
      revisions: { cell: string; text: string }[];
    };
    const code = revisions.find((revision) => revision.cell === file)?.text ?? '';
    await page.goto(pageOf(file) + (await encodeLink({ cell: file, code })));
    await expect.poll(() => codeOf(card)).toBe(code);
  });
});
