/**
 * Tests permalinks, which hold a cell's code, seed, runtime and "moment" (the position on the run's map).
 * Linked code counts as someone else's, so it isn't run automatically.
 */

import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { decodeLink, encodeLink, type Link } from '../../src/browser/widgets/permalink/link.ts';
import {
  cell,
  clickTool,
  codeOf,
  outputOf,
  pageOf,
  pasteProgram,
  preferNode2,
  rewrite,
  run,
  statusOf,
} from './cell-card.ts';
import { expect, firstVisit, holdBack, test } from './fixtures.ts';
import { openPage } from './own-pages.ts';
import { goToEvent, mapCaptionOf, openMap, quietNodes, scrubberOf } from './run-column.ts';

test.use(firstVisit);

const file = quietNodes;
const stepPath = pageOf(file);
const theirs = "console.log('theirs');\n";

/** Opens a permalink. If the page is already open, only its hash changes. */
async function openLink(page: Page, link: Link): Promise<void> {
  await page.goto(stepPath + (await encodeLink(link)));
}

/** Presses the card's “Copy link”, and returns the link. */
async function linkOf(page: Page): Promise<string> {
  const card = cell(page, file);
  await clickTool(card, 'Copy link');
  return card.getByRole('textbox', { name: 'Link to this program as it is now' }).inputValue();
}

test('a permalink restores the code, seed and map position in another browser', async ({ page, browser }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'clipboard', { value: undefined }));
  await page.goto(stepPath);
  const card = cell(page, file);
  await rewrite(
    card,
    () =>
      "import { Cluster } from '#engine';\nawait new Cluster().kubectl('run redis --image redis');\nconsole.log('from a link');\n",
  );
  await run(card);

  await test.step('without a clipboard, “Copy link” selects the link, which has no map position yet', async () => {
    const link = await linkOf(page);
    await expect(card.locator('.panel')).toContainText(
      'Copy the selected link. It holds everything that you added',
    );
    await expect.poll(() => page.evaluate(() => String(getSelection()))).toBe(link);
    expect((await decodeLink(new URL(link).hash)).place).toBeUndefined();
  });

  const trace = (): Promise<string> =>
    card.evaluate(({ cell }: CellElement) => JSON.stringify(cell.store.run.value?.events));
  const usual = await trace();

  await test.step('a different seed gives a different trace', async () => {
    await card.getByLabel('Seed').fill('7');
    await card.getByLabel('Seed').blur();
    await run(card);
    expect(await trace()).not.toBe(usual);
  });

  await test.step('the other browser runs nothing until Run is pressed, and then shows the same map position', async () => {
    await openMap(page);
    await goToEvent(page, 'request.authorized');
    const moment = await mapCaptionOf(page).textContent();
    const text = await codeOf(card);
    const link = await linkOf(page);
    expect(link).toContain('#v1.d.');

    const otherPage = await openPage(browser);
    await otherPage.goto(link);
    const shown = cell(otherPage, file);
    await expect(shown.locator('.notice')).toContainText('someone else wrote, the seed 7 and a moment');
    await expect.poll(() => codeOf(shown)).toBe(text);
    await expect(shown).toBeInViewport();
    await expect(outputOf(shown)).not.toContainText('from a link');
    expect(await shown.evaluate(({ cell }: CellElement) => cell.store.latest.value)).toBeUndefined();
    await expect(outputOf(shown)).toBeHidden();
    await run(shown);
    await expect(outputOf(shown)).toContainText('from a link');
    await expect(mapCaptionOf(otherPage)).toHaveText(moment ?? '');
    // This notice would appear if the run differed from the sender's, for example in its seed.
    await expect(otherPage.locator('[data-notice="place"]')).toHaveCount(0);
    await shown.getByRole('button', { name: 'Tools', exact: true }).click();
    await expect(shown.getByLabel('Seed')).toHaveValue('7');
    await otherPage.context().close();
  });

  await test.step('an empty seed field means the default seed', async () => {
    await card.getByLabel('Seed').fill('');
    await run(card);
    expect(await trace()).toBe(usual);
  });
});

test('a permalink still opens if its run has changed, or if it was made in another runtime', async ({
  page,
}) => {
  const binding = { step: 15, kind: 'pod.bound', object: 'default/nginx', ordinal: 1 };
  const anotherRun = { digest: '00000000', engine: '0.0.9' };

  await test.step('the card says that the run differs, and a map that loads late still opens at the linked event', async () => {
    const release = await holdBack(page, /_astro\/show-player\./);
    await openLink(page, { cell: file, place: { ...binding, ...anotherRun } });
    await run(cell(page, file));
    release();
    await expect(mapCaptionOf(page)).toHaveText('nginx is bound to node-1');
    const notice = page.locator('[data-notice="place"]');
    await expect(notice).toContainText('engine 0.0.9');
    await expect(notice).toContainText('its moment still exists');
  });

  await test.step('if the linked event is gone, the map stays at the nearest one after the run is compared with the original', async () => {
    const card = cell(page, quietNodes);
    const code = preferNode2(await codeOf(card));
    // The run has no `pod.bound` event in step 23, so the nearest moment is the run's end.
    await openLink(page, { cell: quietNodes, code, place: { ...binding, ...anotherRun, step: 23 } });
    await expect(card.locator('.foreign')).toBeVisible();
    await run(card);
    await expect(card.locator('.result .sentence')).toContainText('instead of node-1');
    await expect(scrubberOf(page)).toHaveAttribute('aria-valuetext', 'Ready');
    await expect(card.locator('[data-notice="place"]')).toContainText('at the nearest one');
  });

  await test.step('a link that asks for a WebContainer offers one, but doesn’t start it', async () => {
    await openLink(page, { cell: 'handoff/tie.ts', runtime: 'webcontainer' });
    const card = cell(page, 'handoff/tie.ts');
    await expect(card.locator('.notice').getByRole('button', { name: 'Use a WebContainer' })).toBeVisible();
    await run(card);
    await expect(statusOf(card)).toHaveText('Ran');
    await expect(page.locator('iframe')).toHaveCount(1);
    await expect(page.locator('iframe[title="Where programs run"]')).toBeAttached();
  });
});

test('code from a link is kept apart from the reader’s own', async ({ page }) => {
  await page.goto(stepPath);
  const card = cell(page, file);
  await rewrite(card, () => "console.log('mine');\n");

  await test.step('“Show my own program” restores the reader’s code', async () => {
    await page.goto('about:blank');
    await openLink(page, { cell: file, code: theirs });
    await expect(card.locator('.foreign')).toBeVisible();
    await expect(card.locator('[data-part="code"]')).toContainText('theirs');
    await card.locator('.notice').getByRole('button', { name: 'Show my own program' }).click();
    await expect(card.locator('[data-part="code"]')).toContainText('mine');
    await expect(card.locator('.foreign')).toHaveCount(0);
    await expect(page).not.toHaveURL(/#v1/);
    await expect(outputOf(card)).toContainText('mine');
  });

  await test.step('editing linked code saves it next to the reader’s version, but doesn’t run it', async () => {
    await openLink(page, { cell: file, code: theirs });
    await expect(card.locator('.notice')).toContainText('someone else wrote');
    await pasteProgram(card, `${theirs}// and me\n`);
    await expect(card.locator('.foreign')).toHaveCount(0);
    await expect(page).not.toHaveURL(/#v1/);
    await card.evaluate(({ cell }: CellElement) => cell.runs.settled());
    await expect(outputOf(card)).toHaveText('mine');
    await clickTool(card, 'History');
    await expect(card.locator('.history li')).toHaveCount(3);
    await expect(card.locator('.history li').nth(1)).toContainText('after the link');
    await card.getByRole('button', { name: 'Undo link' }).click();
    await expect.poll(() => codeOf(card)).toBe("console.log('mine');\n");
    await expect(outputOf(card)).toContainText('mine');
  });

  await test.step('a solution from a link doesn’t mark the exercise as solved', async () => {
    const exercise = cell(page, 'handoff/gather.ts');
    const code = await exercise.evaluate((element) => (element as CellElement).cell.source.solution ?? '');
    await openLink(page, { cell: 'handoff/gather.ts', code });
    await expect(exercise.locator('.foreign')).toBeVisible();
    await run(exercise);
    await expect(statusOf(exercise)).toHaveText('Solved');
    await expect(exercise.getByText('✓ solved')).toBeHidden();
  });
});

test('links without code open their program, or explain what’s wrong', async ({ page }) => {
  await test.step('a program’s name in the hash opens the section that it’s in', async () => {
    await page.goto(`${stepPath}#handoff/tie.ts`);
    await expect(cell(page, 'handoff/tie.ts')).toBeInViewport();
    await expect(cell(page, 'handoff/own-unit.ts')).toBeHidden();
    await page.evaluate(() => {
      location.hash = '#handoff/own-unit.ts';
    });
    await expect(cell(page, 'handoff/own-unit.ts')).toBeInViewport();
  });

  for (const [what, hash, message] of [
    ['is cut off', '#v1.d.eNqr', 'is missing or has changed'],
    [
      'is about a cell that is not here',
      '#v1.p.eyJjZWxsIjoiYS50cyJ9',
      'a.ts, which is no longer in the book',
    ],
  ] as const)
    await test.step(`the page says if a link ${what}`, async () => {
      await page.goto(stepPath + hash);
      await expect(page.locator('main .link-error[role="alert"]')).toContainText(message);
    });
});
