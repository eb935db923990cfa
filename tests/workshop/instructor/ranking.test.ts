/**
 * Tests the ranking of the workshop's scheduler contest with fake runs (finale.test.ts has real ones). A
 * plugin's bill is the cost of its nodes plus fines, and the lowest wins.
 */
import { effect } from '@preact/signals';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Comparison } from '#engine';
import { fileIn, withFile } from '../../../src/runtime/card-text.ts';
import { BOOK_RUN_TIMEOUT_MS, RUN_TIMEOUT_MS } from '../../../src/runtime/protocol.ts';
import { type Board, buildBoard, describePlace } from '../../../src/workshop/instructor/board.ts';
import { Ranking, type RankingOptions } from '../../../src/workshop/instructor/ranking.ts';
import { BOOK_SOLUTION_TOTALS } from '../../../src/workshop/participant/contest.ts';
import { totalOf } from '../../../src/workshop/protocol/bill.ts';
import { NO_RANKINGS } from '../../../src/workshop/protocol/saved-ranking.ts';

/**
 * A fake cluster.yaml lists its nodes' prices. The default scheduler puts the only Pod on the second node.
 */
const original = withFile('[1, 1, 1]', 'cluster.yaml', '2 5 9\nname: node-1');
const others = ['0 0 0\nname: node-2', '0 0 0\nname: node-3'];
const priced = ['8 3 1', '7 4 1'];

/**
 * Fakes a run on the cluster at index `at`. A fake plugin is a JSON array with one item for each cluster: the
 * index of the Pod's node, or an object that describes a failure or overrides the result.
 */
function fakeRun(text: string, at: number, seed: number): Comparison | { error: string } {
  const [cluster = '', step] = [fileIn(text, 'cluster.yaml'), JSON.parse(fileIn(text) ?? '')[at] ?? 0];
  if (cluster === 'broken') return { error: 'Bad YAML.' };
  if (step.error) return step;
  const day = { without: { places: [1] }, with: { places: [step], error: step.fails } };
  return {
    nodes: cluster
      .replace(/\n.*/, '')
      .split(' ')
      .map((price) => ({ metadata: { labels: { price } } })),
    pods: [{ app: 'web' }],
    digest: `${cluster} ${seed}`,
    days: [day, day],
    ...step.claims,
  };
}

function createContest(
  plugins: Readonly<Record<string, readonly unknown[] | undefined>>,
  overrides: Partial<RankingOptions> = {},
) {
  const submissions = Object.keys(plugins).map((name, id) => {
    return { id, name, participant: id, cell: '', at: 0, task: '', verdict: '' };
  });
  const loadEditedText = vi.fn(async (): Promise<string | undefined> => undefined);
  const run = vi.fn<RankingOptions['run']>(async (texts, { seed }) =>
    texts.map((text, at) => fakeRun(text, at, seed)),
  );
  const save = vi.fn<RankingOptions['save']>(async () => undefined);
  const fetchText = async (id: number) => {
    const plugin = Object.values(plugins)[id];
    return plugin
      ? { text: withFile(JSON.stringify(plugin), 'cluster.yaml', '0 0 0') }
      : { error: 'Deleted.' };
  };
  const startFinale: RankingOptions['startFinale'] = async (round) => ({
    round,
    results: {},
    entries: submissions,
  });
  const options = {
    original,
    otherClusters: others,
    solutions: [],
    loadEditedText,
    fetchText,
    run,
    startFinale,
    save,
    parallelism: 1,
  };
  const ranking = new Ranking({ ...options, ...overrides });
  const rows = () =>
    ranking.buildRows(submissions).map(({ submission, place = '', bill, error = '', isRunning }) => {
      const result = bill ? totalOf(bill) : isRunning ? 'running' : error;
      return `${place} ${submission?.name ?? 'default'} ${result}`.trim();
    });
  const start = (isFinale = false) => ranking.run(submissions, isFinale);
  return {
    ranking,
    submissions,
    loadEditedText,
    run,
    save,
    rows,
    start,
    board: () => buildBoard(ranking.buildRows(submissions), ranking.round),
  };
}

test('the plugin with the lowest bill ranks first, and equal bills share a place', async () => {
  const { ranking, start, rows, run } = createContest({
    drops: ['pending'],
    big: [2],
    same: [1],
    a: [0],
    b: [0],
  });
  expect(rows()).toEqual(['default', 'drops', 'big', 'same', 'a', 'b']);
  expect([run.mock.calls, ranking.error.value]).toEqual([[], '']);
  await start();
  expect(rows()).toEqual(['1 a 2', '1 b 2', 'default 5', '3 same 5', '4 big 9', '5 drops 18']);
  expect(ranking.round).toMatchObject({ isFinale: false, isBooksCluster: true });
  expect(run.mock.calls.slice(0, 2).map(([, { timeoutMs }]) => timeoutMs)).toEqual([
    BOOK_RUN_TIMEOUT_MS,
    RUN_TIMEOUT_MS,
  ]);
});

test('on a slow computer, a plugin’s time limit is as long as the default scheduler took for a cluster', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { start, run } = createContest({ a: [0] });
  run.mockImplementation(async (texts, { seed }) => {
    vi.advanceTimersByTime(texts.length * 8_000);
    return texts.map((text, at) => fakeRun(text, at, seed));
  });
  await start();
  expect(run.mock.lastCall?.[1].timeoutMs).toBe(8_000);
});

test.each([false, true])(
  'plugins are ranked by their total on three clusters (isFinale = %s)',
  async (isFinale) => {
    const plugins = { names: [0, 0, 0], reads: [1, 2, 2], late: [0, { error: 'No.' }, 0] };
    const { ranking, start, rows } = createContest(plugins, { otherClusters: priced });
    await start(isFinale);
    expect(rows()).toEqual(['1 reads 7', 'default 12', '2 names 17', 'late On memory-runs-out.yaml: No.']);
    expect(ranking.buildRows([])[0]?.bills?.map(totalOf)).toEqual([5, 3, 4]);
  },
);

test('the finale uses another seed and renames the nodes, except in the instructor’s own cluster', async () => {
  const { start, run, loadEditedText } = createContest({ a: [0] });
  const lastRun = (): unknown[] => {
    const [texts = [], options] = run.mock.lastCall ?? [];
    return [options?.seed, ...texts.map((text) => fileIn(text, 'cluster.yaml')?.split('name: ')[1])];
  };
  await start();
  expect(lastRun()).toEqual([1, 'node-1', 'node-2', 'node-3']);
  await start(true);
  expect(lastRun()).toEqual([2, 'maple', 'birch', 'willow']);
  loadEditedText.mockResolvedValue(withFile('', 'cluster.yaml', '1 1 1\nname: node-1'));
  await start(true);
  expect(lastRun()).toEqual([2, 'node-1', 'birch', 'willow']);
  expect(run).toHaveBeenCalledTimes(6);
});

test('the ranking uses the instructor’s edited cluster, and stays unchanged if that cluster is invalid', async () => {
  const { ranking, start, rows, loadEditedText } = createContest({ first: [0], last: [2] });
  await start();
  loadEditedText.mockResolvedValue(withFile('', 'cluster.yaml', '2.004 2.02 2.001'));
  await start();
  expect(rows()).toEqual(['1 first 2', '1 last 2', 'default 2.02']);
  expect(ranking.round?.isBooksCluster).toBe(false);

  loadEditedText.mockResolvedValue(withFile('', 'cluster.yaml', 'broken'));
  await start();
  expect(ranking.error.value).toBe('Couldn’t run the default scheduler on your cluster. Bad YAML.');
  expect(rows()).toEqual(['1 first 2', '1 last 2', 'default 2.02']);
  loadEditedText.mockResolvedValue(undefined);
  await start();
  expect(ranking.error.value).toBe('');
});

test('a plugin runs with the scheduler.yaml that it was sent with', async () => {
  const text = withFile('[0]', 'scheduler.yaml', 'weights');
  const { start, run } = createContest({ a: [0] }, { fetchText: async () => ({ text }) });
  await start();
  const [texts = []] = run.mock.lastCall ?? [];
  expect(texts.map((each) => fileIn(each, 'scheduler.yaml'))).toEqual(['weights', 'weights', 'weights']);
});

test('a saved ranking is restored after a reload, and only plugins without a bill run again', async () => {
  const before = createContest({ a: [0], b: [{ error: 'No.' }] });
  await before.start();
  const { ranking, start, rows, run, save } = createContest({ a: [2], b: [2] });
  ranking.restore({ ...NO_RANKINGS, practice: JSON.parse(JSON.stringify(before.save.mock.lastCall?.[0])) });
  expect(rows()).toEqual(['1 a 2', 'default 5', 'b No.']);
  save.mockResolvedValue('The disk is full.');
  await start();
  expect(rows()).toEqual(['1 a 2', 'default 5', '2 b 9']);
  expect(run).toHaveBeenCalledTimes(2);
  expect(ranking.error.value).toContain('The ranking wasn’t saved. The disk is full.');
});

test('a practice run doesn’t change the finale’s ranking, which is shown after a reload', async () => {
  const { ranking, start, rows, save, loadEditedText } = createContest({ a: [0], b: [2] });
  await start(true);
  const finale = save.mock.lastCall?.[0] ?? NO_RANKINGS.finale;
  save.mockClear();
  loadEditedText.mockResolvedValue(withFile('', 'cluster.yaml', '8 4 1'));
  await start();
  expect(rows()).toEqual(['1 b 1', 'default 4', '2 a 8']);
  expect(new Set(save.mock.calls.map(([{ round }]) => round?.isFinale))).toEqual(new Set([false]));
  ranking.shown.value = 'finale';
  expect(rows()).toEqual(['1 a 2', 'default 5', '2 b 9']);

  const reloaded = createContest({ a: [0], b: [2] });
  reloaded.ranking.restore({ finale, practice: save.mock.lastCall?.[0] ?? finale });
  expect(reloaded.rows()).toEqual(rows());
  // The winner has left the class, and the runner-up stays in second place.
  expect(reloaded.ranking.buildRows(reloaded.submissions.slice(1)).map(({ place }) => place)).toEqual([
    undefined,
    2,
  ]);
});

test('a finale that a reload interrupted is resumed instead of restarted', async () => {
  const first = createContest({ a: [0], b: [2] });
  await first.start(true);
  const { round, results } = first.save.mock.lastCall?.[0] ?? NO_RANKINGS.finale;
  const startFinale = vi.fn<RankingOptions['startFinale']>();
  const { ranking, submissions, rows, run } = createContest({ a: [0], b: [2] }, { startFinale });
  ranking.refresh({
    ...NO_RANKINGS,
    finale: { round, entries: submissions, results: { 0: results[0] ?? {} } },
  });
  await ranking.finishFinale();
  await ranking.finishFinale();
  expect(rows()).toEqual(first.rows());
  // One run for the default scheduler, and one for plugin b.
  expect(run).toHaveBeenCalledTimes(2);
  expect(startFinale).not.toHaveBeenCalled();
});

test('the finale gets its entries from the server, and only runs those without a saved bill', async () => {
  const bills = [1, 0, 0].map((nodes) => ({ nodes, pods: 0, zones: 0 }));
  const startFinale = vi.fn<RankingOptions['startFinale']>(async () => ({ error: 'The disk is full.' }));
  const { ranking, submissions, rows, run } = createContest({ known: [2], late: [0] }, { startFinale });
  await ranking.run([], true);
  expect([ranking.error.value, ranking.hasFinale]).toEqual([
    'Couldn’t start the finale. The disk is full.',
    false,
  ]);
  startFinale.mockImplementation(async (round) => ({
    round,
    entries: submissions,
    results: { 0: { bills } },
  }));
  await ranking.run([], true);
  expect(rows()).toEqual(['1 known 1', '2 late 2', 'default 5']);
  expect(run).toHaveBeenCalledTimes(2);
});

test('the leaderboard flags a copy of the book’s solution, and a plugin whose result isn’t repeatable', async () => {
  const day = { with: { places: [0] } };
  const remembers = [0, { claims: { repeats: false, days: [day, day] } }, 0];
  const { start, board, save } = createContest(
    { own: [0, 1, 2], copied: [2, 2, 2], remembers },
    { solutions: ['2, 2, 2'] },
  );
  await start();
  expect(board()?.rows.filter(({ badge }) => badge)).toMatchObject([
    { name: 'remembers', place: 1, badge: 'day 1 doesn’t repeat' },
    { name: 'copied', badge: 'the book’s solution' },
  ]);
  expect(save.mock.lastCall?.[0].results).toMatchObject({
    1: { isBooksSolution: true },
    2: { isUnrepeatable: true },
  });
});

test('a copy of the solution is listed last without a place, and equal bills share a place on the podium', async () => {
  const { start, board } = createContest(
    { copied: [0, 0, 0], Ada: [1, 1, 1], Kim: [1, 1, 1], Sam: [2, 2, 2] },
    { solutions: ['0, 0, 0'] },
  );
  await start();
  const finished = board() as Board;
  expect(finished.rows.at(-1)).toMatchObject({ name: 'copied', place: undefined });
  expect([3, 2, 1].map((place) => describePlace(finished, place))).toEqual([
    '3rd place: Sam',
    'No 2nd place, because of a tie above it',
    '1st place: Ada and Kim',
  ]);
});

test('a plugin that fails or tampers with the comparison doesn’t affect the other rows', async () => {
  const day = { with: { places: [0] } };
  const { start, rows } = createContest({
    long: [{ error: 'x'.repeat(300) }],
    fails: [{ fails: 'no idea' }],
    first: [{ claims: { days: [{ with: { error: 'at once' } }] } }],
    seeded: [{ claims: { digest: 'another' } }],
    short: [{ claims: { days: [day] } }],
    empty: [{ claims: { days: [] } }],
    garbled: [{ claims: { days: 7 } }],
    deleted: undefined,
    free: [{ claims: { days: [day, day], nodes: [{ metadata: { labels: { price: '0' } } }] } }],
  });
  await start();
  const changed = 'It changes the cluster or the days, so it can’t be compared.';
  expect(rows()).toEqual([
    '1 free 2',
    'default 5',
    `long ${'x'.repeat(200)}`,
    'fails Day 2: no idea',
    'first Day 1: at once',
    `seeded ${changed}`,
    `short ${changed}`,
    `empty ${changed}`,
    'garbled Its result can’t be read.',
    'deleted Deleted.',
  ]);
});

test('a stopped ranking keeps its finished results, and resumes with the remaining plugins', async () => {
  const { ranking, start, rows, run } = createContest({ a: [0], b: [2], c: [2] });
  const stop = effect(() => void (rows().includes('b running') && ranking.running.peek()?.abort()));
  await start();
  stop();
  expect(rows()).toEqual(['1 a 2', 'default 5', 'b', 'c']);
  expect(run).toHaveBeenCalledTimes(2);
  await Promise.all([start(), start(true)]);
  expect(rows()).toEqual(['1 a 2', 'default 5', '2 b 9', '2 c 9']);
  expect(run).toHaveBeenCalledTimes(4);
});

test('a plugin keeps its place if the first request for its code gets no response', async () => {
  const fetchText = vi.fn<RankingOptions['fetchText']>(async () => ({ text: '[0]' }));
  const { start, rows } = createContest(
    { a: [0] },
    { fetchText: fetchText.mockResolvedValueOnce(undefined) },
  );
  await start(true);
  expect(rows()).toEqual(['1 a 2', 'default 5']);
});

test('stopping during the default scheduler’s run doesn’t show an error', async () => {
  const { ranking, start, run } = createContest({ a: [0] });
  run.mockImplementation(async () => ranking.running.peek()?.abort() ?? [{ error: 'Stopped.' }]);
  await start();
  expect([ranking.error.value, ranking.round]).toEqual(['', undefined]);
});

test('the ranking runs up to `parallelism` plugins at once', async () => {
  const { start, rows } = createContest({ a: [0], b: [0], c: [0] }, { parallelism: 2 });
  let most = 0;
  const stop = effect(
    () => void (most = Math.max(most, rows().filter((row) => row.endsWith('running')).length)),
  );
  await start();
  stop();
  expect(most).toBe(2);
});

test('the leaderboard shows the top ten and the default scheduler, and doesn’t name authors of failed plugins', async () => {
  const billOf = (nodes: number) => ({ nodes, pods: 0, zones: 0 });
  const good = Object.fromEntries(Array.from({ length: 11 }, (_, at) => [`pair ${at}`, [0, 2, 2]]));
  const { start, board } = createContest(
    { Sam: [{ error: 'Oops.' }], big: [2, 0, 0], ...good },
    { otherClusters: priced },
  );
  expect(board()).toBeUndefined();
  await start(true);
  expect(JSON.stringify(board())).not.toMatch(/Sam|Oops/);
  expect(board()).toMatchObject({
    isFinale: true,
    toBeat: BOOK_SOLUTION_TOTALS.finale,
    rows: [
      ...Object.keys(good)
        .slice(0, 10)
        .map((name) => ({ name, place: 1, bill: billOf(4), bills: [2, 1, 1].map(billOf) })),
      { name: 'The default scheduler', bill: billOf(12), bills: [5, 3, 4].map(billOf) },
    ],
    rest: '2 more plugins, and 1 plugin without a bill',
  });
  const small = createContest({ a: [0] });
  await small.start();
  expect(small.board()).toMatchObject({ isFinale: false, rest: '' });
});

const notStarted = { error: 'It couldn’t start in time.', failure: { reason: 'timeout' } } as const;

test('a plugin whose sandbox fails once is ranked on the second try', async () => {
  const { ranking, start, rows, run } = createContest({ a: [0], b: [2] });
  const runWell = run.getMockImplementation() as RankingOptions['run'];
  run.mockImplementationOnce(runWell).mockResolvedValueOnce([notStarted]);
  await start();
  expect([rows(), ranking.error.value]).toEqual([['1 a 2', 'default 5', '2 b 9'], '']);
});

test('a sandbox’s failure is never saved as a plugin’s error, and the finale can be finished', async () => {
  const plugins: Record<string, unknown[]> = { a: [0, notStarted], b: [2] };
  const { ranking, start, rows, save } = createContest(plugins);
  await start(true);
  expect(rows()).toEqual(['default 5', '1 b 9', 'a']);
  expect(ranking.error.value).toBe('Couldn’t run 1 plugin. It couldn’t start in time.');
  expect(Object.keys(save.mock.lastCall?.[0].results ?? {})).toEqual(['1']);
  plugins['a'] = [0];
  await ranking.finishFinale();
  expect([rows(), ranking.error.value]).toEqual([['1 a 2', 'default 5', '2 b 9'], '']);
});
