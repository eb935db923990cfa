// @module-tag slow
/** The ranking of step 14's plugins, with real runs. tests/e2e/contest.spec.ts has the sandbox. */
import { effect } from '@preact/signals';
import { expect, test, vi } from 'vitest';
import type { Comparison } from '#engine';
import { Ranking } from '../../../../src/browser/pages/class/ranking.ts';
import { comparisonOf } from '../../../../src/explain/questions/comparison.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { runText } from '../../../content/run-cell.ts';
import { good, original, scoring } from './plugins.ts';

function contest(texts: Readonly<Record<string, string>>) {
  const submissions = Object.keys(texts).map((name, id) => ({ id, name, participant: id, cell: '', at: 0 }));
  const ownText = vi.fn(async () => original);
  const run = vi.fn(async (text: string) => {
    const ran = await runText(text);
    return comparisonOf(ran) ?? { error: String(ran.error?.message) };
  });
  const fetchText = async (id: number) => ({ text: Object.values(texts)[id] ?? '' });
  const ranking = new Ranking({ original, ownText, fetchText, run, parallelism: 1 });
  const rows = () =>
    ranking
      .rows(submissions)
      .map(({ submission, place, error }) => [submission?.name ?? 'default', place ?? error]);
  return { ranking, ownText, run, rows, start: () => ranking.run(submissions) };
}

test('the days count first and then the cost, and another cluster or seed doesn’t help', async () => {
  const { start, rows, run } = contest({
    throws: scoring("throw new Error('no idea');"),
    constant: withFile(scoring('return 50;'), 'cluster.yaml', 'my own'),
    seeded: good.replace('compareSchedulers({', '$& seed: 9,'),
    short: good.replace('compareSchedulers({', '$& days: 1,'),
    good,
    // Its cost is below the default's, but it only ever leaves one node empty.
    thrifty: scoring("return node.name === 'node-1' ? 0 : 100;"),
  });
  expect(run).not.toHaveBeenCalled();
  await start();
  const changed = expect.stringContaining('changes the cluster or the days');
  expect(rows()).toEqual([
    ['good', 1],
    ['thrifty', 2],
    ['default', 3],
    ['constant', 3],

    ['throws', expect.stringContaining('no idea')],
    ['seeded', changed],
    ['short', changed],
  ]);
});

test('costs that round to the same cent share a place', async () => {
  const { start, rows, run } = contest({ close: original, cheaper: original });
  for (const cost of [2.004, 2.001, 1.99]) {
    const outcome = { figures: { cost } };
    run.mockResolvedValueOnce({ days: [{ without: outcome, with: outcome }] } as unknown as Comparison);
  }
  await start();
  expect(rows()).toEqual([
    ['cheaper', 1],
    ['default', 2],
    ['close', 2],
  ]);
});

test('Stop keeps the finished rows, Run goes on, and a changed cluster starts over', async () => {
  const { ranking, start, rows, run, ownText } = contest({ good, original });
  const stop = effect(() => void (rows()[0]?.[0] === 'good' && ranking.running.peek()?.abort()));
  await start();
  stop();
  expect(rows()).toEqual([
    ['good', 1],
    ['default', 2],
    ['original', undefined],
  ]);
  await start();
  expect(run).toHaveBeenCalledTimes(3);
  ownText.mockResolvedValue(withFile(original, 'cluster.yaml', 'kind: ['));
  await start();
  expect(ranking.trouble.value).toContain('on your cluster');
  expect(rows().map(([, place]) => place)).toEqual([undefined, undefined, undefined]);
});
