// @module-tag slow
/**
 * Tests the ranking of the workshop's scheduler contest with real runs. A plugin's bill is the cost of its
 * nodes plus fines, and the lowest wins. tests/e2e/contest.spec.ts tests the browser's sandbox.
 */
import { readFileSync } from 'node:fs';
import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { afterEach, expect, test } from 'vitest';
import { host } from '#engine';
import { withStarter } from '../../../src/browser/pages/workbench/files/with-rule.ts';
import { readComparison } from '../../../src/explain/questions/comparison.ts';
import { otherClusters } from '../../../src/generator/content/workshop/contest-clusters.ts';
import { startersOf } from '../../../src/generator/programs/starters.ts';
import { Ranking, type RankingRow } from '../../../src/workshop/instructor/ranking.ts';
import { BOOK_SOLUTION_TOTALS, CONTEST_CELL } from '../../../src/workshop/participant/contest.ts';
import { totalOf } from '../../../src/workshop/protocol/bill.ts';
import { runText } from '../../content/run-cell.ts';
import { booksAnswer, followHints, listsNames, namesNodes, original, readsPrices } from './plugins.ts';

afterEach(() => void (host.seed = 1));

async function rankPlugins(
  texts: Readonly<Record<string, string>>,
  isFinale: boolean,
): Promise<RankingRow[]> {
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

const summarizeRow = ({ submission, bills, error }: RankingRow) => [
  submission?.name ?? 'default',
  ...(bills?.map(totalOf) ?? [error]),
];

const rankAndSummarize = async (texts: Readonly<Record<string, string>>, isFinale: boolean) =>
  (await rankPlugins(texts, isFinale)).map(summarizeRow);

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

/** Plugins that add no coverage, so they're only ranked in `npm run soak`. */
const soakOnlyPlugins = ['MostAllocated', 'Save SSDs for db', 'booksAnswer', 'namesNodes'];

async function expectRanking(round: 'practice' | 'finale', all: [string, ...number[]][]): Promise<void> {
  const isTried = ([name]: [string, ...unknown[]]): boolean => isSoak || !soakOnlyPlugins.includes(name);
  const tried = Object.fromEntries(Object.entries(texts).filter(isTried));
  const rows = await rankPlugins(tried, round === 'finale');
  expect(rows.map(summarizeRow)).toEqual(all.filter(isTried));
  const solution = rows.find(({ submission }) => submission?.name === 'readsPrices')?.bill;
  expect(solution && totalOf(solution)).toBe(BOOK_SOLUTION_TOTALS[round]);
}

test('the practice round ranks the plugins by their bills on all three clusters', async () => {
  // The agenda quotes some of these totals, so update it if they change.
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

test('plugins that do well in practice also do well in the finale, unless they hard-code node names', async () => {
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

test('each contest hint lowers the plugin’s bill to the amount that the hint states', async () => {
  const rows = await rankAndSummarize(Object.fromEntries(followHints.entries()), false);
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

test('a plugin is fined for the Pods that it rejects, and isn’t ranked if it changes the seed', async () => {
  const refusesMl = booksAnswer
    .replace('import type { AnyPlugin }', 'import { type AnyPlugin, Status }')
    .replace(
      "name: 'Yours'",
      "$&, filter: (pod) => pod.metadata.labels?.['app'] === 'ml' ? Status.unschedulable('no') : undefined",
    );
  const seeded = booksAnswer.replace('compareSchedulers({', '$& seed: 9,');
  const rows = await rankAndSummarize({ refusesMl, seeded }, false);
  expect(rows.map((row) => row.slice(0, 2))).toEqual([
    ['default', 42.4],
    // This plugin needs one node fewer, but pays a fine of 18 for each of the two `ml` Pods.
    ['refusesMl', 11 + 2 * 18],
    ['seeded', 'It changes the cluster or the days, so it can’t be compared.'],
  ]);
});
