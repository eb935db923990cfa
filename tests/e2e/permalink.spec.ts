/** A link carries a cell as it was: text, seed, runtime and moment; what it brings is a stranger's until it is touched. */
import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { decodeLink, encodeLink, type Link } from '../../src/browser/widgets/permalink/link.ts';
import {
  cell,
  codeOf,
  outputOf,
  pageOf,
  rewrite,
  run,
  statusOf,
  use,
  wantNode2,
  write,
} from './cell-card.ts';
import { expect, holdBack, test } from './fixtures.ts';
import { answerOf, goToEvent, openMap, scrubberOf, wordsOf } from './run-column.ts';

const handoff = pageOf('handoff/scores.ts');
const file = 'handoff/scores.ts';
const theirs = "console.log('theirs');\n";

/** The code that opens a link arrives after the page has loaded, so this waits for the link's notice. */
const openLink = async (page: Page, link: Link, path = handoff): Promise<void> => {
  await page.goto(`${path}${await encodeLink(link)}`);
  await expect(cell(page, link.cell).locator('[data-notice="link"]')).toBeVisible();
};

/** The link that the cell's own button gives. */
async function linkOf(page: Page): Promise<string> {
  const card = cell(page, file);
  await use(card, 'Copy link');
  return card.getByRole('textbox', { name: 'Link to this program as it is now' }).inputValue();
}

test('a link brings text, seed and moment to another browser, and runs only on a press', async ({
  page,
  browser,
}) => {
  test.slow();
  await page.goto(handoff);
  const card = cell(page, file);
  await write(
    card,
    "import { Cluster } from '#engine';\nawait new Cluster().kubectl('run nginx --image nginx');\nconsole.log('from a link');\n",
  );
  await card.getByRole('button', { name: 'Tools', exact: true }).click();
  await card.getByLabel('Seed').fill('7');
  await card.getByLabel('Seed').blur();
  await run(card);
  await openMap(page);
  await goToEvent(page, 'request.authorized');
  const moment = await wordsOf(page).textContent();
  const text = await codeOf(card);
  const link = await linkOf(page);
  expect(link).toContain('#v1.d.');

  const context = await browser.newContext();
  const there = await context.newPage();
  await there.goto(link);
  const shown = cell(there, file);
  await expect(shown.locator('.notice')).toContainText('someone else wrote, the seed 7 and a moment');
  await expect.poll(() => codeOf(shown)).toBe(text);
  await expect(shown).toBeInViewport();
  await expect(outputOf(shown)).not.toContainText('from a link');
  expect(await shown.evaluate(({ cell }: CellElement) => cell.store.latest.value)).toBeUndefined();
  await expect(outputOf(shown)).toBeHidden();
  await run(shown);
  await expect(outputOf(shown)).toContainText('from a link');
  await expect(wordsOf(there)).toHaveText(moment ?? '');
  // Another run, such as one with another seed, would have a notice.
  await expect(there.locator('[data-notice="place"]')).toHaveCount(0);
  await shown.getByRole('button', { name: 'Tools', exact: true }).click();
  await expect(shown.getByLabel('Seed')).toHaveValue('7');
  await context.close();
});

const binding = { step: 15, kind: 'pod.bound', object: 'default/nginx', ordinal: 1 };
const anotherRun = { digest: '00000000', engine: '0.0.9' };

test('a link opens its moment if the program has ended before the map has loaded', async ({ page }) => {
  const release = await holdBack(page, /_astro\/show-player\./);
  await openLink(page, { cell: file, place: { ...binding, ...anotherRun } });
  await run(cell(page, file));
  release();
  await expect(wordsOf(page)).toHaveText('nginx is bound to node-1');
});

test('a link to the end of a changed run stays there when the comparison arrives', async ({ page }) => {
  await page.goto(handoff);
  const key = 'handoff/prefer-quiet-nodes.ts';
  const card = cell(page, key);
  const code = wantNode2(await codeOf(card));
  await page.goto('about:blank');
  // No event is like this one, so the nearest moment is the last.
  await openLink(page, { cell: key, code, place: { ...binding, ...anotherRun, step: 23 } });
  await expect(card.locator('.foreign')).toBeVisible();
  await run(card);
  await expect(answerOf(page)).toContainText('instead of node-1');
  await expect(scrubberOf(page)).toHaveAttribute('aria-valuetext', 'Ready');
});

test('a link only has a moment if the reader has moved the map, and then it’s one of their run', async ({
  page,
}) => {
  await page.goto(handoff);
  const card = cell(page, file);
  await rewrite(card, (source) => source.replaceAll('nginx', 'redis'));
  await run(card);
  const placeOfLink = async () => (await decodeLink(new URL(await linkOf(page)).hash)).place;
  expect(await placeOfLink()).toBeUndefined();
  await use(card, 'Copy link');
  await openMap(page);
  await goToEvent(page, 'pod.bound');
  await expect(wordsOf(page)).toContainText('redis is bound');
  expect((await placeOfLink())?.object).toContain('redis');
});

test('the reader’s own text is kept, and one press away', async ({ page }) => {
  await page.goto(handoff);
  await write(cell(page, file), "console.log('mine');\n");
  await page.goto('about:blank');
  await openLink(page, { cell: file, code: theirs });
  const card = cell(page, file);
  await expect(card.locator('.foreign')).toBeVisible();
  await expect(card.locator('[data-part="code"]')).toContainText('theirs');
  await card.locator('.notice').getByRole('button', { name: 'Show my own program' }).click();
  await expect(card.locator('[data-part="code"]')).toContainText('mine');
  await expect(card.locator('.foreign')).toHaveCount(0);
  await page.reload();
  await expect(card.locator('[data-part="code"]')).toContainText('mine');
});

test('a stranger’s text that the reader edits is theirs from then on, beside what they had', async ({
  page,
}) => {
  await page.goto(handoff);
  await write(cell(page, file), "console.log('mine');\n");
  await page.goto('about:blank');
  await openLink(page, { cell: file, code: theirs });
  const card = cell(page, file);
  await write(card, `${theirs}// and me\n`);
  await expect(card.locator('.foreign')).toHaveCount(0);
  expect(page.url()).not.toContain('#v1');
  await use(card, 'History');
  await expect(card.locator('.history li')).toHaveCount(2);
  await expect(card.locator('.history li').first()).toContainText('from a link');
  await card.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect.poll(() => codeOf(card)).toBe("console.log('mine');\n");
});

test('a stranger’s solution does not count as the reader’s', async ({ page }) => {
  await page.goto(handoff);
  const card = cell(page, 'handoff/gather.ts');
  const code = await card.evaluate((element) => (element as CellElement).cell.source.solution ?? '');
  await page.goto('about:blank');
  await openLink(page, { cell: 'handoff/gather.ts', code });
  await expect(card.locator('.foreign')).toBeVisible();
  await run(card);
  await expect(statusOf(card)).toHaveText('Solved');
  await expect(card.getByText('✓ solved')).toBeHidden();
});

test('a run that is another today says so, and lands at the nearest moment', async ({ page }) => {
  const place = { ...binding, ...anotherRun };
  await openLink(page, { cell: file, place });
  await run(cell(page, file));
  const notice = page.locator('[data-notice="place"]');
  await expect(notice).toContainText('engine 0.0.9');
  await expect(notice).toContainText('its moment still exists');
  await page.goto('about:blank');
  await openLink(page, { cell: file, place: { ...place, ordinal: 99 } });
  await run(cell(page, file));
  await expect(notice).toContainText('at the nearest one');
  await expect(wordsOf(page)).toHaveText('nginx is bound to node-1');
});

test('a link that is pasted into the open page is opened too', async ({ page }) => {
  await page.goto(handoff);
  const hash = await encodeLink({ cell: file, code: theirs });
  await page.evaluate((link) => {
    location.hash = link;
  }, hash);
  await expect(cell(page, file).locator('.notice')).toContainText('someone else wrote');
});

test('a link that asks for a WebContainer offers it, and chooses nothing by itself', async ({ page }) => {
  await openLink(page, { cell: file, runtime: 'webcontainer' });
  const card = cell(page, file);
  await expect(card.locator('.notice').getByRole('button', { name: 'Use a WebContainer' })).toBeVisible();
  await run(card);
  await expect(statusOf(card)).toHaveText('Ran');
  await expect(page.locator('iframe')).toHaveCount(1);
  await expect(page.locator('iframe[title="Where programs run"]')).toBeAttached();
});

test('the address of a program opens the section that it’s in', async ({ page }) => {
  await page.goto(`${handoff}#handoff/tie.ts`);
  await expect(cell(page, 'handoff/tie.ts')).toBeInViewport();
  await expect(cell(page, 'handoff/own-unit.ts')).toBeHidden();
  await page.evaluate(() => {
    location.hash = '#handoff/own-unit.ts';
  });
  await expect(cell(page, 'handoff/own-unit.ts')).toBeInViewport();
});

for (const [what, hash, words] of [
  ['is cut off', '#v1.d.eNqr', 'is missing or has changed'],
  ['is of a later version', '#v9.q.abc', 'newer version of the book'],
  ['is about a cell that is not here', '#v1.p.eyJjZWxsIjoiYS50cyJ9', 'no longer has the program a.ts'],
] as const) {
  test(`a link that ${what} gets words`, async ({ page }) => {
    await page.goto(`${handoff}${hash}`);
    await expect(page.locator('main .link-error[role="alert"]')).toContainText(words);
    await run(cell(page, file));
  });
}

test('on plain http, where there is no clipboard, the link is selected to be copied by hand', async ({
  page,
}) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }));
  await page.goto(handoff);
  const link = await linkOf(page);
  await expect(cell(page, file).locator('.panel')).toContainText('Copy the selected link');
  expect(await page.evaluate(() => String(getSelection()))).toBe(link);
});

test('another seed runs the same cell otherwise, and an empty one as the book does', async ({ page }) => {
  await page.goto(handoff);
  const card = cell(page, file);
  const book = await outputOf(card).textContent();
  const trace = (): Promise<string> =>
    card.evaluate(({ cell }: CellElement) => JSON.stringify(cell.store.run.value?.events));
  await run(card);
  const usual = await trace();
  await card.getByRole('button', { name: 'Tools', exact: true }).click();
  await card.getByLabel('Seed').fill('7');
  await run(card);
  expect(await trace()).not.toBe(usual);
  await card.getByLabel('Seed').fill('');
  await run(card);
  expect(await trace()).toBe(usual);
  expect(await outputOf(card).textContent()).toBe(book);
});
