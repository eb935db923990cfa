/**
 * Simulates a class of 30 readers on chapter 1, who all join at once, solve its task and offer their answers.
 * Reports what the server or the instructor's page lacks afterward, and how long a result takes to appear
 * there. The server and all browsers share one machine.
 */
import { setTimeout } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { taskWithId } from '../../src/explain/chapters/chapters.ts';
import { applyEdits } from '../../src/explain/chapters/files.ts';
import { CHAPTERS_KEY } from '../../src/explain/chapters/key.ts';
import { chapterTaskKey } from '../../src/explain/progress-keys.ts';
import { readPackInfo } from '../../src/generator/pack/pack.ts';
import { hasSolved } from '../../src/workshop/instructor/results.ts';
import type { Participant } from '../../src/workshop/protocol/participant.ts';
import { isPassing, type Submission, type WithText } from '../../src/workshop/protocol/shared-code.ts';
import { cell, rewrite } from '../e2e/cell-card.ts';
import { openResults } from '../e2e/class-view.ts';
import { phone } from '../e2e/fixtures.ts';
import { ROOM_HOST, Room } from '../e2e/room.ts';
import { unpackForServer } from '../e2e/unpacked-workshop.ts';
import { type Bench, type Measures, median } from './bench.ts';

const NAMES = Array.from({ length: 30 }, (_, index) => `Reader ${index + 1}`);
const TASK = taskWithId('chapter-1');
/** How long a page may take for one action, while all the others compete for the machine. */
const ACTION_MS_MAX = 180_000;
/** How long to wait for the last results. A page retries a failed request, and may send a verdict late. */
const ARRIVAL_MS_MAX = 60_000;
const NONE = 'none';

/** Ends a reader's answer, so that each one is different. */
const signatureOf = (name: string): string => ` // by ${name}.`;

export const bench: Bench = {
  name: 'classroom',
  async run({ folder }) {
    const workshop = unpackForServer(readPackInfo(folder()).file);
    const room = await Room.open();
    try {
      return await measureClass(room, await room.startClass(workshop.folder));
    } finally {
      await room.close();
      workshop.remove();
    }
  },
};

/** @param address the instructor's page, with its key */
async function measureClass(room: Room, address: URL): Promise<Measures> {
  const instructor = await room.page();
  await openResults(instructor, address.href);
  const marks = await instructor.evaluateHandle(watchMarks);

  const chapter = `http://${ROOM_HOST}:${address.port}/1-client/`;
  const readers: { name: string; page: Page }[] = [];
  // Open one page at a time. Real readers each have a computer, but here, 30 pages would starve the server.
  for (const name of NAMES) readers.push({ name, page: await openAs(room, chapter, name) });

  const openedAt = Date.now();
  await Promise.all(readers.map(({ page }) => joinClass(page)));
  const joinedAt = Date.now();
  const solved = await Promise.all(
    readers.map(async ({ name, page }) => ({ name, at: await solveAndOffer(page, name) })),
  );
  const offeredAt = Date.now();

  const readLosses = async (): Promise<Record<string, string>> => ({
    ...(await findLossesOnServer(instructor, address)),
    lostOnInstructorsPage: listMissing(await marks.evaluate((times) => [...times.keys()])),
  });
  let losses = await readLosses();
  while (Object.values(losses).some((names) => names !== NONE) && Date.now() < offeredAt + ARRIVAL_MS_MAX) {
    await setTimeout(1_000);
    losses = await readLosses();
  }
  const seenAt = new Map(await marks.evaluate((times) => [...times]));
  const delays = solved
    .filter(({ name }) => seenAt.has(name))
    .map(({ name, at }) => (seenAt.get(name) ?? at) - at);
  return {
    readers: NAMES.length,
    ...losses,
    allJoinedMs: joinedAt - openedAt,
    allOfferedMs: offeredAt - joinedAt,
    solvedToSeenMs: median(delays),
    solvedToSeenMsMax: Math.max(...delays),
  };
}

/** Opens the chapter, and types the reader's name into the form for joining. */
async function openAs(room: Room, chapter: string, name: string): Promise<Page> {
  // Use a phone's small viewport, because rendering is most of the load of 30 pages.
  const page = await room.page({ viewport: phone });
  page.setDefaultTimeout(ACTION_MS_MAX);
  await page.goto(chapter);
  await page.getByLabel('Name', { exact: true }).fill(name);
  return page;
}

async function joinClass(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Join', exact: true }).click();
  const error = page.locator('form.class-invitation [aria-live]:not(:empty)');
  await page.getByText('In the class as').or(error).waitFor({ state: 'attached' });
  if (await error.count()) throw new Error(`A reader couldn’t join: ${await error.textContent()}`);
}

/** Returns when the reader's card said that the task was done, in ms since 1970. */
async function solveAndOffer(page: Page, name: string): Promise<number> {
  const card = cell(page, CHAPTERS_KEY);
  await rewrite(card, (source) => applyEdits(source, TASK.edits).replace('\n', `${signatureOf(name)}\n`));
  const [doneAt] = await Promise.all([
    page.waitForFunction(() => document.querySelector('.chapter-result .outcome') && Date.now()),
    card.getByRole('button', { name: 'Run', exact: true }).click(),
  ]);
  await page.getByRole('button', { name: 'Offer my answer' }).click();
  // Also go on after a failure, which then shows up as a lost answer.
  await page.getByText(/^(?:Sent\. Your instructor|Couldn’t send it)/).waitFor();
  return Number(await doneAt.jsonValue());
}

/** Lists the readers whose name, solved task or answer the server doesn't have. */
async function findLossesOnServer(instructor: Page, address: URL): Promise<Record<string, string>> {
  // Ask from the instructor's page, because this process is outside the room's network.
  const get = <Value>(path: string): Promise<Value> =>
    instructor.evaluate(
      async ([url, key]) => (await fetch(url, { headers: { authorization: `Bearer ${key}` } })).json(),
      [new URL(`api/${path}`, address).href, address.hash.replace('#key=', '')] as const,
    );
  const participants = await get<Participant[]>('participants');
  const solvers = participants.filter((each) => hasSolved(each, chapterTaskKey(TASK.id)));
  const answers = await Promise.all(
    (await get<Submission[]>('submissions')).map(({ id }) => get<WithText<Submission>>(`submissions/${id}`)),
  );
  const intact = answers.filter(
    ({ name, text, verdict }) => text.includes(signatureOf(name)) && isPassing(verdict),
  );
  return {
    lostReaders: listMissing(participants.map(({ name }) => name)),
    lostResults: listMissing(solvers.map(({ name }) => name)),
    lostAnswers: listMissing(intact.map(({ name }) => name)),
  };
}

const listMissing = (names: readonly string[]): string =>
  NAMES.filter((name) => !names.includes(name)).join(', ') || NONE;

/** Runs in the instructor's page. Records when each reader's result appears, by name, in ms since 1970. */
function watchMarks(): Map<string, number> {
  const times = new Map<string, number>();
  new MutationObserver(() => {
    for (const { textContent: name } of document.querySelectorAll('tbody tr:has(td.solved) th'))
      if (!times.has(name)) times.set(name, Date.now());
  }).observe(document.body, { childList: true, subtree: true });
  return times;
}
