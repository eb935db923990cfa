/** The small control plane's chapter: its cards in both runtimes, its picture, and its download. */
import { readFileSync } from 'node:fs';
import { strFromU8, unzipSync } from 'fflate';
import { smallFiles } from '../../src/build/book/small.ts';
import { serveStandIn } from '../runtime/webcontainer/standin/servers.ts';
import { cell, outputOf, rewrite, run, runBy, statusOf } from './cell-card.ts';
import { expect, test } from './fixtures.ts';
import { choose, containersAt, menuOf } from './runtime-menu.ts';

const PAGE = '8-small/';
const writers = ['1. kubectl', '2. scheduler', '3. kubelet node-1'];

test('each experiment works, and the download has the edits', async ({ page }) => {
  await page.goto(PAGE);
  for (const card of await page.locator('one-pod-cell').all()) {
    await runBy(card, () => card.getByRole('button', { name: 'Make this change' }).click());
    await expect(card.locator('.sentence')).toContainText('With your change,');
  }
  await expect(page.locator('.versions b')).toHaveText(writers);

  const downloading = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download control-plane.zip' }).click();
  const zip = unzipSync(readFileSync(await (await downloading).path()));
  const textOf = (name: string): string => strFromU8(zip[`control-plane/${name}`] ?? new Uint8Array());
  const edited = Object.entries(smallFiles()).filter(([name, text]) => textOf(name) !== `${text}\n`);
  expect(edited.map(([name]) => name)).toEqual(['admission.ts', 'registry.ts', 'scheduler.ts', 'store.ts']);
  expect(textOf('scheduler.ts')).toContain('return -room;');
});

test('an exception names its line, and an endless loop is stopped', async ({ page }) => {
  await page.goto(PAGE);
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

test.describe('in a WebContainer', () => {
  test.use({ bypassCSP: true });

  for (const [path, lacks] of [['fast'], ['plain', 'threads']] as const)
    test(`the whole control plane runs on the ${path} path`, async ({ page }) => {
      const standIn = await serveStandIn({ lacks });
      await containersAt(page, standIn.origin);
      await page.goto(PAGE);
      const card = cell(page, 'small/kubelet.ts');
      await runBy(card, () => choose(card, 'WebContainer'));
      await expect(menuOf(card)).toHaveText('Runs in: WebContainer');
      await expect(card.locator('.result .versions b')).toHaveText(writers);
      await standIn.close();
    });
});
