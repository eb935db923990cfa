/**
 * Tests `Practice`, which shows a participant their plugin's bill (node costs plus fines) on each of the
 * contest's three clusters. The runs are fake.
 */

import { signal } from '@preact/signals';
import { expect, test, vi } from 'vitest';
import type { Comparison } from '#engine';
import { OWN } from '../../../src/browser/state/saved-work/origin.ts';
import type { Cell } from '../../../src/browser/widgets/cell/cell.ts';
import { fileIn, withFile } from '../../../src/runtime/card-text.ts';
import {
  CONTEST_CELL,
  clusterInView,
  LESSON_CELL,
  selectContestEntries,
  withClusterInView,
} from '../../../src/workshop/participant/contest.ts';
import { Practice } from '../../../src/workshop/participant/practice.ts';
import { selectFilesToSend } from '../../../src/workshop/participant/sent-files.ts';
import { computeEntryVerdict } from '../../../src/workshop/participant/verdict.ts';
import { totalOf } from '../../../src/workshop/protocol/bill.ts';

/**
 * Builds a fake card. Its cluster is a list of node prices, and its plugin is the index of the Pod's node.
 */
const cardOf = (place: number | string, cluster = '1 2'): string =>
  withFile(`${place} readFile('cluster.yaml')`, 'cluster.yaml', cluster);
const others = ['10 20', '100 200'];

function fakeRun(text: string, overrides = {}): Comparison {
  const [place = '', file] = fileIn(text)?.split(/ readFile\('|'\)/) ?? [];
  const day = { without: { places: [1] }, with: { places: [Number(place)] } };
  const nodes = fileIn(text, file)
    ?.split(' ')
    .map((price) => ({ metadata: { labels: { price } } }));
  return {
    nodes,
    pods: [{ app: 'web' }],
    seed: 1,
    days: Array(30).fill(day),
    ...overrides,
  } as unknown as Comparison;
}

function createPractice() {
  const run = vi.fn(async (text: string): Promise<Comparison | { error: string }> => fakeRun(text));
  const practice = new Practice({ original: cardOf(1), otherClusters: others, run });
  const amounts = () =>
    practice.bills.value.map(
      (each) => each && ('error' in each.result ? each.result.error : totalOf(each.result.bill)),
    );
  return { practice, run, amounts };
}

test('Practice shows the current run’s bill immediately, and then runs the other two clusters', async () => {
  const { practice, run, amounts } = createPractice();
  await practice.update(cardOf(1));
  expect(amounts()).toEqual([2, 20, 200]);
  const updating = practice.update(cardOf(0), fakeRun(cardOf(0)));
  expect(amounts()).toEqual([1, 20, 200]);
  await updating;
  expect([amounts(), run.mock.calls.length]).toEqual([[1, 10, 100], 5]);
  expect(await practice.describeVerdict(cardOf(0))).toBe('It pays no fines.');
  expect(await practice.describeVerdict(cardOf(1))).toBeUndefined();
});

test('viewing another cluster doesn’t change cluster.yaml, the bills, or what’s submitted', async () => {
  const { practice, run, amounts } = createPractice();
  const own = cardOf(0, '3 4');
  await practice.update(own, fakeRun(own));
  const third = withClusterInView(withClusterInView(own, 1, others[0]), 2, others[1]);
  await practice.update(third, fakeRun(third));
  expect([clusterInView(third), amounts(), run.mock.calls.length]).toEqual([2, [3, 10, 100], 2]);
  expect(withClusterInView(third, 0)).toBe(own);
  expect(selectFilesToSend(CONTEST_CELL, third).text).toBe(fileIn(own));
});

test('an edited copy of a cluster, or a run with another seed, doesn’t change a bill', async () => {
  const { practice, amounts } = createPractice();
  const edited = withClusterInView(cardOf(0), 1, '0 0');
  await practice.update(edited, fakeRun(edited));
  expect(amounts()).toEqual([1, 10, 100]);
  await practice.update(cardOf(1), fakeRun(cardOf(0), { seed: 7 }));
  expect(amounts()).toEqual([2, 20, 200]);
});

test('the result of a run for outdated code is discarded', async () => {
  const { practice, amounts } = createPractice();
  await Promise.all([practice.update(cardOf(1)), practice.update(cardOf('p'))]);
  expect(amounts()).toEqual([4, 40, 400]);
  expect(await practice.describeVerdict(cardOf('p'))).toBe('Its largest fine is for Pods without a node.');
});

test('a failed run shows an error instead of a bill, and the other clusters are skipped if the first fails', async () => {
  const { practice, run, amounts } = createPractice();
  await practice.update(cardOf(0), { error: 'Oops.' });
  expect([amounts(), run.mock.calls]).toEqual([['Oops.'], []]);
  run.mockResolvedValueOnce({ error: 'No.' }).mockResolvedValueOnce(fakeRun(cardOf(1), { days: [] }));
  await practice.update(cardOf(1), fakeRun(cardOf(1)));
  expect(amounts()).toEqual([2, 'No.', 'It changes the days, so it can’t be ranked.']);
  expect(await practice.describeVerdict(cardOf(1))).toBe('It gets no bill on memory-runs-out.yaml.');
});

test('a broken plugin loses the previous plugin’s bills, and gets new ones after a repair', async () => {
  const { practice } = createPractice();
  await practice.update(cardOf(0));
  await practice.update(cardOf(1), { error: 'Oops.' });
  expect(practice.bills.value.map((bill) => bill?.result)).toEqual([
    { error: 'Oops.' },
    undefined,
    undefined,
  ]);
  expect(practice.hasFailed.value).toBe(true);
  await practice.update(cardOf(0), fakeRun(cardOf(0)));
  expect([practice.hasFailed.value, practice.hasAllBills(cardOf(0))]).toEqual([false, true]);
});

test.for([
  { plugin: 'runs on every cluster', isEntered: true },
  { plugin: 'fails on the card’s cluster', cardResult: { error: 'Oops.' }, isEntered: false },
  { plugin: 'only fails on the last cluster', failsOn: others[1], isEntered: false },
  { plugin: 'was edited after its last bills', billedText: cardOf(1), isEntered: false },
])('a plugin that $plugin can replace a contest entry: $isEntered', async (example) => {
  const text = cardOf(0);
  const { billedText = text, cardResult = fakeRun(billedText), failsOn, isEntered } = example;
  const { practice, run } = createPractice();
  await practice.update(cardOf('p'));
  run.mockImplementation(async (each) =>
    fileIn(each, 'cluster.yaml') === failsOn ? { error: 'No.' } : fakeRun(each),
  );
  // Don't wait for the bills, as if the participant had pressed the button at once.
  void practice.update(billedText, cardResult);
  const cell = {
    origin: signal(OWN),
    state: {
      result: signal({ code: text, outputs: [], run: 1 }),
      resultRun: signal({ cell: { code: text } }),
    },
    tasks: { isPending: signal(false) },
  } as unknown as Cell;
  expect(await computeEntryVerdict(cell, text, practice)).toEqual(
    isEntered ? { task: '', verdict: 'It pays no fines.' } : undefined,
  );
});

test('selectContestEntries includes a legacy step 14 submission, unless its author has one from the workbench', () => {
  const sent = [
    [1, LESSON_CELL, 'goals/score/2'],
    [2, LESSON_CELL, ''],
    [3, LESSON_CELL, 'goals/score/1'],
    [1, CONTEST_CELL, 'goals/score/2'],
    [2, 'workbench/filter.ts', ''],
  ] as const;
  const all = sent.map(([participant, cell, task], id) => ({
    id,
    participant,
    cell,
    task,
    at: 0,
    name: '',
    verdict: '',
  }));
  expect(selectContestEntries(all).map(({ id }) => id)).toEqual([1, 3]);
});
