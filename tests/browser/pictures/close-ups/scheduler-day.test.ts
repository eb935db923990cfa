/**
 * Tests how the Filter and Score pictures describe a reader's plugin, for one Pod and over 30 busy days
 * (rounds in which all Pods are scheduled from scratch).
 */

import { fewUnlessSoak, isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { describe, expect, test } from 'vitest';
import { withStarter } from '../../../../src/browser/pages/workbench/files/with-rule.ts';
import {
  BUSY_DAY,
  type CloseUp,
  VIEW_SEPARATOR,
} from '../../../../src/browser/pictures/close-ups/close-up.ts';
import {
  attemptsOf,
  buildDayRun,
} from '../../../../src/browser/pictures/close-ups/steps/scheduling/day/attempts.ts';
import { shortenNames } from '../../../../src/browser/pictures/close-ups/steps/scheduling/day/columns.ts';
import type { DayFacts } from '../../../../src/browser/pictures/close-ups/steps/scheduling/day/facts.ts';
import { BOOK_DIGEST } from '../../../../src/browser/pictures/close-ups/steps/scheduling/day/goal.ts';
import { closeUp as lesson } from '../../../../src/browser/pictures/close-ups/steps/score.tsx';
import { closeUp as filter } from '../../../../src/browser/pictures/close-ups/workbench/filter.tsx';
import { closeUp as score } from '../../../../src/browser/pictures/close-ups/workbench/score.tsx';
import { readComparison } from '../../../../src/explain/questions/comparison.ts';
import { readCycles } from '../../../../src/explain/questions/scheduling.ts';
import { codeSolution, withPlugin } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { filterAnswers, scoreAnswers } from '../../../../src/generator/content/workshop/scheduler-answers.ts';
import { startersOf } from '../../../../src/generator/programs/starters.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';
import { cloudExport } from '../../../engine/workbench/comparison/clusters.ts';
import { draw, play, programOf, runText } from './play.ts';

const steps = { filter, score } as unknown as Record<'filter' | 'score', CloseUp<{ day: DayFacts }>>;
const RETURN = 'return node.name === favorite ? 100 : 0;';
const threeDays = ['  figures,', 'figures, days: 3,'] as const;
const scoring = (points: string, isOnDays = true) =>
  codeSolution({ yourWeight: 1 }, [RETURN, `return ${points};`], ...(isOnDays ? [threeDays] : []));
const textOf = (change: ReturnType<typeof codeSolution>): string => change(programOf(score), score.settings);
const share = 'node.requested.milliCpu / node.allocatable.milliCpu';
/** Returns code for a pseudorandom number below `bound`: a hash of the Pod, the node, its Pods and `seed`. */
const pseudoRandomCode = (seed: number, bound: number): string =>
  `([...pod.metadata.name + node.name + node.pods.map((p) => p.metadata.name)].reduce((h, c) => Math.imul(h ^ c.charCodeAt(0), 2654435761) >>> 3, ${seed}) % ${bound})`;

test.each([
  [`100 * ${share}`, false, 'more of its CPU and memory stay free. Your plugin gave every node 0.'],
  ["node.name === 'node-3' ? 9 : 0", false, 'preferred node-3, but not by enough. node-1 still wins.'],
  ["node.name === 'node-1' ? 9 : 0", false, 'backed node-1, which would have won anyway.'],
  ["node.name === 'node-2' ? 3 : 0", false, 'wins a tie with'],
  [`Math.round(100 * ${share})`, true, 'After 3 days, none of our metrics changed by more than chance.'],
  ['state.handle.nodes().length', true, 'Your plugin preferred no node.'],
  ['2000', true, 'Your plugin failed on day 1'],
])('the caption describes the effect of the score %s (busy days: %s)', async (points, isOnDays, expected) => {
  expect((await play(isOnDays ? score : lesson, scoring(points, isOnDays))).caption).toMatch(expected);
});

test.each(Object.values(steps))('$program has the sample cluster that the goals expect', async (step) => {
  const { facts, html } = await play(step, codeSolution({}, threeDays));
  expect(facts.day).toMatchObject({ digest: BOOK_DIGEST, hasMovedPods: false, arrivals: 20 });
  expect(html).not.toMatch(/data-setting="(?:taintWeight|favorite|cpu)"/);
});

const HEADROOM = `filter: (pod, node, { podRequests }) =>
  node.requested.milliCpu + podRequests.milliCpu > 0.8 * node.allocatable.milliCpu ? Status.unschedulable('full') : undefined`;

test.each([
  ['ruled out node-1 and node-5. No node is left for ml-1.', HEADROOM, 'default/ml-1', 5],
  ['was never called, as no node got that far. No node is left for ml-2.', 'filter() {}', 'default/ml-2', 1],
  ['let every node through that it saw.', 'filter() {}', 'default/ml-1', 5],
  ['skipped this Pod.', 'preFilter: () => Status.skip(), filter() {}', 'default/web-1', 1],
  ['was never called to filter a node, so no Pod moved.', 'score: () => 0', BUSY_DAY, 1],
])('the Filter caption says: Your plugin %s', async (expected, methods, subject, day) => {
  const plugin = `import { Status } from '#engine';\nexport const plugin = { name: 'Yours', ${methods} };\n`;
  const program = withFile(programOf(filter), 'plugin.ts', plugin).replace('  figures,', `days: ${day},`);
  const { caption } = draw(filter, await runText(program), {
    subject: subject + VIEW_SEPARATOR + day,
    program,
  });
  expect(caption).toContain(`Your plugin ${expected}`);
});

test('selecting a day draws it, and each Pod’s details show that day’s decision', async () => {
  const run = await runText(textOf(codeSolution({}, threeDays)));
  const [first, third] = ['1 cpu', '3 memory'].map(
    (view) => draw(score, run, { subject: BUSY_DAY + VIEW_SEPARATOR + view }).facts.day,
  );
  expect(third).toMatchObject({ number: 3, resource: 'memory' });
  expect(third?.blocks.with.map(({ title }) => title)).not.toEqual(
    first?.blocks.with.map(({ title }) => title),
  );
  for (const { pod, title, column } of third?.blocks.with ?? []) {
    const { facts, text } = draw(score, run, { subject: `${pod}${VIEW_SEPARATOR}3` });
    if (column === 'pending') expect(text).toContain('6 Insufficient cpu');
    else expect(title).toBe(`${facts.pod}: ${facts.winner}`);
  }
});

test.each([
  [12, 0],
  [13, 26],
])('%i nodes are drawn as %i tiles, with the scarcest resource', async (nodes, tiles) => {
  const { facts, html } = await play(score, () =>
    withFile(
      textOf(scoring('100 * Math.sign(node.pods.length - 1)')),
      'cluster.yaml',
      cloudExport(nodes, 22),
    ),
  );
  const drawn = (state: string): number =>
    html.split('viewBox="0 0 540')[1]?.split('</svg')[0]?.split(`data-node="${state}"`).length ?? 0;
  const { without = [], with: yours = [] } = facts.day?.figures ?? {};
  expect(drawn('used') + drawn('empty') - 2).toBe(tiles);
  if (tiles) expect(drawn('empty') - 1).toBe(Number(without[0]?.emptyNodes) + Number(yours[0]?.emptyNodes));
  expect(facts.day?.resources).toEqual(['memory', 'cpu']);
});

test('selecting a metric lists its Pods, with the scheduler’s reason', async () => {
  const run = await runText(textOf(codeSolution({}, threeDays)));
  const { facts, text } = draw(score, run, { subject: `${BUSY_DAY}${VIEW_SEPARATOR}1 cpu 0` });
  expect(facts.day?.open?.members).toMatchObject([{ name: 'ml', without: 3, with: 3 }]);
  expect(text).toContain('6 Insufficient cpu');
});

test('GPUs are listed after CPU if only some nodes have them', async () => {
  const node = (name: string, more = ''): string =>
    `{ apiVersion: v1, kind: Node, metadata: { name: ${name} }, status: { allocatable: { cpu: 8, ${more} } } }`;
  const pod = (name: string, gpus: number): string =>
    `{ apiVersion: v1, kind: Pod, metadata: { name: ${name} }, spec: { containers: [{ name: a, image: a, resources: { limits: { cpu: 1, nvidia.com/gpu: ${gpus} } } }] } }`;
  const objects = [node('plain'), node('gpu', 'nvidia.com/gpu: 4'), pod('train', 3), pod('serve', 1)];
  const run = await runText(withFile(textOf(scoring('1')), 'cluster.yaml', objects.join('\n---\n')));
  const { facts } = draw(score, run);
  expect(facts.day?.resources).toEqual(['cpu', 'nvidia.com/gpu']);
  const { facts: gpus, text } = draw(score, run, { subject: `${BUSY_DAY}${VIEW_SEPARATOR}1 nvidia.com/gpu` });
  const drawn = gpus.day?.blocks.with.map(({ title, amount }) => `${title}, ${amount}`);
  expect(drawn?.toSorted()).toEqual(['serve: gpu, 1', 'train: gpu, 3']);
  expect(text).toContain('GPU');
});

test.each([
  ['ip-10-0-1-108.ec2.internal ip-10-0-2-15.ec2.internal', '108 15'],
  ['ip-10-0-1-15.ec2.internal ip-10-0-2-15.ec2.internal', '1-15 2-15'],
  ['gke-shop-pool-1a2b3c4d-x7k2 gke-shop-pool-1a2b3c4d-9fqz', 'x7k2 9fqz'],
  ['aks-main-12345678-vmss000000 aks-main-12345678-vmss00000a', '0 a'],
])('the node names %s are shortened to %s', (names, short) => {
  expect(shortenNames(names.split(' ')).join(' ')).toBe(short);
});

describe('comparing schedulers over all 30 days', { tags: ['slow'] }, () => {
  test.each([
    ...filterAnswers.map((answer) => ['filter', answer] as const),
    ...scoreAnswers.map((answer) => ['score', answer] as const),
  ])('solution %# meets the last goal of the %s workbench', async (step, answer) => {
    const { isGoalMet, hint } = await play(steps[step], withPlugin(answer), steps[step].goals.length - 1);
    expect(isGoalMet, hint).toBe(true);
  });

  test('a goal needs 27 successful days on the sample cluster, in a complete and repeatable run', async () => {
    const { day } = (await play(steps.score, withPlugin(scoreAnswers[1]))).facts;
    const isMet = (change: Partial<DayFacts>) => steps.score.goals[1]?.isMet({ day: { ...day, ...change } });
    const spoiled = (count: number): Partial<DayFacts> => ({
      figures: {
        ...day.figures,
        with: day.figures.with.map((each, at) => ({ ...each, pending: Number(at < count) })),
      },
    });
    expect(isMet(spoiled(3))).toBe(true);
    for (const change of [
      spoiled(4),
      { digest: '0' },
      { plannedDays: 60 },
      { repeats: false },
      { repeats: undefined },
    ])
      expect(isMet(change)).toBe(false);
  });

  const weights = fewUnlessSoak([4, 3, 2, 1], 1);
  test.each(weights)('random and constant plugins meet no goal, at weight %i', async (seed) => {
    for (const points of [pseudoRandomCode(seed, 101), '100']) {
      const change = codeSolution({ yourWeight: seed }, [RETURN, `return ${points};`]);
      for (const goal of [0, 1]) expect((await play(score, change, goal)).isGoalMet).toBe(false);
    }
    const change = codeSolution({}, [
      "node.labels['disk'] === 'broken'",
      `${pseudoRandomCode(seed, 1 + seed)} === 0`,
    ]);
    expect((await play(filter, change)).isGoalMet).toBe(false);
  });

  const improves: Readonly<Record<string, string>> = {
    'Keep db on SSDs': 'db Pods on HDDs',
    'Avoid the costliest node': 'cost',
    'Keep api away from db': 'nodes with both apps',
    'Pack tightly': 'nodes in use',
    'Prefer cheap nodes': 'cost',
    'Save SSDs for db': 'db Pods on HDDs',
    MostAllocated: 'nodes in use',
  };
  test.each(
    Object.values(steps).flatMap((step) => startersOf(step.program).map((starter) => ({ step, starter }))),
  )(
    'the starter $starter.title improves its metric, but doesn’t meet the goal',
    async ({ step, starter }) => {
      const { facts, isGoalMet, caption } = await play(
        step,
        (text) => withStarter(text, { original: text, places: step.settings }, starter),
        step.goals.length - 1,
      );
      const row = facts.day.series.find(({ name }) => name === improves[starter.title]);
      expect(row?.verdict).toBe(row?.figure === 'own' ? 'falls' : 'better');
      expect(facts.day.ruleName).toBe(
        starter.title === 'MostAllocated' ? 'your configuration' : 'your plugin',
      );
      expect(caption).toMatch(/frees|lowers|falls/i);
      expect(isGoalMet).toBe(false);
    },
  );
});

test('Score captions agree with the nodes’ actual scores, for random plugins', {
  tags: ['slow'],
}, async () => {
  const seen = new Set<number>();
  for (let seed = 1; seed <= 24; seed++) {
    const points = pseudoRandomCode(seed, [1, 2, 3, 10, 101][seed % 5] ?? 1);
    const program = textOf(
      codeSolution(
        { yourWeight: 1 + (seed % 4) },
        [RETURN, `return ${points};`],
        ['  figures,', `days: 1, seed: ${seed},`],
      ),
    );
    const run = await runText(program);
    const day = buildDayRun(readComparison(run) ?? expect.unreachable(), attemptsOf(run, 1));
    for (const { pod, scored, selected } of readCycles(day)) {
      if (!scored || !selected) continue;
      const { nodes, totals, plugins } = scored.data;
      const { normalized = [], weight = 0 } = plugins.find(({ plugin }) => plugin === 'Yours') ?? {};
      const total = (node: string): number => totals[nodes.indexOf(node)] ?? Number.NaN;
      const pluginPoints = (node: string): number => weight * (normalized[nodes.indexOf(node)] ?? Number.NaN);
      const rest = (node: string): number => total(node) - pluginPoints(node);
      const best = (of: typeof total): string[] =>
        nodes.filter((node) => of(node) === Math.max(...nodes.map(of)));
      const won = selected.data.node;
      const winsAnyway = best(rest).join() === won;
      const claims: [string, (...words: string[]) => boolean][] = [
        [
          `^${won} wins a tie with (.*)\\.`,
          (others) =>
            best(total).every(
              (node, _, all) =>
                node === won || others.includes(node) || others === `${all.length - 1} other nodes`,
            ),
        ],
        [
          `^${won} beats (\\S+) by (\\d+) points?, thanks to your plugin`,
          (rival, lead) =>
            pluginPoints(won) > pluginPoints(rival) &&
            rest(rival) > rest(won) &&
            total(won) - total(rival) === Number(lead),
        ],
        [
          `broke a tie between ${won} and (.*)\\.`,
          (rival) =>
            pluginPoints(won) > pluginPoints(rival) &&
            [won, rival].every((node) => best(rest).includes(node)),
        ],
        [`backed ${won}, which would have won anyway`, () => winsAnyway && best(pluginPoints).includes(won)],
        [
          `preferred (\\S+), but not by enough. ${won} still`,
          (favorite) => winsAnyway && pluginPoints(favorite) > pluginPoints(won),
        ],
        [
          `gave every node (\\d+). ${won} wins`,
          (each) => normalized.every((value) => value === Number(each)),
        ],
      ];
      const { caption } = draw(score, run, { subject: pod, program });
      const index = claims.findIndex(([pattern, holds]) => {
        const match = new RegExp(pattern).exec(caption);
        return match && holds(...match.slice(1));
      });
      expect(index, `seed ${seed}, ${pod}: ${caption}`).not.toBe(-1);
      expect(index === 0, caption).toBe(best(total).length > 1);
      seen.add(index);
    }
    if (seed >= 5 && seen.size === 6 && !isSoak) break;
  }
  expect(seen.size).toBe(6);
});
