/** A participant's three bills, and looking at each cluster, with runs that the test makes up. */
import { expect, test, vi } from 'vitest';
import type { Comparison } from '#engine';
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
import { totalOf } from '../../../src/workshop/protocol/bill.ts';

/** A cluster is its nodes' prices, and a plugin is the place of the only Pod. */
const cardOf = (place: number | string, cluster = '1 2'): string =>
  withFile(`${place} readFile('cluster.yaml')`, 'cluster.yaml', cluster);
const others = ['10 20', '100 200'];

function runOf(text: string, claims = {}): Comparison {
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
    ...claims,
  } as unknown as Comparison;
}

function practicing() {
  const run = vi.fn(async (text: string): Promise<Comparison | { error: string }> => runOf(text));
  const practice = new Practice({ original: cardOf(1), otherClusters: others, run });
  const amounts = () =>
    practice.bills.value.map(
      (each) => each && ('error' in each.result ? each.result.error : totalOf(each.result.bill)),
    );
  return { practice, run, amounts };
}

test('the card’s own run gives its bill at once, and the others follow', async () => {
  const { practice, run, amounts } = practicing();
  await practice.update(cardOf(1));
  expect(amounts()).toEqual([2, 20, 200]);
  const updating = practice.update(cardOf(0), runOf(cardOf(0)));
  expect(amounts()).toEqual([1, 20, 200]);
  await updating;
  expect([amounts(), run.mock.calls.length]).toEqual([[1, 10, 100], 5]);
  expect(await practice.describeVerdict(cardOf(0))).toBe('It pays no fines.');
  expect(await practice.describeVerdict(cardOf(1))).toBeUndefined();
});

test('looking at another cluster keeps cluster.yaml and the bills, and isn’t sent', async () => {
  const { practice, run, amounts } = practicing();
  const own = cardOf(0, '3 4');
  await practice.update(own, runOf(own));
  const third = withClusterInView(withClusterInView(own, 1, others[0]), 2, others[1]);
  await practice.update(third, runOf(third));
  expect([clusterInView(third), amounts(), run.mock.calls.length]).toEqual([2, [3, 10, 100], 2]);
  expect(withClusterInView(third, 0)).toBe(own);
  expect(selectFilesToSend(CONTEST_CELL, third).text).toBe(fileIn(own));
});

test('an edited copy of a cluster, or a run with another seed, doesn’t change a bill', async () => {
  const { practice, amounts } = practicing();
  const edited = withClusterInView(cardOf(0), 1, '0 0');
  await practice.update(edited, runOf(edited));
  expect(amounts()).toEqual([1, 10, 100]);
  await practice.update(cardOf(1), runOf(cardOf(0), { seed: 7 }));
  expect(amounts()).toEqual([2, 20, 200]);
});

test('a run for an older text is dropped', async () => {
  const { practice, amounts } = practicing();
  await Promise.all([practice.update(cardOf(1)), practice.update(cardOf('p'))]);
  expect(amounts()).toEqual([4, 40, 400]);
  expect(await practice.describeVerdict(cardOf('p'))).toBe('Its largest fine is for Pods without a node.');
});

test('a failure has no bill, and after the card’s own, nothing else runs', async () => {
  const { practice, run, amounts } = practicing();
  await practice.update(cardOf(0), { error: 'Oops.' });
  expect([amounts(), run.mock.calls]).toEqual([['Oops.'], []]);
  run.mockResolvedValueOnce({ error: 'No.' }).mockResolvedValueOnce(runOf(cardOf(1), { days: [] }));
  await practice.update(cardOf(1), runOf(cardOf(1)));
  expect(amounts()).toEqual([2, 'No.', 'It changes the days, so it can’t be ranked.']);
  expect(await practice.describeVerdict(cardOf(1))).toBe('It gets no bill on memory-runs-out.yaml.');
});

test('a plugin that an earlier release sent from step 14 is ranked, until its author sends one from the workbench', () => {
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
