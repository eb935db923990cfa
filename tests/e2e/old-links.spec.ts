/** Checks that a permalink opens even if its page or its program has moved, or is gone. */

import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { readFixture } from '../released/recordings.ts';
import { cell, codeOf, outputOf, rewrite, run } from './cell-card.ts';
import { expect, firstVisit, test } from './fixtures.ts';
import { mapCaptionOf } from './run-column.ts';

test.use(firstVisit);

test('an old permalink to a chapter restores its code, seed and position on the map', async ({ page }) => {
  // Don't change this link. An old release made it, with seed 7 and the map at nginx's binding.
  await page.goto(
    '3-handoff/#v1.d.dZBBT8MwDIX_imUO6aSsWxEIlIkT_4DzLmnidmGZXTWJBqr631FX4II4Wu99z36e0FGMaPBk2UvX7ZKTkVKdE2p04gkNhssgY4YJXmNJmUYNPqQh2k-YoRvlAuqOuA9M6nDkIzvhlMGtXngBpusPWW0OR7ZXG371-lxacjlWaiwMS8oHbLfhYntaJ_UXKZxDrCYYxBtQq0vDcLKJDKi3why4VzAv5PelVfXP1p7ykpNgK3ANntRmU6fspeSFXqpIpDpKX6lbVcsg0UMrcr5dhhoTkUfzpHGI1hGaCVOmAU3zqPEc2KPBQXzdSmGPGqV9J5fRoKfOlph3twKLMPrANqJpNPrQU1pMzcPzY-Pv96hx_TEa3NdNvcd5_gI',
  );
  await expect(page).toHaveURL(/playground\/#v1\./);
  const card = cell(page, 'handoff/scores.ts');
  await expect(card.locator('[data-notice="link"]')).toContainText('the seed 7 and a moment');
  await expect(card).toBeInViewport();
  await run(card);
  await expect(outputOf(card)).toContainText('from an old book');
  await expect(card.locator('[data-notice="link"]')).toHaveText(/^This link contains (?!.*press Run)/);
  await expect(mapCaptionOf(page)).toHaveText('nginx is bound to node-1');
  await card.getByRole('button', { name: 'Tools', exact: true }).click();
  await expect(card.getByLabel('Seed')).toHaveValue('7');

  await test.step('so does a link of release b1d8e353 to step 14, with step 7’s webhook ticked', async () => {
    const { path, hash, caption } = JSON.parse(readFixture('b1d8e353/map-link.json'));
    await page.goto(path + hash);
    const stepsCard = cell(page, 'steps/score.ts');
    await expect(stepsCard.locator('[data-notice="link"]')).toContainText('the seed 7 and a moment');
    await run(stepsCard);
    await expect(mapCaptionOf(page)).toHaveText(caption);
    await expect(page.locator('[data-notice="place"]')).toHaveCount(0);
  });
});

test('an old link to a program in a collapsed section opens that section', async ({ page }) => {
  await page.goto(`3-handoff/${await encodeLink({ cell: 'handoff/tie.ts', seed: 7 })}`);
  await expect(page).toHaveURL(/3-handoff\/score\/#v1\./);
  await expect(cell(page, 'handoff/tie.ts')).toBeInViewport();
});

test('an old projector link to a chapter redirects to the program’s step', async ({ page }) => {
  await page.goto('3-handoff/#projector/handoff/tie.ts');
  await expect(page).toHaveURL(/3-handoff\/score\/#projector\/handoff\/tie\.ts$/);
});

test('a permalink to a page that’s gone opens its program', async ({ page, consoleErrors }) => {
  const file = 'admission-plugins/default-storage-class.ts';
  const hash = await encodeLink({ cell: file, code: '// from an old link\n' });
  await page.goto(`source/apiserver/admission/plugins/default-storage-class.ts/${hash}`);
  await expect(cell(page, file).locator('[data-part="code"]')).toContainText('from an old link');

  await test.step('a program without a card opens in the Playground, and leaves the reader’s own alone', async () => {
    const [own, gone] = [cell(page, 'playground/own.ts'), cell(page, 'gate/forbidden.ts')];
    await page.goto('playground/#typescript');
    await rewrite(own, () => '// Mine.');
    await page.goto(
      `mysteries/programs/${await encodeLink({ cell: 'gate/forbidden.ts', code: '// Theirs.' })}`,
    );
    await expect(gone).toContainText('It doesn’t run until you press Run.');
    await expect(gone).toBeInViewport();
    expect(await codeOf(gone)).toBe('// Theirs.');
    await rewrite(gone, () => '// Theirs. Edited.');
    await page.reload();
    await expect.poll(() => codeOf(own)).toBe('// Mine.');
    await page.goto('your-work/');
    await expect(page.locator('one-pod-work pre')).toHaveText(['// Theirs. Edited.', '// Theirs.']);
  });

  await test.step('without code, the link says that its program is gone', async () => {
    await page.goto(`mysteries/programs/${await encodeLink({ cell: 'gate/forbidden.ts' })}`);
    await expect(page.locator('.link-error')).toContainText('no longer in the book');
  });
  // The browser logs each of the missing pages.
  expect(consoleErrors.splice(0).filter((error) => !/status of 404 .*\/#v1\./.test(error))).toEqual([]);
});
