/**
 * Tests the class contest, served offline from the workshop zip. Participants write Score plugins, which the
 * projector ranks by their "bills": the cost of the nodes in use on each of three clusters.
 */

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { CONTEST_CELL } from '../../src/workshop/participant/contest.ts';
import { selectFilesToSend } from '../../src/workshop/participant/sent-files.ts';
import { readsPrices, withScoreBody } from '../workshop/instructor/plugins.ts';
import { cell, codeOf, rewrite, run, statusOf } from './cell-card.ts';
import { openResults } from './class-view.ts';
import {
  desktop,
  findAxeViolations,
  overflow,
  phone,
  expect as quickExpect,
  setRunLimit,
} from './fixtures.ts';
import { test } from './own-pages.ts';
import { ROOM_HOST, Room } from './room.ts';
import { shrinkContestClusters, type UnpackedWorkshop, unpackForServer } from './unpacked-workshop.ts';
import { openWorkbench } from './workbench.ts';

/**
 * Each page simulates three clusters, which is slow. The tests wait for one page's bills at a time, so that
 * pages don't compete for the CPU.
 */
const expect = quickExpect.configure({ timeout: 150_000 });

// Each test continues where the previous one ended.
test.describe.configure({ mode: 'serial' });

const startersBills = ['$26.63', '$9.00', '$8.63', '$9.00'];
const endlessLoop = withScoreBody('while (true) {}');
const needsNode = "import { tmpdir } from 'node:os';\nconsole.log(tmpdir());";
const ranked = [/^1<b>Ada<\/b>/, /^The default scheduler/, /^Sam.*the book’s solution/];

let room: Room;
let workshop: UnpackedWorkshop;
let address: URL;
let view: Page;
let projector: Page;
let ada: Page;
let sam: Page;
let starter: string;
/** The sender's name for each request that contained a plugin's code. */
const codeSenders: string[] = [];

test.beforeAll(async () => {
  room = await Room.open();
  workshop = unpackForServer();
  shrinkContestClusters(workshop);
  address = await room.startClass(workshop.folder);
  view = await room.page({ baseURL: address.origin, viewport: { width: 1280, height: 720 } });
  await openResults(view, address.href);
});
test.afterAll(async () => {
  await room.close();
  workshop.remove();
});

const rows = () => view.getByRole('table', { name: 'Ranking' }).locator('tbody tr');
const cardOf = (page: Page) => cell(page, CONTEST_CELL);
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first().click();
const billsOf = (page: Page) =>
  page.getByRole('region', { name: 'Your bills', includeHidden: true }).locator('b');

async function join(name: string, path: string, viewport = desktop): Promise<Page> {
  const page = await room.page({ baseURL: `http://${ROOM_HOST}:${address.port}/`, viewport });
  page.on(
    'request',
    (request) => request.postData()?.includes('export const plugin') && codeSenders.push(name),
  );
  await page.goto(path);
  const invitation = page.getByRole('form', { name: 'Join the class' });
  await invitation.getByLabel('Name').fill(name);
  await press(page, 'Join');
  await expect(invitation).toBeHidden();
  return page;
}

/** Enters a plugin without the page's practice runs, as a participant can by calling the server directly. */
async function submitUnchecked(page: Page, text: string): Promise<void> {
  const status = await page.evaluate(
    async (body) => {
      const { token } = JSON.parse(localStorage['one-pod.class']);
      const headers = { 'content-type': 'application/json', authorization: `Bearer ${token}` };
      return (await fetch('/class/api/submissions', { method: 'POST', headers, body })).status;
    },
    JSON.stringify({
      cell: CONTEST_CELL,
      text: selectFilesToSend(CONTEST_CELL, text).text,
      purpose: 'answer',
    }),
  );
  expect(status).toBe(204);
}

async function exportCsv(): Promise<string> {
  const [download] = await Promise.all([view.waitForEvent('download'), press(view, 'Export as CSV')]);
  return readFileSync(await download.path(), 'utf8');
}

test('a participant’s workbench starts by showing the default scheduler’s node costs', async () => {
  await expect(view.getByText('No one has joined yet')).toBeVisible();
  ada = await join('<b>Ada</b>', 'mysteries/', phone);
  sam = await join('Sam', 'workbench/score/');
  await expect(billsOf(sam)).toHaveText(['$55.30', '$12.47', '$18.53', '$24.30']);
  await expect(sam.getByRole('region', { name: 'Your bills' })).toContainText('solution, which pays $45.08');
});

test('the instructor can run an example plugin on the contest clusters, and hand it out', async () => {
  await setRunLimit(sam, 1_000);
  await rewrite(cardOf(sam), () => endlessLoop);
  const page = await view.context().newPage();
  const { closeUp } = await openWorkbench(page, 'score');
  await expect(closeUp.locator('.close-up-goal')).toBeHidden();
  await closeUp.getByRole('button', { name: 'Pack tightly' }).click();
  await expect(billsOf(page)).toHaveText(startersBills);
  await expect(closeUp.locator('.yours [data-column]')).toHaveCount(6);
  expect(await findAxeViolations(page, { part: '#picture' })).toEqual([]);
  await page.getByRole('button', { name: 'One cheap zone' }).click();
  await expect(closeUp.locator('.yours [data-column]')).toHaveCount(8);
  await expect(billsOf(page)).toHaveText(startersBills);
  await page.getByRole('button', { name: 'First cluster' }).click();
  await expect(closeUp.locator('.yours [data-column]')).toHaveCount(6);
  starter = await codeOf(cardOf(page));
  await press(page, 'Hand to the room');
  await expect(view.getByText('you handed out')).toBeVisible();
  await page.close();
});

test('a handout only opens when a participant asks, and doesn’t overwrite their own program', async () => {
  await expect(sam.getByRole('region', { name: 'Handout' })).toBeVisible();
  expect(await codeOf(cardOf(sam))).toBe(endlessLoop);
  await press(sam, 'Not now');
  const handouts = ada.getByRole('list', { name: 'Handouts', includeHidden: true });
  await expect(handouts).toHaveText('Step 14: Write a Score plugin');
  for (const [page, button] of [
    [sam, 'Open the handout'],
    [ada, 'Open'],
  ] as const) {
    await press(page, button);
    await expect(cardOf(page)).toContainText('These are your instructor’s files');
    expect(await codeOf(cardOf(page))).toBe(starter);
  }
  await rewrite(cardOf(ada), () => starter.replace('The fuller', 'Ada: the fuller'));
  await run(cardOf(ada));
  await expect(billsOf(ada)).toHaveText(startersBills);
  await press(sam, 'Undo handout');
  await expect.poll(() => codeOf(cardOf(sam))).toBe(endlessLoop);
  await expect(view.locator('one-pod-class [data-part="status"]')).toHaveText(
    /^2 participants, nothing solved yet/,
  );
});

test('a participant’s code is only uploaded when they enter a plugin that runs, and isn’t run automatically', async () => {
  await run(cardOf(sam));
  await press(sam, 'Enter the contest');
  await expect(cardOf(sam)).toContainText('Not entered.');
  expect(codeSenders).toEqual([]);
  await press(ada, 'Enter the contest');
  await expect(cardOf(ada)).toContainText('Entered.');
  expect(codeSenders).toHaveLength(1);

  await expect(rows()).toHaveText(Array(2).fill(/Not run yet/));
  expect(view.frames()).toHaveLength(1);
  await expect(view.locator('.verdict', { hasText: 'Ada' })).toContainText(/1 participant: It/);
  await press(view, 'Read: <b>Ada</b>');
  await expect(view.getByRole('dialog', { name: 'Ada' })).toContainText('const share = used');
  await view.keyboard.press('Escape');
});

test('the practice round ranks the plugins, and the projector doesn’t name the author of an endless loop', async () => {
  const opening = view.context().waitForEvent('page');
  await view.getByRole('link', { name: 'Project the ranking' }).click();
  projector = await opening;
  await press(view, 'Run');
  await expect(view.getByText('Ran 1 of 1 in practice')).toBeVisible();

  // Only the endless loop gets the low limit. On a busy machine, a correct plugin could exceed it, too.
  await submitUnchecked(sam, endlessLoop);
  await expect(view.getByText('Ran 1 of 2')).toBeVisible();
  await setRunLimit(view, 1_000);
  await press(view, 'Run');
  await expect(view.getByText('Ran 2 of 2 in practice')).toBeVisible();
  await setRunLimit(view);
  await expect(rows()).toHaveText([/^1<b>Ada<\/b>\$26\.63/, /default/, /^SamIt took too long/]);
  await expect(projector.getByRole('main')).toContainText('Ada');
  await expect(projector.getByRole('main')).not.toContainText('Sam');
});

test('participants’ code runs in the sandbox, which has no origin, no storage and no Node.js', async () => {
  for (const [text, error] of [
    ["throw new Error([origin, typeof localStorage].join(' and '));", /null and undefined/],
    [needsNode, /node:os/],
  ] as const) {
    await submitUnchecked(sam, text);
    await expect(view.getByText('Ran 1 of 2')).toBeVisible();
    await press(view, 'Run');
    await expect(rows()).toHaveText([/Ada/, /default/, error]);
  }
});

test('the final round ranks the plugins on different workloads than practice, and shows on the projector', async () => {
  await submitUnchecked(sam, readsPrices);
  await expect(view.getByText('Ran 1 of 2')).toBeVisible();
  await press(view, 'Run the finale');
  await expect(view.getByText('Ran 2 of 2 in the finale')).toBeVisible();
  await expect(rows()).toHaveText(ranked);
  await expect(projector.locator('tbody tr')).toHaveText(ranked);
  await expect(projector.locator('thead')).toContainText('To beat: $43.98');
  await expect(projector.getByRole('row', { name: 'Ada' })).toContainText('$9.00$8.07$9.00$26.07');
  await expect(view.locator('[data-part="results"] tbody tr')).toHaveText([/\$26\.07$/, /\$16\.00 S$/]);
});

test('the rankings have no axe violations, and the instructor’s page fits a phone', async () => {
  expect(await findAxeViolations(projector)).toEqual([]);
  expect(await findAxeViolations(view)).toEqual([]);
  await view.setViewportSize(phone);
  await expect.poll(() => overflow(view)).toBe(0);
});

test('the finale’s ranking survives a newer submission and a server crash', async () => {
  const finale = await exportCsv();
  expect(finale).toMatch(/,<b>Ada<\/b>,.*,finale,1,26\.07,/);
  await submitUnchecked(sam, needsNode);
  await expect(view.getByText('The room has sent 1 newer plugin')).toBeVisible();
  await room.crash();
  await view.goto((await room.startClass(workshop.folder, address.port)).href);
  await expect(view.getByText('Ran 2 of 2 in the finale')).toBeVisible();
  await expect(rows()).toHaveText(ranked);
  expect(await exportCsv()).toBe(finale);
});

test('the projector runs a participant’s code in the sandbox, and doesn’t save it', async () => {
  await view.getByRole('link', { name: 'Project: <b>Ada' }).click();
  const [bar, projected] = [projector.locator('.projector-bar'), cardOf(projector)];
  await expect(bar).toContainText('Code by <b>Ada</b>');
  await expect(statusOf(projected)).toHaveText('Not run yet');
  await run(projected);
  await expect(projector.locator('#picture [data-days="30"]').first()).toBeAttached();
  for (const hasText of ['score(pod, node', 'return Math.min'])
    await expect(projected.locator('.line', { hasText })).toBeInViewport({ ratio: 0.9 });

  await view.getByLabel('Show practice').check();
  await view.getByRole('link', { name: 'Project unnamed: Sam' }).click();
  await expect(bar).toContainText('Code from the room');
  await run(projected);
  await expect(statusOf(projected)).toHaveText('Stopped with an error');
  await expect(projected.locator('[data-notice="node"]')).toHaveCount(0);

  // An edit on the projector doesn't become the instructor's saved work.
  await rewrite(projected, () => withScoreBody('return 7;'));
  await projector.keyboard.press('Escape');
  await expect.poll(() => codeOf(projected)).toBe(starter);
});

test('“Delete all” empties the ranking', async () => {
  await press(view, 'Delete all');
  await view.locator('.confirm button').first().click();
  await expect(rows()).toHaveCount(0);
});
