/** From the zip, in a room without the internet: the room writes a scheduler, and the best one is on the projector. */
import type { Page } from '@playwright/test';
import { CONTEST_CELL } from '../../src/browser/widgets/class/contest.ts';
import { namesNodes, scoring } from '../browser/pages/class/plugins.ts';
import { cell, codeOf, pageOf, rewrite, run, statusOf } from './cell-card.ts';
import { desktop, expect, overflow, phone, test, violations } from './fixtures.ts';
import { ROOM_HOST, Room } from './room.ts';
import { type UnpackedWorkshop, unpackWorkshop } from './unpacked-workshop.ts';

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

async function submit(page: Page, text: string): Promise<void> {
  await rewrite(cardOf(page), () => text);
  await press(page, 'Show the instructor');
  await expect(cardOf(page)).toContainText('Your instructor has this version');
}

test('a starter goes out, three plugins come back, and they’re ranked and projected', async () => {
  test.setTimeout(600_000);
  const said = await room.start([process.execPath, 'serve.mjs', '--port', '0', '--class'], /#key=[\w-]+\n/, {
    cwd: workshop.folder,
  });
  const address = new URL(/http\S+#key=[\w-]+/.exec(said)?.[0] ?? '');
  const browser = await room.browser();
  const laptop = await browser.newContext({
    baseURL: address.origin,
    viewport: { width: 1280, height: 720 },
  });
  const view = await laptop.newPage();
  await view.goto(address.href);
  await expect(view.getByText('No one has joined yet')).toBeVisible();

  const sentCode: string[] = [];
  const join = async (name: string, viewport = desktop): Promise<Page> => {
    const page = await browser.newPage({ baseURL: `http://${ROOM_HOST}:${address.port}/`, viewport });
    page.on('request', (request) => request.postData()?.includes('function') && sentCode.push(name));
    await page.goto(pageOf(CONTEST_CELL));
    await page.getByRole('form', { name: 'Join the class' }).getByLabel('Name').fill(name);
    await press(page, 'Join');
    return page;
  };
  const [ada, kim, sam] = [await join('<b>Ada</b>'), await join('Kim', phone), await join('Sam')];
  await rewrite(cardOf(ada), () => namesNodes.replace('await onePod()', 'await busyDay()'));
  const adasOwn = await codeOf(cardOf(ada));

  const step = await laptop.newPage();
  await step.goto(pageOf(CONTEST_CELL));
  await press(step, 'Pack tightly');
  await expect.poll(() => codeOf(cardOf(step))).toContain('await busyDay()');
  const starter = await codeOf(cardOf(step));
  await press(step, 'Hand to the room');
  await expect(view.getByText('you handed out')).toBeVisible();
  await step.close();

  await expect(ada.getByRole('region', { name: 'Handout' })).toBeVisible();
  expect(await codeOf(cardOf(ada))).toBe(adasOwn);
  await kim.goto('mysteries/');
  await press(sam, 'Not now');
  for (const [page, button] of [
    [ada, 'Open'],
    [kim, 'Open'],
    [sam, 'Open the handout'],
  ] as const) {
    await press(page, button);
    await expect(cardOf(page)).toContainText('These are your instructor’s files');
    expect(await codeOf(cardOf(page))).toBe(starter);
  }
  await press(ada, 'Show my own program');
  await expect.poll(() => codeOf(cardOf(ada))).toBe(adasOwn);
  await run(cardOf(ada));
  await expect(cardOf(ada)).toContainText('Your bill is $14.00 a day');
  await expect(view.locator('one-pod-class [data-part="status"]')).toHaveText(
    /^3 participants, \d goals? solved/,
  );

  expect(sentCode).toEqual([]);
  await submit(sam, scoring('while (true) {}'));
  await submit(kim, starter);
  await submit(ada, namesNodes);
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
  await press(view, 'Run the finale');
  await expect(view.getByText('Ran 3 of 3')).toBeVisible({ timeout: 60_000 });
  // Ada's plugin names the book's nodes, so the starter beats it.
  const ranked = [/^1Kim\$77\.25/, /^2<b>Ada<\/b>\$80\.70/, /^The default scheduler\$124\.80/];
  await expect(rows).toHaveText([...ranked, /^SamIt took too long/]);
  await expect(projector.getByRole('row')).toHaveText(ranked);
  await expect(projector.getByRole('main')).not.toContainText('Sam');
  expect(await violations(projector)).toEqual([]);
  expect(await violations(view)).toEqual([]);
  await view.setViewportSize(phone);
  expect(await overflow(view)).toBe(0);

  await view.getByRole('link', { name: 'Project: <b>Ada' }).click();
  const [bar, projected] = [projector.locator('.projector-bar'), cardOf(projector)];
  await expect(bar).toContainText('Code by <b>Ada</b>');
  await expect(statusOf(projected)).toHaveText('Not run yet');
  await run(projected);
  await expect(projector.locator('one-pod-close-up:not([inert]) [data-days="30"]').first()).toBeAttached();
  for (const hasText of ['function score', 'return isKept &&'])
    await expect(projected.locator('.line', { hasText })).toBeInViewport({ ratio: 0.9 });

  // Code that asks for Node.js stays in the sandbox, which has no storage and no origin.
  await submit(kim, "throw new Error([origin, typeof localStorage].join(' and '));");
  await submit(sam, "import { tmpdir } from 'node:os';\nconsole.log(tmpdir());");
  await expect(view.getByText('Ran 1 of 3')).toBeVisible();
  await press(view, 'Run the finale');
  await expect(rows).toHaveText([/Ada/, /default/, /null and undefined/, /node:os/]);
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
