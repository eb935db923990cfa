/** "Build your own Kubernetes": its cards in both runtimes, its exercises, and its download. */
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { encodeLink } from '../../src/browser/widgets/permalink/link.ts';
import { smallAnswer, smallFiles } from '../../src/build/book/small.ts';
import { coursePages } from '../../src/explain/course.ts';
import { serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { useBrowser } from './browsers/use-browser.ts';
import { cell, outputOf, rewrite, run, runBy, statusOf, use } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { choose, closeAfterPage, containersAt, menuOf } from './runtime-menu.ts';

const [SCHEDULER, MACHINE] = ['8-small/scheduler/', '8-small/your-machine/'];
const answer = (key: string, which = 'other-solution'): string => smallAnswer(`content/cells/${key}`, which);

/** The downloaded files that differ from the book's. */
async function ownFilesIn(page: Page): Promise<Record<string, string>> {
  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download control-plane.zip' }).click();
  const zip = unzipSync(readFileSync(await (await downloading).path()));
  const textOf = (name: string): string =>
    strFromU8(zip[`control-plane/${name}`] ?? new Uint8Array()).trimEnd();
  const own = Object.entries(smallFiles()).filter(([name, text]) => textOf(name) !== text);
  return Object.fromEntries(own.map(([name]) => [name, textOf(name)]));
}

test('the download has the last passing answers, and no experiment', async ({ page }) => {
  await page.goto('8-small/');
  for (const { exercise } of coursePages) {
    if (!exercise) break;
    for (const card of await page.locator('one-pod-cell:not(.exercise *)').all()) {
      await runBy(card, () => card.getByRole('button', { name: 'Make this change' }).click());
      await expect(card.locator('.sentence')).toContainText('With your change,');
    }
    const card = cell(page, exercise);
    await rewrite(card, () => answer(exercise));
    await run(card);
    await expect(card.locator('.sentence')).toContainText('Solved:');
    await expect(page.locator(`nav a[data-to-exercise="${exercise}"]`)).toHaveAttribute('data-solved');
    if (exercise === 'small/reconcile.ts') {
      await rewrite(card, () => answer(exercise, 'near-miss-only-up'));
      await run(card);
      await expect(card.locator('.problem')).toHaveText('web asks for 1 Pod, and has 2.');
    }
    await page.locator('.pager a[rel="next"]').click();
    await page.waitForURL(
      coursePages[coursePages.findIndex((each) => each.exercise === exercise) + 1]?.path ?? '',
    );
  }
  await expect(page.locator('.small-download [data-own]')).toHaveText([
    'Yours',
    'Yours',
    /when it last passed/,
  ]);
  expect(await ownFilesIn(page)).toEqual({
    'update.ts': answer('small/update.ts'),
    'schedule.ts': answer('small/schedule.ts'),
    'reconcile.ts': answer('small/reconcile.ts'),
  });
});

test('a link to the first page finds its card, and its code stays out of the download', async ({ page }) => {
  const key = 'small/schedule.ts';
  await page.goto(`8-small/${await encodeLink({ cell: key, code: answer(key) })}`);
  await expect(cell(page, key).getByText('a program that someone else wrote')).toBeVisible();
  const downloading = page.waitForEvent('download');
  await use(cell(page, 'small/kubelet.ts'), 'Download');
  expect(readFileSync(await (await downloading).path(), 'utf8').trimEnd()).toBe(smallFiles()['kubelet.ts']);
  await page.goto(MACHINE);
  expect(await ownFilesIn(page)).toEqual({});
});

test('an exception names its line, and an endless loop is stopped', async ({ page }) => {
  await page.goto(SCHEDULER);
  const card = cell(page, 'small/kubelet.ts');
  const comment = '// A real kubelet would start the containers here.';
  const line = (smallFiles()['kubelet.ts'] ?? '').split('\n').findIndex((each) => each.includes(comment)) + 1;
  await rewrite(card, (source) => source.replace(comment, 'pod.nothing.start();'));
  await run(card);
  await expect(outputOf(card).getByRole('alert')).toContainText(`Line ${line} TypeError`);
  await rewrite(card, (source) => source.replace(comment, 'while (true) {}'));
  await run(card);
  await expect(statusOf(card)).toHaveText('Took too long');
});

test.describe('in Firefox, from a file', () => {
  const browser = useBrowser('Firefox');

  test('an exercise runs, and the download says that it lacks the reader’s work', async () => {
    const page = await browser().newPage();
    const open = (path: string) => page.goto(pathToFileURL(`dist/${path}index.html`).href);
    const textOf = (selector: string) => () =>
      page.evaluate((selector) => document.querySelector(selector)?.textContent ?? '', selector);
    await open(SCHEDULER);
    await expect.poll(textOf('.exercise .run:enabled')).toContain('Run');
    await page.evaluate((run) => document.querySelector<HTMLElement>(run)?.click(), '.exercise .run');
    await expect.poll(textOf('.exercise .sentence')).toContain("Not solved yet. nginx isn't on node-1");
    await open(MACHINE);
    await expect.poll(textOf('.small-download [role="status"]')).toContain('Opened from a file, Firefox');
  });
});

test.describe('in a WebContainer', () => {
  test.use({ bypassCSP: true });

  for (const [path, lacks] of [['fast'], ['plain', 'threads']] as const)
    test(`the whole control plane runs on the ${path} path`, async ({ page }) => {
      const standIn = await serveStandIn({ lacks });
      await containersAt(page, standIn.origin);
      await page.goto(SCHEDULER);
      const card = cell(page, 'small/kubelet.ts');
      await runBy(card, () => choose(card, 'WebContainer'));
      await expect(menuOf(card)).toHaveText('Runs in: WebContainer');
      await expect(card.locator('.result .tray').first()).toHaveText('node-1nginx Running');
      await closeAfterPage(page, standIn);
    });
});
