// @module-tag slow
/**
 * Property test of the presenter's position in its agenda. It runs random slide changes, agenda edits,
 * reloads and server restarts, in two of the instructor's browsers.
 */

import { scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Slideshow } from '../../../src/workshop/presenter/show.ts';
import { momentOf } from '../../../src/workshop/presenter/slide-info.ts';
import type { RoomMoment } from '../../../src/workshop/protocol/room.ts';
import { FakeBrowser, FakeServer } from './fake-classroom.ts';

const ROWS = [
  'say: Coffee',
  'ask: created',
  'task: mysteries/shop',
  'show: score',
  'ask: Who is on call?, choices: [Ada, Sam], answer: Sam, explanation: It is Tuesday.',
  'slide: Coffee is **outside**',
  'ask: Who wants a break?, choices: [Ada, Everyone]',
  'show: score, stops: [winner]',
  'ask: created',
  'say: Coffee',
  'task: workbench/mutate',
];

const MOVES = ['next', 'back', 'jump'] as const;
const EDITS = ['insert', 'delete', 'reorder', 'reword', 'edit choices'] as const;

const actionArbitrary = fc.record({
  kind: fc.constantFrom(
    ...MOVES,
    'next',
    'next',
    ...EDITS,
    'hint',
    'reload',
    'restart',
    'open key',
    'open key',
  ),
  isSecondBrowser: fc.constantFrom(false, false, true),
  /** Picks the row to edit or jump to. If it's null, an edit is to the current row. */
  pick: fc.option(fc.nat(100), { freq: 3 }),
});

type Action = typeof actionArbitrary extends fc.Arbitrary<infer Value> ? Value : never;

/** Formats an agenda row. Each row gets a unique number of minutes, which the test uses as its ID. */
const formatRow = (row: string | undefined, minutes: number): string => `  - { ${row}, minutes: ${minutes} }`;

const setRows = (show: Slideshow, rows: readonly string[]): void =>
  show.setAgendaText(show.file, ['format: 1', 'title: Mine', 'rows:', ...rows].join('\n'));

function editAgenda(show: Slideshow, { kind, pick }: Action, step: number): void {
  const rows = show.state.edited[show.file.id]?.split('\n').slice(3) ?? [];
  const at = (pick ?? Math.max(0, show.slide.row - 1)) % rows.length;
  if (kind === 'insert') rows.splice(at, 0, formatRow(ROWS[step % ROWS.length], 100 + step));
  if (kind === 'delete' && rows.length > 1) rows.splice(at, 1);
  if (kind === 'reorder') rows.splice(step % rows.length, 0, ...rows.splice(at, 1));
  if (kind === 'reword') rows[at] = rows[at]?.replace(/Coffee|Who/, `$& ${step}`) ?? '';
  if (kind === 'edit choices') rows[at] = rows[at]?.replace('[Ada', `[Ada ${step}`) ?? '';
  setRows(show, rows);
}

async function perform(
  action: Action,
  step: number,
  browser: FakeBrowser,
  server: FakeServer,
): Promise<unknown> {
  const { show } = browser;
  switch (action.kind) {
    case 'next':
      return show.move(1);
    case 'back':
      return show.move(-1);
    case 'jump':
      return show.goTo({ row: (action.pick ?? 0) % show.agenda.rows.length, part: step % 3 });
    case 'hint':
      return show.revealHint();
    case 'reload':
      return browser.reload();
    case 'restart':
      return server.start();
    case 'open key':
      return browser.openKey(server.key);
    default:
      return editAgenda(show, action, step);
  }
}

const placeOf = ({ row, slide, hintsShown }: Slideshow) => ({
  row: row.minutes,
  kind: slide.kind,
  part: slide.part,
  hintsShown,
});

const voteOf = (show: Slideshow): string => (show.row.kind === 'question' ? nameOf(momentOf(show)) : '');

const nameOf = (moment: RoomMoment): string => `${moment.kind} ${'id' in moment ? moment.id : ''}`;

/** Returns what a participant's device should show for this slideshow's current slide. */
const expectedSeatOf = (show: Slideshow, revealedVotes: ReadonlySet<string>) => ({
  row: nameOf(momentOf(show)),
  hasAnswer: revealedVotes.has(`${show.state.browserId} ${show.row.minutes} ${voteOf(show)}`),
});

async function checkSequence(actions: readonly Action[]): Promise<void> {
  const server = new FakeServer();
  await server.start();
  const browsers = [new FakeBrowser(), new FakeBrowser()] as const;
  for (const browser of browsers) {
    browser.openKey(server.key);
    await browser.sync();
    setRows(
      browser.show,
      ROWS.map((row, index) => formatRow(row, index + 1)),
    );
  }
  const shownAnswers = new Set<string>();
  const revealedVotes = new Set<string>();
  let leader = browsers[0];
  let expectedSeat = expectedSeatOf(leader.show, revealedVotes);

  for (const [step, action] of actions.entries()) {
    const browser = browsers[action.isSecondBrowser ? 1 : 0];
    const [place, { movedAt, deletedRow }] = [placeOf(browser.show), browser.show.state];
    const vote = voteOf(browser.show);
    const seatCount = server.seats.length;
    await perform(action, step, browser, server);
    for (const each of browsers) await each.sync();

    const isMove = MOVES.some((move) => move === action.kind);
    // A new row may take the place of a deleted one, as it does after cut and paste.
    const mayReplaceRow = deletedRow && action.kind === 'insert';
    const isNewVote = action.kind === 'edit choices' && voteOf(browser.show) !== vote;
    const expectedPlace = isNewVote ? { ...place, kind: 'question', part: 0 } : place;
    if (!isMove && !mayReplaceRow && action.kind !== 'hint') {
      expect(placeOf(browser.show)).toEqual(expectedPlace);
      if (!isNewVote) expect(voteOf(browser.show)).toBe(vote);
    }

    const { row, slide } = browser.show;
    if (slide.kind === 'answer') {
      const answer = `${action.isSecondBrowser} ${row.minutes}`;
      if (action.kind === 'back') expect(shownAnswers).toContain(answer);
      shownAnswers.add(answer);
      revealedVotes.add(`${browser.show.state.browserId} ${row.minutes} ${voteOf(browser.show)}`);
    }

    if (isMove && browser.key === server.key && browser.show.state.movedAt > movedAt) leader = browser;
    if (leader.key === server.key) expectedSeat = expectedSeatOf(leader.show, revealedVotes);
    // Check every new update, so that participants can't see a wrong row even briefly.
    for (const { moment, question } of server.seats.slice(Math.min(seatCount, server.seats.length - 1)))
      expect({ row: nameOf(moment), hasAnswer: question?.answer !== undefined }).toEqual(expectedSeat);
    for (const each of browsers)
      if (each.key === server.key) expect(each.warnsThatItIsIgnored).toBe(each !== leader);
  }
}

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'setInterval'] }));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('participants’ devices follow the instructor’s agenda row, and never show an answer early', async () => {
  const sequences = fc.array(actionArbitrary, { maxLength: 50, size: 'max' });
  await fc.assert(fc.property(sequences, checkSequence), { numRuns: scaleForSoak(25) });
});
