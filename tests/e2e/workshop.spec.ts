/**
 * Tests the workshop zip: unpacked, served with Node.js or Python, and used over plain HTTP on a network
 * without internet (a `Room`).
 */

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.tsx';
import { cell, clickTool, codeOf, pageOf, pasteProgram, run } from './cell-card.ts';
import { holdBackCompiler } from './editors.ts';
import { collectErrors, expect, onePageOfEachKind, stepPages } from './fixtures.ts';
import { type PageOptions, test } from './own-pages.ts';
import { ROOM_HOST, Room } from './room.ts';
import { resultOf } from './run-column.ts';
import { toggleMenu } from './runtime-menu.ts';
import { type UnpackedWorkshop, unpackForServer } from './unpacked-workshop.ts';

// Run all tests in one worker, so that they share the zip, the network and the browser.
test.describe.configure({ mode: 'default', timeout: 300_000 });

/** One step of each phase. */
const firstSteps = new Map(stepPages.toReversed().map((path) => [path.split('/')[0], path]));
const python = ['python3', 'python'].find(
  (name) => spawnSync(name, ['-c', 'import http.server']).status === 0,
);
let workshop: UnpackedWorkshop;
let room: Room;
let errors: string[];

test.beforeAll(async () => {
  workshop = unpackForServer();
  room = await Room.open();
  if (room.address) expect(room.defaultRoutes).toBe('');
});

test.afterAll(async () => {
  await room?.close();
  workshop?.remove();
});

/** Opens a participant's page for the server at `port`, and collects its errors in `errors`. */
async function open(port: string, options?: PageOptions): Promise<Page> {
  const page = await room.page({ baseURL: `http://${ROOM_HOST}:${port}/`, ...options });
  errors = collectErrors(page);
  return page;
}

/** Starts one of the pack's servers, and returns its port. */
async function start(argv: readonly string[]): Promise<string> {
  const said = await room.start(argv, /guest networks|connected to a network/, { cwd: workshop.folder });
  if (room.address) expect(said).toContain(`http://${room.address}:`);
  return /localhost:(\d+)/.exec(said)?.[1] ?? '';
}

const edit =
  "import { Cluster } from '#engine';\nconst cluster = new Cluster();\nawait cluster.kubectl('get nodes');\nconsole.log('edited here');\n";

const servers = Object.entries({
  Node: [process.execPath, 'serve.mjs'],
  Python: python === undefined ? undefined : [python, '-B', 'serve.py'],
});

for (const [name, argv] of servers) {
  test(`served with ${name}, each kind of page opens, and a program of each phase can be run, edited and saved`, {
    tag: '@soak',
  }, async () => {
    test.skip(!argv, `${name} is not installed here`);
    const port = await start([...(argv ?? []), '--port', '0']);
    const page = await open(port);
    for (const path of onePageOfEachKind) {
      expect((await page.goto(path))?.status(), path).toBe(200);
      await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
      expect(await page.evaluate(() => isSecureContext)).toBe(false);
    }
    expect(firstSteps.size).toBe(6);
    for (const path of firstSteps.values()) {
      await page.goto(path);
      const file = await page.locator('one-pod-cell:not([data-check])').first().getAttribute('data-file');
      const card = cell(page, file ?? '');
      await run(card);
      await expect(resultOf(page)).toBeVisible();
      await card.evaluate((element, text) => (element as CellElement).cell.write(text), edit);
      await run(card);
      await expect(resultOf(page)).toContainText('edited here');
      await page.reload();
      await expect.poll(() => codeOf(card), path).toBe(edit);
    }
    expect(errors).toEqual([]);
    await page.context().close();
  });
}

test('over plain HTTP, WebContainers are disabled, but editing, links and saving a file work', async () => {
  const port = await start([process.execPath, 'serve.mjs', '--port', '0']);
  const page = await open(port, { editor: 'device' });
  await holdBackCompiler(page);
  await page.goto(pageOf('steps/score.ts'));
  expect(await page.evaluate(() => isSecureContext)).toBe(false);
  const card = cell(page, 'steps/score.ts');
  await toggleMenu(card);
  await expect(card.getByText('only allows this on HTTPS and on localhost')).toBeVisible();
  await expect(card.getByRole('button', { name: /^WebContainer/ })).toBeDisabled();
  await pasteProgram(card, edit);
  await run(card);
  await expect(resultOf(page)).toContainText('edited here');
  await clickTool(card, 'Find');
  await expect(card.locator('.find-widget.visible, .cm-search')).toBeVisible();
  await page.keyboard.press('Escape');
  await clickTool(card, 'Copy link');
  await expect(card.getByText(/Copy the selected link/)).toBeVisible();
  const link = await card.getByLabel('Link to this program as it is now').inputValue();
  const other = await room.page();
  await other.goto(link);
  await expect.poll(() => codeOf(cell(other, 'steps/score.ts'))).toBe(await codeOf(card));
  await other.context().close();
  await page.goto('your-work/');
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  expect(readFileSync(await (await download).path(), 'utf8')).toContain('edited here');
  await page.goto('lab/');
  await expect(page.getByText(/only allows this on HTTPS and on localhost/)).toBeVisible();

  await test.step('the pack has the version of each page that its offline copy expects', () => {
    const read = (file: string): string => readFileSync(join(workshop.folder, 'book', file), 'utf8');
    const hashes: Record<string, string> = JSON.parse(
      /^const files = (.+);$/m.exec(read('service-worker.js'))?.[1] ?? '',
    );
    const pages = Object.entries(hashes).filter(([file]) => file.endsWith('.html'));
    expect(pages.filter(([file, hash]) => !read(file).includes(hash))).toEqual([]);
  });

  await test.step('a link to a line of the engine’s source highlights that line', async () => {
    await page.goto('source/trace/#steps.ts:L1');
    await expect(page.locator('.line.named')).toHaveText(
      readFileSync('packages/simulator/src/trace/steps.ts', 'utf8').split('\n')[0] ?? '',
    );
    await expect(page.locator('.line.named')).toBeInViewport();
  });
  expect(errors).toEqual([]);
  await page.context().close();
});
