/**
 * In early releases, each chapter was a single page. This checks that links from those releases still lead to
 * the right step.
 */

import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { readFixture } from '../released/recordings.ts';
import { cell, outputOf, run } from './cell-card.ts';
import { desktop, expect, firstVisit, phone, test } from './fixtures.ts';
import { mapCaptionOf } from './run-column.ts';

test.use(firstVisit);

// One step is enough here. built-pages.spec.ts checks that every step has these three anchors.
test('a step’s anchors on its chapter’s page lead to the step’s page', async ({ page }) => {
  for (const hash of ['step-14-score', 'step-14-score-title', 'score']) {
    await page.goto('about:blank');
    await page.goto(`3-handoff/#${hash}`, { waitUntil: 'commit' });
    await page.waitForURL('3-handoff/score/', { waitUntil: 'commit' });
  }
});

test.describe('without JavaScript', () => {
  test.use({ javaScriptEnabled: false });

  test('an old anchor of a step or a phase scrolls to a link to its new page', async ({ page }) => {
    for (const viewport of isSoak ? [phone, desktop] : [phone]) {
      await page.setViewportSize(viewport);
      await page.goto('4-node/#step-20-container-create', { waitUntil: 'load' });
      await expect(page.locator('#step-20-container-create').getByRole('link')).toBeInViewport();
      await page.goto('#phase-4', { waitUntil: 'load' });
      await expect(page.locator('#phase-4').getByRole('link')).toBeInViewport();
    }
  });
});

test('an old permalink to a chapter restores its code, seed and position on the map', async ({ page }) => {
  // Don't change this link. An old release made it, with seed 7 and the map at nginx's binding.
  await page.goto(
    '3-handoff/#v1.d.dZBBT8MwDIX_imUO6aSsWxEIlIkT_4DzLmnidmGZXTWJBqr631FX4II4Wu99z36e0FGMaPBk2UvX7ZKTkVKdE2p04gkNhssgY4YJXmNJmUYNPqQh2k-YoRvlAuqOuA9M6nDkIzvhlMGtXngBpusPWW0OR7ZXG371-lxacjlWaiwMS8oHbLfhYntaJ_UXKZxDrCYYxBtQq0vDcLKJDKi3why4VzAv5PelVfXP1p7ykpNgK3ANntRmU6fspeSFXqpIpDpKX6lbVcsg0UMrcr5dhhoTkUfzpHGI1hGaCVOmAU3zqPEc2KPBQXzdSmGPGqV9J5fRoKfOlph3twKLMPrANqJpNPrQU1pMzcPzY-Pv96hx_TEa3NdNvcd5_gI',
  );
  await expect(page).toHaveURL(/3-handoff\/score\/#v1\./);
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
    await page.goto('glossary/');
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
  await page.goto('3-handoff/#projector/handoff/scores.ts');
  await expect(page).toHaveURL(/3-handoff\/score\/#projector\/handoff\/scores\.ts$/);
});

test('an unknown anchor on a chapter’s page doesn’t redirect', async ({ page }) => {
  await page.goto('3-handoff/#nowhere');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('The scheduler');
  await expect(page).toHaveURL(/3-handoff\/#nowhere$/);
});

test('a permalink to the source page of a plugin that has moved opens its program', async ({ page }) => {
  const file = 'admission-plugins/default-storage-class.ts';
  const hash = await encodeLink({ cell: file, code: '// from an old link\n' });
  await page.goto(`source/apiserver/admission/plugins/default-storage-class.ts/${hash}`);
  await expect(cell(page, file).locator('[data-part="code"]')).toContainText('from an old link');
});
