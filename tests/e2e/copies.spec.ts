/** The same reader's journey through each kind of copy of the book. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, type Page, test } from '@playwright/test';
import { NPX } from '../../src/build/book/site.ts';
import { type RunningServer, serve } from '../../src/cli/workshop/site-server.ts';
import { cell, codeOf, pageOf, run, solve, statusOf } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { ROOM_HOST, Room } from './room.ts';
import { type UnpackedWorkshop, unpackWorkshop } from './unpacked-workshop.ts';
import { chooseStarter } from './workbench.ts';

test.describe.configure({ mode: 'default', timeout: 400_000 });

let workshop: UnpackedWorkshop;
let stop: (() => Promise<void>) | undefined;
test.beforeAll(() => {
  workshop = unpackWorkshop();
});
test.afterEach(async () => {
  await stop?.();
  stop = undefined;
});
test.afterAll(() => workshop.remove());

async function serveAtSubpath(folder: string): Promise<RunningServer> {
  const server = await serve({
    folder,
    port: 0,
    host: 'localhost',
    base: '/team/book/',
    isolation: false,
    strictPort: true,
  });
  stop = server.close;
  return server;
}

/** Each stop needs another part of the book that loads on demand. */
async function journey(page: Page, root: string): Promise<void> {
  await chooseEditor(page, 'codemirror');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error)));
  const open = (path: string, hash = '') =>
    page.goto(`${root}${path}${root.startsWith('file:') ? 'index.html' : ''}${hash}`);

  await open('', '#contents');
  await page
    .getByRole('main')
    .getByRole('link', { name: /Why node-1/ })
    .click();
  await solve(cell(page, 'handoff/gather.ts'));

  await open('workbench/score/');
  await chooseStarter(page, 'Pack tightly');
  await expect(page.locator('.finding h2')).toContainText('25 of 30 days');
  await page.reload();
  await expect.poll(() => codeOf(cell(page, 'workbench/score.ts'))).toContain('const share');

  for (const file of ['steps/validating-admission.ts', 'steps/rollout.ts']) {
    await open(pageOf(file));
    await run(cell(page, file));
    await expect(statusOf(cell(page, file))).toHaveText('Ran');
  }

  await open('8-small/your-cluster/');
  await page.getByRole('button', { name: 'Check my cluster' }).click();
  await expect(page.locator('.challenge-sheet header')).toContainText('landed on node-1');

  await open('mysteries/play/', '#forbidden');
  await page.getByRole('button', { name: 'Start', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Start over' })).toBeVisible();

  await open('search/');
  await page.getByRole('searchbox').fill('score');
  await expect(page.locator('.book-search a[href*="3-handoff/score/"]').first()).toBeVisible();

  await open('rehearsal/');
  await expect(page.locator('[data-event="rollout"]')).toContainText('The rollout never finishes.', {
    timeout: 90_000,
  });
  await expect(page.locator('#terminal pre')).toContainText(`${root}one-pod.tgz`);
  expect(errors).toEqual([]);
}

test('the pack, opened from a file', ({ page }) =>
  journey(page, pathToFileURL(join(workshop.folder, 'book/')).href));

test('the pack at a subpath', async ({ page, request }) => {
  const { url } = await serveAtSubpath(join(workshop.folder, 'book'));
  await journey(page, url);
  await expect(await request.get(`${url}one-pod.tgz`)).toBeOK();
});

test('the saved book without its server', async ({ browser }) => {
  const server = await serveAtSubpath('dist');
  const page = await browser.newPage({ serviceWorkers: 'allow' });
  await page.goto(server.url + pageOf('steps/post.ts'));
  await page.mouse.wheel(0, 100);
  await expect(page.locator('[data-offline]')).toHaveText(/^Saved for offline, [\d.]+ MB$/, {
    timeout: 150_000,
  });
  await server.close();
  await journey(page, server.url);
  await page.close();
});

test('the class server over plain HTTP, which also serves the command', async () => {
  const room = await Room.open();
  stop = () => room.close();
  const cwd = workshop.folder;
  const said = await room.start([process.execPath, 'serve.mjs', '--port', '0', '--class'], /#key=/, { cwd });
  const port = /localhost:(\d+)/.exec(said)?.[1];
  const page = await (await room.browser()).newPage();
  await page.goto(`http://${ROOM_HOST}:${port}/mysteries/`);
  await page.getByRole('button', { name: 'Join' }).click();
  await expect(page.getByText('In the class as')).toBeAttached();
  await journey(page, `http://${ROOM_HOST}:${port}/`);
  const env = {
    ...process.env,
    npm_config_local_prefix: undefined,
    npm_config_cache: join(cwd, 'cache'),
    npm_config_offline: 'false',
    npm_config_audit: 'false',
    npm_config_update_notifier: 'false',
    npm_config_noproxy: 'localhost',
  };
  await room.start([...NPX.split(' '), `http://localhost:${port}/one-pod.tgz`, '--help'], /rehearse/, {
    cwd,
    env,
  });
});
