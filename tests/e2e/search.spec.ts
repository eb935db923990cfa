/** Search by keyboard over a page, and the glossary's notes: what a reader looks up without leaving the text. */

import { steps } from '../../src/engine/trace/steps.ts';
import { openEditor } from './cell-card.ts';
import { expect, overflow, phone, test } from './fixtures.ts';

test('/ opens the search, which finds each step by its name and opens it', async ({ page }) => {
  await page.goto('1-client/');
  await page.keyboard.press('/');
  const field = page.getByRole('searchbox', { name: 'Search the book' });
  await expect(field).toBeFocused();
  const first = page.getByRole('dialog', { name: 'Search' }).getByRole('listitem').first();
  await field.fill('Score');
  // The first question loads the index.
  await expect(first.getByRole('link')).toContainText('Step 14, Score: Why node-1?', { timeout: 20_000 });
  for (const { number, title } of steps) {
    await field.fill(title);
    await expect(first.getByRole('link')).toContainText(`Step ${number}, ${title}: `);
  }
  await field.fill('Score');
  await expect(first.getByRole('link')).toContainText('Step 14, Score: Why node-1?');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/3-handoff\/score\/$/);
});

test('a question finds the step that answers it first, and more after it, each with a whole sentence', async ({
  page,
}) => {
  await page.goto('search/');
  const field = page.getByRole('searchbox');
  const results = page.getByRole('main').getByRole('listitem');
  for (const [question, step] of [
    ['why is my pod pending', 'Why is my Pod pending?'],
    ['FailedScheduling', 'Step 13, '],
    ['ImagePullBackOff', 'ImagePullBackOff Fix my Pod'],
    ['x509: certificate signed by unknown authority', 'x509: certificate signed by unknown authority'],
    ['liveness vs readiness', 'Step 22, '],
  ] as const) {
    await field.fill(question);
    await expect(results.first()).toContainText(step, { timeout: 20_000 });
    expect(await results.count(), question).toBeGreaterThan(1);
    await expect(results.first().locator('p')).toBeVisible();
    // A result that is only code has no sentence.
    for (const excerpt of await results.locator('p').allTextContents())
      expect(excerpt, question).toMatch(/^[^{};]{15,240}[.?!:”…)]$/su);
  }
  await page.setViewportSize(phone);
  await expect(results.first()).toBeInViewport();
  expect(await overflow(page)).toBeLessThanOrEqual(0);
});

test('the search knows the words of the glossary and the names of the engine, and says when it has nothing', async ({
  page,
}) => {
  await page.goto('search/?q=PreferQuietNodes');
  const found = page.getByRole('main').getByRole('listitem');
  await expect(found.filter({ hasText: 'Step 14, Score' })).not.toHaveCount(0);
  const field = page.getByRole('searchbox');
  for (const [words, place] of [
    ['PLEG', '/glossary/#pleg'],
    ['defaultNormalizeScore', '/reference/nodes-and-pods-in-plugins/#defaultNormalizeScore'],
  ] as const) {
    await field.fill(words);
    await expect(page.getByRole('main').locator(`li a[href$="${place}"]`)).toBeVisible();
  }
  await field.fill('zyzzyva');
  await expect(page.getByRole('status')).toHaveText('The book doesn’t mention “zyzzyva”.');
  await expect(found).toHaveCount(0);
  await test.step('the reference’s first page leads to an export by its anchor', async () => {
    await page.goto('reference/#defaultNormalizeScore');
    await expect(page.getByRole('heading', { name: 'defaultNormalizeScore' })).toBeInViewport();
    await page.goBack();
    await expect(page).toHaveURL(/search\//);
  });
});

test('/ in an editor is a letter', async ({ page }) => {
  await page.goto('3-handoff/score/');
  const cell = page.locator('one-pod-cell[data-file="steps/score.ts"]');
  await openEditor(cell);
  await expect(cell.getByRole('textbox')).toBeFocused({ timeout: 20_000 });
  await page.keyboard.type('//');
  await expect(page.getByRole('dialog', { name: 'Search' })).toHaveCount(0);
});

test('a word of the glossary says what it means: pointed at, by keyboard, and at the first tap', async ({
  page,
}) => {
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

  test('the first tap on a word shows its note, the second leads to the glossary', async ({ page }) => {
    await page.goto('2-gate/etcd-and-raft/');
    const word = page.getByRole('main').getByRole('link', { name: 'etcd', exact: true }).first();
    await word.tap();
    await expect(page.getByRole('tooltip')).toBeInViewport({ ratio: 1 });
    await word.tap();
    await expect(page).toHaveURL(/glossary\/#etcd$/);
  });
});
