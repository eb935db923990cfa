/** From the zip, in a room without the internet: the room writes a scheduler, and the best one is on the projector. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { CONTEST_CELL } from '../../src/browser/widgets/class/contest.ts';
import { listsNames, readsPrices, scoring } from '../browser/pages/class/plugins.ts';
import { cell, codeOf, rewrite, run, statusOf } from './cell-card.ts';
import { chooseEditor } from './choose-editor.ts';
import { desktop, overflow, phone, expect as quickExpect, test, violations } from './fixtures.ts';
import { ROOM_HOST, Room } from './room.ts';
import { type UnpackedWorkshop, unpackWorkshop } from './unpacked-workshop.ts';
import { openWorkbench } from './workbench.ts';

/** Each page runs three clusters. The test waits for its bills, so that the pages don't compete for the processor. */
const expect = quickExpect.configure({ timeout: 150_000 });

let room: Room;
let workshop: UnpackedWorkshop;
test.beforeEach(async () => {
  room = await Room.open();
  workshop = unpackWorkshop();
});
test.afterEach(async () => {
  await room.close();
  workshop.remove();
});

const cardOf = (page: Page) => cell(page, CONTEST_CELL);
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();
const billsOf = (page: Page) =>
  page.getByRole('region', { name: 'Your bills', includeHidden: true }).locator('b');

async function submit(page: Page, text: string): Promise<void> {
  await rewrite(cardOf(page), () => text);
  await press(page, 'Show the instructor');
  await expect(cardOf(page)).toContainText('Your instructor has this version');
}

test('a starter goes out, three plugins come back, and they’re ranked and projected', async () => {
  test.setTimeout(600_000);
  const serve = async (port: string): Promise<URL> => {
    const words = [process.execPath, 'serve.mjs', '--port', port, '--class'];
    const said = await room.start(words, /#key=[\w-]+\n/, { cwd: workshop.folder });
    return new URL(/http\S+#key=[\w-]+/.exec(said)?.[0] ?? '');
  };
  const address = await serve('0');
  const browser = await room.browser();
  const laptop = await browser.newContext({
    baseURL: address.origin,
    viewport: { width: 1280, height: 720 },
    reducedMotion: 'reduce',
  });
  await chooseEditor(laptop, 'codemirror');
  const view = await laptop.newPage();
  await view.goto(address.href);
  await expect(view.getByText('No one has joined yet')).toBeVisible();

  const sentCode: string[] = [];
  const join = async (name: string, viewport = desktop): Promise<Page> => {
    const page = await browser.newPage({
      baseURL: `http://${ROOM_HOST}:${address.port}/`,
      viewport,
      reducedMotion: 'reduce',
    });
    await chooseEditor(page, 'codemirror');
    page.on(
      'request',
      (request) => request.postData()?.includes('export const plugin') && sentCode.push(name),
    );
    await openWorkbench(page, 'score');
    await page.getByRole('form', { name: 'Join the class' }).getByLabel('Name').fill(name);
    await press(page, 'Join');
    await expect(billsOf(page).first()).toHaveText('$124.80');
    return page;
  };
  const [ada, kim, sam] = [await join('<b>Ada</b>'), await join('Kim', phone), await join('Sam')];
  await rewrite(cardOf(ada), () => listsNames);
  const adasOwn = await codeOf(cardOf(ada));

  const step = await laptop.newPage();
  const { closeUp } = await openWorkbench(step, 'score');
  await expect(billsOf(step)).toHaveText(['$124.80', '$42.40', '$41.40', '$41.00']);
  await expect(closeUp.locator('.close-up-goal')).toBeHidden();
  await closeUp.getByRole('button', { name: 'Pack tightly' }).click();
  const startersBills = ['$77.25', '$23.58', '$26.03', '$27.63'];
  await expect(billsOf(step)).toHaveText(startersBills);
  await step.getByRole('button', { name: 'One cheap zone' }).click();
  await expect(closeUp.locator('.yours [data-column]')).toHaveCount(8);
  await expect(billsOf(step)).toHaveText(startersBills);
  await step.getByRole('button', { name: 'First cluster' }).click();
  await expect(closeUp.locator('.yours [data-column]')).toHaveCount(6);
  expect(await violations(step, { part: '#picture' })).toEqual([]);
  const starter = await codeOf(cardOf(step));
  await press(step, 'Hand to the room');
  await expect(view.getByText('you handed out')).toBeVisible();
  await step.close();

  await expect(ada.getByRole('region', { name: 'Handout' })).toBeVisible();
  expect(await codeOf(cardOf(ada))).toBe(adasOwn);
  await kim.goto('mysteries/');
  const handouts = kim.getByRole('list', { name: 'Handouts', includeHidden: true });
  await expect(handouts).toHaveText('Step 14: Write a Score plugin');
  await press(sam, 'Not now');
  for (const [page, button] of [
    [ada, 'Open'],
    [kim, 'Open'],
    [sam, 'Open the handout'],
  ] as const) {
    await press(page, button);
    await expect(cardOf(page)).toContainText('These are your instructor’s files');
    expect(await codeOf(cardOf(page))).toBe(starter);
    await run(cardOf(page));
    await expect(billsOf(page)).toHaveText(startersBills);
  }
  await press(ada, 'Show my own program');
  await expect.poll(() => codeOf(cardOf(ada))).toBe(adasOwn);
  await run(cardOf(ada));
  await expect(billsOf(ada).first()).toHaveText(/^\$83\.5\d$/);
  await expect(view.locator('one-pod-class [data-part="status"]')).toHaveText(
    /^3 participants, nothing solved yet/,
  );

  expect(sentCode).toEqual([]);
  await submit(sam, scoring('while (true) {}'));
  await submit(kim, starter);
  await submit(ada, listsNames);
  expect(sentCode).toHaveLength(3);

  const rows = view.getByRole('table', { name: 'Ranking' }).locator('tbody tr');
  await expect(rows).toHaveText(Array(4).fill(/Not run yet/));
  expect(view.frames()).toHaveLength(1);
  await expect(view.locator('.verdict', { hasText: 'Sam' })).toContainText('1 participant: Error:');
  await press(view, 'Read: Kim');
  await expect(view.getByRole('dialog', { name: 'Kim' })).toContainText('const share = used');
  await view.keyboard.press('Escape');

  const opening = laptop.waitForEvent('page');
  await view.getByRole('link', { name: 'Project the ranking' }).click();
  const projector = await opening;
  await press(view, 'Run');
  await expect(view.getByText('Ran 3 of 3 in practice')).toBeVisible();
  await expect(rows).toHaveText([/^1Kim\$77\.25/, /^2<b>Ada<\/b>\$83/, /default/, /^SamIt took too long/]);
  await expect(projector.getByRole('main')).toContainText('Kim');
  await expect(projector.getByRole('main')).not.toContainText('Sam');
  await submit(sam, readsPrices);
  await expect(view.getByText('Ran 2 of 3')).toBeVisible();
  await press(view, 'Run the finale');
  await expect(view.getByText('Ran 3 of 3 in the finale')).toBeVisible();
  // Ada's plugin only lists the nodes' names, so it now pays what the default scheduler pays.
  const ranked = [/^1Sam.*the book’s solution/, /^2Kim/, /^The default scheduler/, /^3<b>Ada<\/b>/];
  await expect(rows).toHaveText(ranked);
  await expect(projector.locator('tbody tr')).toHaveText(ranked);
  await expect(projector.getByRole('row', { name: 'Kim' })).toContainText('$22.65$27.07$24.32$74.03');
  const results = view.locator('[data-part="results"] tbody tr');
  await expect(results).toHaveText([/\$127\.80$/, /\$74\.03$/, /\$43\.98 S$/]);
  expect(await violations(projector)).toEqual([]);
  expect(await violations(view)).toEqual([]);
  await view.setViewportSize(phone);
  expect(await overflow(view)).toBe(0);

  const csv = async (): Promise<string> => {
    const [download] = await Promise.all([view.waitForEvent('download'), press(view, 'Export as CSV')]);
    return readFileSync(await download.path(), 'utf8');
  };
  const finale = await csv();
  expect(finale).toMatch(/,Kim,.*,finale,2,74\.03,/);

  // Code that asks for Node.js stays in the sandbox, which has no storage and no origin.
  await submit(kim, "throw new Error([origin, typeof localStorage].join(' and '));");
  await submit(sam, "import { tmpdir } from 'node:os';\nconsole.log(tmpdir());");
  await expect(view.getByText('The room has sent 2 newer plugins')).toBeVisible();
  await press(view, 'Run');
  await expect(rows).toHaveText([/Ada/, /default/, /null and undefined/, /node:os/]);

  await room.crash();
  await view.goto((await serve(address.port)).href);
  await expect(view.getByText('Ran 3 of 3 in the finale')).toBeVisible();
  await expect(rows).toHaveText(ranked);
  expect(await csv()).toBe(finale);

  await view.getByRole('link', { name: 'Project: <b>Ada' }).click();
  const [bar, projected] = [projector.locator('.projector-bar'), cardOf(projector)];
  await expect(bar).toContainText('Code by <b>Ada</b>');
  await expect(statusOf(projected)).toHaveText('Not run yet');
  await run(projected);
  await expect(projector.locator('#picture [data-days="30"]').first()).toBeAttached();
  for (const hasText of ['score(pod, node', 'return list?.some'])
    await expect(projected.locator('.line', { hasText })).toBeInViewport({ ratio: 0.9 });

  await view.getByLabel('Show practice').check();
  await view.getByRole('link', { name: 'Project unnamed: Sam' }).click();
  await expect(bar).toContainText('Code from the room');
  await run(projected);
  await expect(statusOf(projected)).toHaveText('Stopped with an error');
  await expect(projected.locator('[data-notice="node"]')).toHaveCount(0);

  // An edit on the projector doesn't become the instructor's saved work.
  await rewrite(projected, () => scoring('return 7;'));
  await projector.keyboard.press('Escape');
  await expect.poll(() => codeOf(projected)).toBe(starter);

  await press(view, 'Delete all');
  await view.locator('.confirm button').first().click();
  await expect(rows).toHaveCount(0);
});
