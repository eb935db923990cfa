/**
 * Runs the checks of copy-journey.ts on the workshop pack, opened in three ways. saved-book.spec.ts runs them
 * on the browser's offline copy.
 */
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type RunningServer, serve } from '../../src/cli/site/site-server.ts';
import { NIGHT } from '../../src/explain/night.ts';
import { cell } from './cell-card.ts';
import { type BookCopy, createCopyTests } from './copy-journey.ts';
import { expect } from './fixtures.ts';
import { openPage, test } from './own-pages.ts';
import { ROOM_HOST, Room } from './room.ts';
import { type UnpackedWorkshop, unpackWorkshop } from './unpacked-workshop.ts';

test.describe.configure({ mode: 'default' });

let workshop: UnpackedWorkshop;
let copy: BookCopy;
test.beforeAll(() => {
  workshop = unpackWorkshop();
});
test.afterAll(() => workshop.remove());

async function expectCliDownload(): Promise<void> {
  await copy.page.goto(`${copy.root}about/`);
  const bytes = await copy.page.evaluate(async () => (await (await fetch('../one-pod.tgz')).blob()).size);
  expect(bytes).toBe(statSync('dist/one-pod.tgz').size);
}

test.describe('opened from a file', () => {
  test.beforeAll(async ({ browser }) => {
    copy = { page: await openPage(browser), root: pathToFileURL(join(workshop.folder, 'book/')).href };
  });
  test.afterAll(() => copy.page.context().close());

  // from-file.spec.ts runs a step's cards from a file, and small.spec.ts the course.
  const checks = createCopyTests(
    () => copy,
    [
      'a workbench',
      'a policy',
      'a chapter’s cell',
      'a mystery',
      'the night',
      'the rehearsal',
      'the projector alone',
      'the search',
    ],
  );
  for (const check of checks) test(...check);
});

test.describe('at a subpath', () => {
  let server: RunningServer;
  test.beforeAll(async ({ browser }) => {
    const address = { port: 0, host: 'localhost', base: '/team/book/', strictPort: true };
    server = await serve({ ...address, folder: join(workshop.folder, 'book'), isolation: false });
    copy = { page: await openPage(browser), root: server.url };
  });
  test.afterAll(async () => {
    await copy.page.context().close();
    await server.close();
  });

  // saved-book.spec.ts runs more of the checks at a subpath.
  const checks = createCopyTests(() => copy, ['an edited agenda']);
  for (const check of checks) test(...check);
  test('the CLI’s package can be downloaded', expectCliDownload);
});

test.describe('from the class server, over plain HTTP', () => {
  let room: Room;
  test.beforeAll(async () => {
    room = await Room.open();
    const { port } = await room.startClass(workshop.folder);
    copy = { page: await room.page(), root: `http://${ROOM_HOST}:${port}/` };
    await copy.page.goto(`${copy.root}mysteries/`);
    await copy.page.getByRole('button', { name: 'Join' }).click();
    await expect(copy.page.getByText('In the class as')).toBeAttached();
  });
  test.afterAll(() => room.close());

  // Other tests of the class server already cover an exercise, a workbench, the course and a mystery.
  const checks = createCopyTests(() => copy, ['the search']);
  for (const check of checks) test(...check);
  test('the CLI’s package can be downloaded', expectCliDownload);
  test('a participant can ask for help with the night', async () => {
    await copy.page.goto(copy.root + NIGHT.path);
    await cell(copy.page, NIGHT.cell).getByRole('button', { name: 'Ask for help' }).click();
    await expect(cell(copy.page, NIGHT.cell)).toContainText('Sent.');
  });
});
