// @module-tag slow
/** The agenda's finale, with real runs of the starters and the answers. tests/e2e/contest.spec.ts has the sandbox. */
import { readFileSync } from 'node:fs';
import { afterEach, expect, test } from 'vitest';
import { host } from '#engine';
import { withStarter } from '../../../src/browser/pages/workbench/files/with-rule.ts';
import { otherClusters } from '../../../src/build/book/contest-clusters.ts';
import { startersOf } from '../../../src/build/book/starters.ts';
import { readComparison } from '../../../src/explain/questions/comparison.ts';
import { Ranking, type RankingRow } from '../../../src/workshop/instructor/ranking.ts';
import { BOOK_SOLUTION_TOTALS, CONTEST_CELL } from '../../../src/workshop/participant/contest.ts';
import { totalOf } from '../../../src/workshop/protocol/bill.ts';
import { runText } from '../../content/run-cell.ts';
import { isSoak } from '../../soak.ts';
import { booksAnswer, followHints, listsNames, namesNodes, original, readsPrices } from './plugins.ts';

afterEach(() => void (host.seed = 1));

async function rowsOf(texts: Readonly<Record<string, string>>, isFinale: boolean): Promise<RankingRow[]> {
  const submissions = Object.keys(texts).map((name, id) => {
    return { id, name, participant: id, cell: '', at: 0, task: '', verdict: '' };
  });
  const ranking = new Ranking({
    original,
    otherClusters: otherClusters(),
    solutions: [],
    startFinale: async (round) => ({ round, results: {}, entries: submissions }),
    save: async () => undefined,
    loadEditedText: async () => undefined,
    fetchText: async (id) => ({ text: Object.values(texts)[id] ?? '' }),
    async run(entries, { seed }) {
      host.seed = seed;
      const runs = [];
      for (const entry of entries) runs.push(await runText(entry));
      return runs.map((run) => readComparison(run) ?? { error: String(run.error?.message) });
    },
    parallelism: 1,
  });
  await ranking.run(submissions, isFinale);
  return ranking.buildRows(submissions);
}

const inShort = ({ submission, bills, error }: RankingRow) => [
  submission?.name ?? 'default',
  ...(bills?.map(totalOf) ?? [error]),
];

const ranked = async (texts: Readonly<Record<string, string>>, isFinale: boolean) =>
  (await rowsOf(texts, isFinale)).map(inShort);

const starters = startersOf(CONTEST_CELL).map((each) => [
  each.title,
  withStarter(original, { original }, each),
]);
const texts: Readonly<Record<string, string>> = {
  ...Object.fromEntries(starters),
  booksAnswer,
  namesNodes,
  readsPrices,
  listsNames,
};

/** These show nothing that the other plugins don't, so only a soak ranks them. */
const repetitions = ['MostAllocated', 'Save SSDs for db', 'booksAnswer', 'namesNodes'];

async function expectRanking(round: 'practice' | 'finale', all: [string, ...number[]][]): Promise<void> {
  const isTried = ([name]: [string, ...unknown[]]): boolean => isSoak || !repetitions.includes(name);
  const tried = Object.fromEntries(Object.entries(texts).filter(isTried));
  const rows = await rowsOf(tried, round === 'finale');
  expect(rows.map(inShort)).toEqual(all.filter(isTried));
  const solution = rows.find(({ submission }) => submission?.name === 'readsPrices')?.bill;
  expect(solution && totalOf(solution)).toBe(BOOK_SOLUTION_TOTALS[round]);
}

test('practice ranks the plugins by their bills on all three clusters', async () => {
  // The agenda quotes some of the sums.
  await expectRanking('practice', [
    ['MostAllocated', 30.15, 21.67, 19.6],
    ['Pack tightly', 23.58, 26.03, 27.63],
    ['namesNodes', 14, 39.03, 27.67],
    ['booksAnswer', 14, 35, 32],
    ['listsNames', 31.85, 28.93, 22.78],
    ['Prefer cheap nodes', 27, 43.2, 26.57],
    ['Save SSDs for db', 34, 27, 38],
    ['default', 42.4, 41.4, 41],
    // The book's solution comes last, because its bills give it away as a copy.
    ['readsPrices', 14.45, 15.13, 15.5],
  ]);
});

test('a clearly lower bill in practice wins the finale, unless it comes from the nodes’ names', async () => {
  await expectRanking('finale', [
    ['MostAllocated', 28.53, 21.73, 19.05],
    ['Pack tightly', 22.65, 27.07, 24.32],
    ['booksAnswer', 14, 35, 32],
    ['Prefer cheap nodes', 28.73, 39, 27.6],
    ['namesNodes', 32.15, 37.1, 27.57],
    ['Save SSDs for db', 33.4, 27, 38],
    ['default', 45.4, 41.4, 41],
    ['listsNames', 45.4, 41.4, 41],
    ['readsPrices', 14.15, 15.27, 14.57],
  ]);
});

test('each of the agenda’s hints lowers the bill, to the amount that it names', async () => {
  const rows = await ranked(Object.fromEntries(followHints.entries()), false);
  const sums = rows.map(([name, ...bills]) => [
    name,
    Math.round(bills.reduce((sum: number, bill) => sum + Number(bill), 0)),
  ]);
  expect(sums).toEqual([
    ['3', 48],
    ['2', 51],
    ['1', 54],
    ['0', 59],
    ['default', 125],
  ]);
  const hints = readFileSync('content/workshop/hints/contest.md', 'utf8').matchAll(/^\d\. .*\$(\d+)\.\r?$/gm);
  expect([...hints].map(([, bill]) => Number(bill))).toEqual([59, 54, 51, 48]);
});

test('a plugin pays for the Pods that it refuses, and another seed doesn’t count', async () => {
  const refusesMl = booksAnswer
    .replace('import type { AnyPlugin }', 'import { type AnyPlugin, Status }')
    .replace(
      "name: 'Yours'",
      "$&, filter: (pod) => pod.metadata.labels?.['app'] === 'ml' ? Status.unschedulable('no') : undefined",
    );
  const seeded = booksAnswer.replace('compareSchedulers({', '$& seed: 9,');
  const rows = await ranked({ refusesMl, seeded }, false);
  expect(rows.map((row) => row.slice(0, 2))).toEqual([
    ['default', 42.4],
    // It needs one node fewer, but pays 18 for each of the two ml Pods.
    ['refusesMl', 11 + 2 * 18],
    ['seeded', 'It changes the cluster or the days, so it can’t be compared.'],
  ]);
});
