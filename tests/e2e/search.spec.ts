/** Tests the search dialog, the search page, and the tooltips of glossary terms. */

import { openEditor } from './cell-card.ts';
import { expect, firstVisit, holdBack, missingPartsOf, overflow, phone, test } from './fixtures.ts';

test('the / key opens the search dialog, which finds a step by its name and opens it', async ({ page }) => {
  await page.goto('about/');
  await page.keyboard.press('/');
  const field = page.getByRole('searchbox', { name: 'Search the book' });
  await expect(field).toBeFocused();
  await test.step('Ctrl+K also opens the search', async () => {
    await page.getByRole('dialog', { name: 'Search' }).getByRole('button', { name: 'Close' }).click();
    await expect(field).toBeHidden();
    await page.keyboard.press('Control+k');
    await expect(field).toBeFocused();
  });
  const first = page.getByRole('dialog', { name: 'Search' }).getByRole('listitem').first();
  await field.fill('Score');
  await expect(first.getByRole('link')).toContainText('Step 14, Score: Why does your favorite node lose?');
  await page.keyboard.press('ArrowDown');
  await expect(first.getByRole('link')).toBeFocused();
  await field.fill('Filter');
  await expect(first.getByRole('link')).toContainText('Step 13');
  // Enter comes before the new results, and has to wait for them.
  await field.evaluate(async (input: HTMLInputElement) => {
    input.value = 'Score';
    input.dispatchEvent(new Event('input'));
    await Promise.resolve();
    input.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter' }));
  });
  await page.waitForURL('3-handoff/score/');

  await test.step('typing / in an editor doesn’t open the search', async () => {
    const cell = page.locator('one-pod-cell[data-file="steps/score.ts"]');
    await openEditor(cell);
    await expect(cell.getByRole('textbox')).toBeFocused();
    await page.keyboard.type('//');
    await expect(page.getByRole('dialog', { name: 'Search' })).toHaveCount(0);
  });
});

test.describe(() => {
  test.use(firstVisit);

  test('the search waits for a slow worker, and tries again if the worker fails to load', async ({
    page,
    consoleErrors,
  }) => {
    await page.clock.install();
    await page.route(/pagefind-worker\.js/, (route) => route.abort());
    await page.goto('about/');
    await page.keyboard.press('/');
    const dialog = page.getByRole('dialog', { name: 'Search' });
    await dialog.getByRole('searchbox').fill('Score');
    await expect(dialog.getByRole('alert')).toContainText('Couldn’t load the search');
    expect(consoleErrors.splice(0).filter((error) => !error.includes('ERR_FAILED'))).toEqual([]);

    const release = await holdBack(page, /pagefind-worker\.js/);
    let isRequested = false;
    await page.route(/pagefind-worker\.js/, (route) => {
      isRequested = true;
      return route.fallback();
    });
    await page.evaluate(() => dispatchEvent(new Event('online')));
    await expect.poll(() => isRequested).toBe(true);
    await page.clock.fastForward(60_000);
    await expect(dialog).toContainText('Searching…');
    release();
    await expect(dialog.getByRole('link').first()).toContainText('Step 14, Score');
    await expect(missingPartsOf(page)).toHaveCount(0);
  });
});

// search-results.spec.ts checks what each question finds.
test('the search page runs the query in its URL, fits a phone, and says when there are no results', async ({
  page,
}) => {
  await page.setViewportSize(phone);
  await page.goto('search/?q=ImagePullBackOff');
  const results = page.getByRole('main').getByRole('listitem');
  await expect(results.first()).toContainText('ImagePullBackOff Fix my Pod');
  await expect(results.first().locator('p')).toBeInViewport();
  await expect(results.nth(1)).toBeVisible();
  expect(await overflow(page)).toBeLessThanOrEqual(0);
  await page.getByRole('searchbox').fill('zyzzyva');
  await expect(page.getByRole('main').locator('[aria-live]')).toHaveText(
    'The book doesn’t mention “zyzzyva”.',
  );
  await expect(results).toHaveCount(0);

  await test.step('reference/#name redirects to that export, and Back still works', async () => {
    await page.goto('reference/#defaultNormalizeScore');
    await expect(page.getByRole('heading', { name: 'defaultNormalizeScore' })).toBeInViewport();
    await page.goBack();
    await expect(page).toHaveURL(/search\//);
  });

  await test.step('a workbench’s header opens the search', async () => {
    await page.goto('workbench/score/');
    await page.getByRole('banner').getByRole('link', { name: 'Search' }).click();
    await expect(page.getByRole('searchbox', { name: 'Search the book' })).toBeFocused();
  });
});

test('a glossary term shows its definition on hover and on keyboard focus', async ({ page }) => {
  await page.goto('2-gate/etcd-and-raft/');
  const word = page.getByRole('main').getByRole('link', { name: 'etcd', exact: true }).first();
  const note = page.getByRole('tooltip');
  await word.hover();
  await expect(note).toContainText('stores the cluster’s objects');
  await page.mouse.move(0, 0);
  await expect(note).toBeHidden();
  await word.focus();
  await page.keyboard.press('Shift+Tab');
  await page.keyboard.press('Tab');
  await expect(word).toBeFocused();
  await expect(note).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(note).toBeHidden();
});

test.describe('on a phone', () => {
  test.use({ viewport: phone, hasTouch: true });

  test('the first tap on a term shows its definition, and the second opens the glossary', async ({
    page,
  }) => {
    await page.goto('2-gate/etcd-and-raft/');
    const word = page.getByRole('main').getByRole('link', { name: 'etcd', exact: true }).first();
    await word.tap();
    await expect(page.getByRole('tooltip')).toBeInViewport({ ratio: 1 });
    await word.tap();
    await expect(page).toHaveURL(/glossary\/#etcd$/);
  });
});
