/**
 * An instructor presents the agenda `hands-on` from the workshop pack, with one participant on a phone.
 * copies.spec.ts tests the projector without a class.
 */

import { readFileSync } from 'node:fs';
import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import type { Locator, Page, Request } from '@playwright/test';
import { SHOW_ITEM } from '../../src/browser/state/saved-work/agendas.ts';
import { CONTEST_CELL } from '../../src/workshop/participant/contest.ts';
import type { ShowState } from '../../src/workshop/presenter/show-state.ts';
import { cell, rewrite, run } from './cell-card.ts';
import { jumpToRow } from './class-view.ts';
import { collectErrors, expect, findAxeViolations, phone, whenReady } from './fixtures.ts';
import { test } from './own-pages.ts';
import { ROOM_HOST, Room } from './room.ts';
import { shrinkContestClusters, type UnpackedWorkshop, unpackForServer } from './unpacked-workshop.ts';

const LIMITS = `for (const c of [...(spec.initContainers ?? []), ...spec.containers])
  c.resources = { ...c.resources, limits: { memory: '128Mi', ...c.resources?.limits } };`;

test.describe.configure({ mode: 'serial' });

let room: Room;
let workshop: UnpackedWorkshop;
let address: URL;
let presenter: Page;
let projector: Page;
let ada: Page;
let errors: string[][];
/** For each of the instructor's windows, the `movedAt` of the last move that it has finished sending. */
const sentMoves = new Map<Page, number>();

function noteMove(request: Request): void {
  if (request.url().endsWith('/api/moment'))
    sentMoves.set(request.frame().page(), request.postDataJSON().source.movedAt);
}

test.beforeAll(async () => {
  room = await Room.open();
  workshop = unpackForServer();
  if (!isSoak) shrinkContestClusters(workshop);
  address = await room.startClass(workshop.folder);
  presenter = await room.page({ viewport: { width: 1280, height: 720 } });
  presenter.context().on('response', (response) => noteMove(response.request()));
  presenter.context().on('requestfailed', noteMove);
  ada = await room.page({ viewport: phone });
  errors = [collectErrors(presenter), collectErrors(ada)];
});
test.afterAll(async () => {
  await room.close();
  workshop.remove();
});

const slide = (): Locator => projector.locator('.slide');
const column = (): Locator => presenter.getByRole('region', { name: 'The room' });
const next = (): Locator => presenter.getByRole('button', { name: /^Next/ });
const press = (name: string | RegExp): Promise<void> => ada.getByRole('button', { name }).first().click();

const savedState = (): Promise<ShowState> =>
  presenter.evaluate((key) => JSON.parse(localStorage[key]), SHOW_ITEM);

/**
 * Waits until both windows have sent the last move. If the next move overtook one, the browser would log the
 * server's 409.
 */
async function waitUntilMoveIsSent(): Promise<void> {
  const { movedAt } = await savedState();
  await expect.poll(() => [sentMoves.get(presenter), sentMoves.get(projector)]).toEqual([movedAt, movedAt]);
}

/** Presses Page Down until the Next button shows `label`, and then goes there. Ends tasks early. */
async function pageDownTo(label: string): Promise<void> {
  for (let hasArrived = false; !hasArrived;) {
    hasArrived = (await next().textContent())?.includes(label) ?? false;
    await presenter.keyboard.press('PageDown');
    if ((await savedState()).firstNextAt) await presenter.keyboard.press('PageDown');
    await waitUntilMoveIsSent();
  }
}

/** Jumps to a later row of the agenda. A soak run pages through the slides on the way instead. */
async function skipTo(title: string): Promise<void> {
  if (isSoak) return pageDownTo(title);
  await jumpToRow(presenter, title);
  await waitUntilMoveIsSent();
}

async function openTask(title: string): Promise<void> {
  const bar = ada.getByRole('region', { name: 'Your class' });
  await expect(bar).toContainText(title);
  await bar.getByRole('link', { name: 'Open' }).click();
  await ada.waitForURL(/workbench/);
  await expect(bar).toContainText(title);
  await expect(bar.getByRole('link', { name: 'Open' })).toBeHidden();
}

test('the presenter’s page moves a class through the hands-on agenda', async () => {
  test.slow();
  await presenter.goto(address.href);
  await presenter.goto(new URL('#present/hands-on', address).href);
  const opening = presenter.context().waitForEvent('page');
  await presenter.getByRole('link', { name: 'Open the projector' }).click();
  projector = await opening;
  errors.push(collectErrors(projector));
  await expect(presenter.getByText('Projector is open')).toBeVisible();

  await test.step('the slide counts a participant who joins', async () => {
    await expect(slide()).toContainText('kubectl run nginx');
    await pageDownTo('Join');
    await ada.goto(`http://${ROOM_HOST}:${address.port}/`);
    await ada.getByLabel('Name').fill('Ada');
    await press('Join');
    await expect(slide()).toContainText('1 has joined');
  });

  await test.step('a participant’s vote in a poll appears on the slide', async () => {
    await pageDownTo('What happens next?');
    await press(/^C The scheduler/);
    await expect(ada.getByRole('dialog')).toContainText('Your vote for C has arrived');
    await pageDownTo('Show the votes');
    await expect(slide().locator('.slide-choices li > b:last-child')).toHaveText(['0', '0', '1', '0']);
  });

  await test.step('during a task, the presenter sees errors and requests for help, and can send a hint', async () => {
    await skipTo('Write a webhook');
    await expect(column()).toContainText('1 hasn’t started');
    expect(new URL(ada.url()).pathname).toBe('/');
    await openTask('Write a webhook');
    const card = cell(ada, 'workbench/mutate.ts');
    await rewrite(card, (text) => text.replace(/metadata.labels = .*/, 'spec.nothing.here = 1;'));
    await run(card);
    await expect(column()).toContainText(/1 is stuck\s*Ada\s*has an error, \d+ s/);
    await press('Ask for help');
    await expect(column()).toContainText('1 asked for help');
    expect(await findAxeViolations(presenter)).toEqual([]);
    await expect(slide()).not.toContainText(/Ada|Walk around|initContainers/);
    await rewrite(card, (text) => text.replace(/metadata.labels = .*/, 'metadata.labels = {};'));
    await expect(column()).toContainText('The code has changed since they asked.');
    await column().getByRole('button', { name: 'Mark as handled: Ada' }).click();
    await expect(column()).not.toContainText('asked for help');
    await projector.keyboard.press('h');
    await expect(presenter.locator('.presenter-hints > pre')).toContainText("'128Mi'");
    await projector.keyboard.press('h');
    await press('Hints (2)');
    await press('Copy the code');
    await expect(ada.getByRole('dialog')).toContainText('Copied.');
    await press('Back to my page');
    // Select Ada before she solves the task, to check that she stays selected when her name moves to "done".
    await column().getByRole('button', { name: 'Ada', exact: true }).click();
    await rewrite(card, (text) => text.replace(/metadata.labels = .*/, LIMITS));
    await run(card);
    await expect(slide()).toContainText('1 of 1 is done');
    await expect(column()).toContainText('They solved it after sending this.');
  });

  await test.step('one Next doesn’t end a task that has time left, and Back cancels it', async () => {
    await projector.keyboard.press('PageDown');
    for (const page of [presenter, projector])
      await expect(page.getByRole('alert')).toContainText('press Next again');
    await projector.keyboard.press('PageUp');
    await expect(presenter.getByRole('alert')).toHaveCount(0);
    await expect(slide()).toContainText('minutes left');
  });

  await test.step('a participant can change their vote, and sees the answer', async () => {
    await skipTo('Why does kubectl still say');
    await press(/^A kubectl prints/);
    await press(/^B The Pod is stored/);
    await expect(ada.getByRole('dialog')).toContainText('Your vote for B has arrived');
    await pageDownTo('Show the votes');
    await expect(slide().locator('.slide-choices li > b:last-child')).toHaveText(['0', '1', '0']);
    await pageDownTo('Show the answer');
    await expect(ada.getByRole('dialog')).toContainText('Correct');
  });

  await test.step('a later slide recalls the opening poll’s votes', async () => {
    await skipTo('Back to the poll');
    await expect(slide().getByRole('listitem')).toContainText(['0 votes', '0 votes', '1 vote', '0 votes']);
  });

  await test.step('a participant’s contest entry appears in the practice ranking, and a broken one can’t replace it', async () => {
    await skipTo('Write a Score plugin');
    await openTask('Write a Score plugin');
    await ada.waitForURL(/score/);
    const card = cell(ada, CONTEST_CELL);
    await rewrite(card, (text) =>
      text.replace(/(score\(pod, node.*\{)/, '$1 return node.pods.length > 0 ? 100 : 0;'),
    );
    await run(card);
    await press('Enter the contest');
    await expect(column()).toContainText('1 of 1 has sent a plugin');
    await rewrite(card, (text) => `oops(("\n${text}`);
    await press('Enter the contest');
    await expect(card).toContainText('Not entered.');
    const bills = ada.getByRole('region', { name: 'Your bills' });
    await expect(bills.getByRole('heading')).toHaveText('Your plugin needs all three bills');
    await expect(bills.locator('button b')).toHaveText(['No bill', 'No bill', 'No bill']);
    await pageDownTo('Run a practice ranking');
    await expect(slide().getByRole('row', { name: /Ada/ })).toContainText(isSoak ? '$59.00' : '$26.63');
  });

  await test.step('the finale survives a reload and reveals the winner, and the participant saves their work', async () => {
    // Hold back the plugin's code, so that the reload comes in the middle of the finale.
    await presenter.route('**/api/submissions/*', () => undefined, { times: 1 });
    const fetching = presenter.waitForRequest('**/api/submissions/*');
    await pageDownTo('Run the finale');
    await fetching;
    await presenter.reload();
    await expect(slide().getByRole('rowheader', { name: 'Not revealed yet' })).toBeVisible();
    await expect(next()).toContainText('Reveal 1st place');
    await pageDownTo('Reveal 1st place');
    await expect(slide()).toContainText('1st place: Ada');
    await skipTo('Take it home');
    await expect(slide()).toContainText('Ada wins the contest');
    await expect(ada.getByRole('dialog')).toContainText('You came 1st of 1.');
    const download = ada.waitForEvent('download');
    await ada.getByRole('dialog').getByRole('button', { name: 'Save my work' }).click();
    expect(readFileSync(await (await download).path(), 'utf8')).toContain('128Mi');
  });
  expect(errors.flat()).toEqual([]);
});

test('revisiting the contest’s finale doesn’t run it again, and slides survive a reload and a server crash', async () => {
  const finales: string[] = [];
  presenter
    .context()
    .on('request', (request) => request.url().endsWith('/finale') && finales.push(request.url()));
  await presenter.getByRole('button', { name: /\d The finale$/ }).click();
  await expect(slide()).toContainText('Last call');
  await expect(next()).toContainText('Show the final ranking');
  await projector.keyboard.press('PageDown');
  await expect(next()).toContainText('Reveal 1st place');
  await pageDownTo('Reveal 1st place');
  await expect(slide()).toContainText('1st place: Ada');
  await projector.reload();
  await whenReady(projector);
  await expect(slide()).toContainText('1st place: Ada');

  await test.step('“Start over” asks for confirmation, and a clicker’s keys blank and restore the projector', async () => {
    await presenter.getByRole('button', { name: 'Start over' }).click();
    await presenter.getByRole('button', { name: 'Keep my place' }).click();
    await projector.keyboard.press('.');
    await expect(presenter.getByText('Projector is blank')).toBeVisible();
    await projector.keyboard.press('b');
    await expect(next()).toContainText('The answer to');
  });

  await room.crash();
  await expect(presenter.getByRole('alert')).toContainText('Start it again in the same folder');
  await pageDownTo('Take it home');
  await expect(slide()).toContainText('Ada wins the contest');
  await presenter.goto((await room.startClass(workshop.folder, address.port)).href);
  await expect(column()).toContainText('1 has joined');
  await expect(ada.getByRole('dialog')).toContainText('You came 1st of 1.');
  await presenter.reload();
  await presenter.getByRole('button', { name: 'Why does kubectl still say' }).click();
  await expect(slide()).toContainText('1 of 1 has voted');
  expect(finales).toEqual([]);
});
