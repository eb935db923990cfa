/**
 * Tests the figures (metrics), tables and notes of a scheduler comparison, using fake results. A "day" is one
 * round of scheduling all Pods, and the two "sides" are without and with the reader's plugin. By default,
 * nodes 0 and 1 are in one zone, and nodes 2 and 3 in another.
 */
import { expect, test } from 'vitest';
import type { Comparison, DayOutcome } from '#engine';
import {
  buildSeries,
  computeFigures,
  formatShortNumber,
  verdictOf,
} from '../../../src/workbench/comparison/figures.ts';
import { describeFinding } from '../../../src/workbench/comparison/finding.ts';
import {
  appsThatAre,
  confinedApps,
  listMetricMembers,
  usedNodes,
} from '../../../src/workbench/comparison/members.ts';
import { describeAssumptions } from '../../../src/workbench/comparison/notes.ts';
import { buildCountsView, buildFindingsView, ruleNameOf } from '../../../src/workbench/comparison/summary.ts';
import { ZONE } from './objects.ts';

interface Options {
  /** Each Pod's app, separated by spaces. The app `daemon` marks a DaemonSet's Pod. */
  readonly apps?: string;
  readonly zones?: string;
  readonly prices?: readonly string[];
  readonly days?: number;
  /** The values of a custom metric, without and with the reader's plugin. */
  readonly own?: readonly [number, number];
}

/**
 * Builds a comparison from the placements without (`before`) and with (`after`) the reader's plugin. Each
 * word is a day, and the words repeat. Each character is a Pod: its node, `p` for pending, or `w` for
 * waiting, as in '0213 020p'.
 */
function buildComparison(before: string, after: string, options: Options = {}): Comparison {
  const { apps = 'auth auth cart cart', zones = 'aabb', prices = [], days = 30, own } = options;
  const cluster = {
    nodes: [...zones].map((zone, at) => ({
      metadata: { name: `n${at}`, labels: { [ZONE]: zone, price: prices[at] } },
    })),
    pods: apps.split(' ').map((app) => ({ app, isFixed: app === 'daemon' })),
  } as unknown as Comparison;
  const outcome = (side: 0 | 1, day: number): DayOutcome => {
    const all = (side ? after : before).split(' ');
    const places = [...(all[day % all.length] ?? '')].map((letter) =>
      letter === 'p' ? 'pending' : letter === 'w' ? 'waiting' : Number(letter),
    );
    const figures = { ...computeFigures(cluster, places), ...(own && { own: { waste: own[side] } }) };
    const unplaced = [{ reason: `Full on side ${side}. preemption: no.`, pods: [...places.keys()] }];
    return { places, figures, unplaced, hasPluginActed: day === 1 };
  };
  const day = (_: unknown, at: number) => ({ order: [], without: outcome(0, at), with: outcome(1, at) });
  return { ...cluster, days: Array.from({ length: days }, day) };
}

test('computeFigures ignores DaemonSet Pods, and only adds up the cost of nodes in use', () => {
  const options = { apps: 'daemon daemon auth auth cart cart ml db db', prices: ['0.1', '0.2', 'free', '7'] };
  expect(buildComparison('33012ww2p', '', options).days[0]?.without.figures).toEqual({
    pending: 1,
    waiting: 2,
    nodesInUse: 3,
    emptyNodes: 1,
    appsAtRisk: 3,
    appsInOneZone: 1,
    cost: 0.3,
  });
});

test.for<[string, string, Options, string]>([
  ['0213', '0213', {}, 'pending nodes zones'],
  ['0213', '0213', { zones: 'aaaa' }, 'pending nodes'],
  ['0213 021w', '0213', { prices: ['1'], own: [1, 1] }, 'pending waiting nodes zones cost own'],
  ['0213', '0213', { days: 0 }, 'pending nodes zones'],
])(
  'for placements from %s to %s with %j, the table has the metrics: %s',
  ([before, after, options, figures]) => {
    expect(buildSeries(buildComparison(before, after, options)).map(({ figure }) => figure)).toEqual(
      figures.split(' '),
    );
  },
);

test('verdictOf doesn’t say “better” if a few large losses cancel out many small wins', () => {
  const after = (loss: number): number[] => [...Array(28).fill(0), loss, loss];
  const verdicts = [14, 15, 16].map((loss) => verdictOf(Array(30).fill(1), after(loss)));
  expect(verdicts).toEqual(['better', 'could be chance', 'could be chance']);
});

test.for<[string, string, [number, number]]>([
  ['rises', '0000', [0, 2]],
  ['falls', '0000', [2, 0]],
  ['falls', '000p', [2, 0]],
])('both tables say that a custom metric %s, without judging it (%s)', ([text, after, own]) => {
  for (const view of [buildFindingsView, buildCountsView]) {
    const { rows } = view(buildComparison('0213', after, { own })) as {
      rows: readonly (readonly object[])[];
    };
    expect(rows.at(-1)?.at(-1)).toEqual({ text, tone: 'muted' });
  }
});

test('formatShortNumber shows fewer decimals for larger numbers', () => {
  const shown = [0.044, 0.16, 99.94, 100.4, 1234.5, -0.044, -250.2].map(formatShortNumber);
  expect(shown).toEqual(['0.04', '0.2', '99.9', '100', '1235', '-0.04', '-250']);
});

test('the table has each side’s mean and range, and the verdict', () => {
  const rowsOf = (view: object): string[][] =>
    (view as { rows: { text: string; tone?: string }[][] }).rows.map((row) =>
      row.flatMap(({ text, tone }) => (tone ? [text, tone] : text)),
    );
  const comparison = buildComparison('0213 0212', '0000 0002 0002');
  const columns = [
    { title: expect.any(String) },
    { title: 'without' },
    { title: 'with' },
    { title: 'verdict' },
  ];
  expect(buildFindingsView(comparison)).toMatchObject({
    kind: 'table',
    columns,
    title: describeFinding(comparison),
  });
  expect(rowsOf(buildFindingsView(comparison))).toEqual([
    ['Pods that don’t fit', '0', '0', 'same', 'muted'],
    ['nodes in use', '3.5 (3–4)', '1.7 (1–2)', 'better', 'good'],
    ['apps in one zone', '0', '1.3 (1–2)', 'worse', 'bad'],
  ]);
  // Unlike `buildFindingsView`, `buildCountsView` counts an app as being in one
  // zone if its second Pod has no node.
  const unfit = buildComparison('0202', '020p');
  expect([buildFindingsView, buildCountsView].map((view) => rowsOf(view(unfit))[2]?.[2])).toEqual(['0', '1']);
});

test.for([
  ['0213 021p', '0213 0213 021p', 'Every Pod fits on 20 of 30 days, and on 15 without your plugin.'],
  [
    '021p',
    '0213 021w 0213',
    'Every Pod fits on 30 of 30 days, and on 0 without your plugin. On 10 days, a Pod is still held back.',
  ],
])('for placements from %s to %s, the caption is: %s', ([before = '', after = '', caption]) => {
  expect(buildCountsView(buildComparison(before, after))).toMatchObject({ caption });
});

test('a plugin’s failure on the last day replaces every verdict', () => {
  const { days, ...rest } = buildComparison('0213', '0202', { days: 3 });
  const failed = {
    ...rest,
    days: days.map((day, at) => (at < 2 ? day : { ...day, with: { ...day.with, error: 'Oops' } })),
  };
  const message = expect.stringContaining('failed on day 3');
  expect([buildFindingsView(failed), buildCountsView(failed)]).toMatchObject([
    { title: message },
    { caption: message },
  ]);
});

test('ruleNameOf includes the plugin if it had an effect on any day', () => {
  expect(ruleNameOf({ ...buildComparison('0', '0'), isConfigured: true })).toBe('your changes');
});

test('the caption names an unscheduled app, and says how often that happens with and without the plugin', () => {
  const captionOf = (before: string, after: string) =>
    (buildFindingsView(buildComparison(before, after)) as { caption: string }).caption.replace(
      /^.*?\. ?/,
      '',
    );
  expect(captionOf('p21p', '0213 021p 021p')).toBe(
    'cart lacks a node on 20 of 30 days with your plugin, and on 30 without. Full on side 1.',
  );
  expect([captionOf('021p', '0213'), captionOf('0213', '0213')]).toEqual(['', '']);
});

test.for<[string, string, Options, string]>([
  ['0213', '0203', {}, 'Frees 1 of 4 nodes.'],
  ['0213', '0203 0202', {}, 'Frees 1–2 of 4 nodes.'],
  ['0213', '0213 0202', {}, 'Frees up to 2 of 4 nodes.'],
  ['0203', `${'0202 '.repeat(9)}0213`, {}, 'Frees 0.8 of 4 nodes on average.'],
  [
    '0213',
    '0203 0202',
    { prices: ['1', '2', '3', '4'] },
    'Frees 1–2 of 4 nodes and lowers the cost from 10 to 6 on average.',
  ],
  ['020p', '0202 0202 020p', {}, 'Makes room for cart more often.'],
  ['0213', '2031', {}, 'None of our metrics changed by more than chance.'],
  [
    '02020202',
    '00220022 00220202',
    { apps: 'a a b b c c d d' },
    'With your rule, 2–4 apps end up in one zone.',
  ],
  ['0202', '0203', {}, 'With your rule, it takes one more node.'],
  ['0202', '0203 0213', {}, 'With your rule, it takes 1–2 more nodes.'],
  ['0213', '0202', { own: [5, 2] }, '“waste” falls from 5 to 2. Frees 2 of 4 nodes.'],
  ['0202', '0213', { own: [2, 5] }, '“waste” rises from 2 to 5, and it takes 2 more nodes.'],
  ['021p', '0202', { own: [5, 2] }, '“waste” falls from 5 to 2. Makes room for cart and frees 1 of 4 nodes.'],
  ['0202', 'p1p3', { own: [2, 5] }, '“waste” rises from 2 to 5, and auth and cart lack a node.'],
  [
    '0202',
    '013p',
    { own: [2, 5] },
    '“waste” rises from 2 to 5, and cart lacks a node, and it takes one more node.',
  ],
  ['0202', 'p2pp', {}, 'With your rule, cart and auth lack a node.'],
  ['0202', 'p202 0202', {}, 'With your rule, auth often lacks a node.'],
  ['0202', 'p2p2 p202 p202', {}, 'With your rule, auth and cart often lack a node.'],
  ['0202', 'p202 02p2', { days: 8 }, 'With your rule, one Pod lacks a node.'],
  ['p202 02p2', '0202', { days: 8 }, 'Makes room for more Pods.'],
  ['0002 0200', '0202', { days: 8 }, 'Spreads more apps over zones.'],
  ['0202', '0002 0200', { days: 8 }, 'With your rule, one app ends up in one zone.'],
  ['0202', '0002', { apps: 'shop/db shop/db web web' }, 'With your rule, db ends up in one zone.'],
  ['0202', '0002', { apps: 'shop/db shop/db db db' }, 'With your rule, shop/db ends up in one zone.'],
])('for placements from %s to %s with %j, the summary is: %s', ([before, after, options, sentence]) => {
  expect(describeFinding(buildComparison(before, after, options))).toBe(sentence);
});

test('listMetricMembers sorts nodes and apps by how much they changed', () => {
  const comparison = buildComparison('0213 0212', '0101 0101 2101', { prices: ['0', '2'] });
  expect(listMetricMembers(comparison, usedNodes)).toEqual([
    { name: 'n2', note: 'b', without: 30, with: 10 },
    { name: 'n3', note: 'b', without: 15, with: 0 },
    { name: 'n0', note: 'a, $0 a day', without: 30, with: 30 },
    { name: 'n1', note: 'a, $2 a day', without: 30, with: 30 },
  ]);
  expect(listMetricMembers(comparison, confinedApps)).toEqual([
    { name: 'cart', note: '', without: 0, with: 30 },
    { name: 'auth', note: '', without: 0, with: 20 },
  ]);
  const tied = listMetricMembers(buildComparison('p213', '02pp'), appsThatAre('pending'));
  expect(tied.map(({ name, note }) => `${name}: ${note.slice(0, 14)}`)).toEqual([
    'cart: Full on side 1',
    'auth: Full on side 0',
  ]);
});

test('describeAssumptions groups unmovable Pods by reason, and lists at most five reasons', () => {
  const notesFor = (reasons: string, unusedProfiles?: string[]): string[] =>
    describeAssumptions({
      pods: [...reasons].map(
        (keptBecause, at) => ({ key: `p${at}`, keptBecause }) as Comparison['pods'][number],
      ),
      ...(unusedProfiles && { unusedProfiles }),
    });
  expect(notesFor('aba')).toEqual([
    expect.stringMatching(/^p0 and p2 stay where they run.*: a\.$/),
    expect.stringMatching(/^p1 stays where it runs.*: b\.$/),
  ]);
  expect(notesFor('abcde')).toHaveLength(5);
  expect(notesFor('abcdefg').slice(4)).toEqual([
    expect.stringContaining('p4'),
    expect.stringContaining('other reasons'),
  ]);
  expect(notesFor('', ['x', 'y'])).toEqual([expect.stringMatching(/x or y, so those profiles/)]);
});
