/** Tests how the presenter's Next button reveals the winners of the contest's finale. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { FakeBrowser, FakeServer } from './fake-classroom.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'setInterval'] }));
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each([
  ['reveals the top three', [50, 51, 52], [3, 2, 1]],
  ['skips a place that a tie leaves empty', [50, 50, 52], [3, 1, 'end']],
  ['waits while a plugin hasn’t run', [50, undefined], ['ranking', 'ranking']],
  ['skips all places if no one has entered', [], ['end']],
])('in the finale, Next %s', async (_, totals, expectedSlides) => {
  const [server, browser] = [new FakeServer(), new FakeBrowser()];
  await server.start();
  server.setFinale(totals);
  browser.openKey(server.key);
  await browser.sync();
  const { show } = browser;
  show.goTo({ row: show.agenda.rows.findIndex(({ kind }) => kind === 'finale'), part: 1 });
  for (const expected of expectedSlides) {
    browser.pressNext();
    expect(show.slide.kind === 'podium' ? show.slide.place : show.slide.kind).toBe(expected);
  }
});
