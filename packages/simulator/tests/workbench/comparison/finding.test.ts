/** Tests the sentences that summarize a scheduler comparison, using fake results. */
import { expect, test } from 'vitest';
import type { Comparison, DayOutcome } from '#engine';
import { computeFigures } from '../../../src/workbench/comparison/figures.ts';
import { describeFinding } from '../../../src/workbench/comparison/finding.ts';
import { analyzeComparison } from '../../../src/workbench/comparison/result.ts';
import { describeHarms } from '../../../src/workbench/comparison/warning.ts';

/**
 * Builds a 30-day comparison from the placements without (`before`) and with (`after`) the reader's rule.
 * Each word is a day, and the words repeat. Each character is a Pod: its node, `p` for pending, or `w` for
 * waiting, as in '0213 020p'. Nodes 0 and 1 are in one zone, and nodes 2 and 3 in another.
 */
function comparisonFor(
  before: string,
  after: string,
  apps = 'shop/auth shop/auth cart cart',
  price?: string,
): Comparison {
  const nodes = [...'aabb'].map((zone) => ({
    metadata: { labels: { 'topology.kubernetes.io/zone': zone, price } },
  }));
  const cluster = { nodes, pods: apps.split(' ').map((app) => ({ app })) } as unknown as Comparison;
  const outcome = (days: string, day: number): DayOutcome => {
    const letters = [...(days.split(' ')[day % days.split(' ').length] ?? '')];
    const places = letters.map((letter) =>
      letter === 'p' ? 'pending' : letter === 'w' ? 'waiting' : Number(letter),
    );
    return { places, figures: computeFigures(cluster, places), hasPluginActed: true };
  };
  const days = Array.from({ length: 30 }, (_, day) => ({
    order: [],
    without: outcome(before, day),
    with: outcome(after, day),
  }));
  return { ...cluster, days };
}

const findingFor = (...args: Parameters<typeof comparisonFor>): string =>
  describeFinding(comparisonFor(...args));

test.for([
  ['0213', '0213', 'After 30 days, every metric is the same on both sides.'],
  ['0213 0202', '0202 0213', 'None of our metrics changed by more than chance.'],
  ['0213', '0202', 'Frees 2 of 4 nodes.'],
  ['0213', '0000', 'Frees 3 of 4 nodes, but auth and cart end up in one zone.'],
  ['0213', '0213 0213 0013', 'Frees a node on 10 of 30 days, but auth often ends up in one zone.'],
  ['0000', '0213', 'Spreads auth and cart over zones, but it takes 3 more nodes.'],
  ['020p', '0202', 'Makes room for cart.'],
  ['021p', '0212 0212 0202', 'Makes room for cart, and on 10 of 30 days also frees a node.'],
  ['020w', '0202', 'Holds back fewer Pods.'],
  ['0213', '020p', 'With your rule, cart lacks a node.'],
  ['020p', '02pp', 'With your rule, more cart Pods lack a node.'],
  ['0202', `020p 020w${' 0202'.repeat(4)}`, 'With your rule, fewer Pods get a node.'],
  ['0202', '020w', 'With your rule, Pods are held back.'],
  ['0202', '0202 0203', 'With your rule, it takes one more node on 15 of 30 days.'],
])('a change of placements from %s to %s is summarized as: %s', ([before = '', after = '', sentence]) => {
  expect(findingFor(before, after)).toBe(sentence);
});

test('the summary includes the cost, and the namespace if two apps share a name', () => {
  expect(findingFor('0213', '0002', 'a/db a/db b/db b/db', '5')).toBe(
    'Frees 2 of 4 nodes and lowers the cost from 20 to 10, but a/db ends up in one zone.',
  );
});

const thenFine = (days: string): string => days + ' 0213'.repeat(29);
const NEVER = 'That never happens without your rule.';

test.for<[string, string, string, string[]]>([
  ['0213', thenFine('02pp'), `cart lacks a node on 1 of 30 days. ${NEVER}`, ['pending']],
  [
    '0213',
    thenFine('p21p 021w'),
    `cart lacks a node on 2 of 30 days, and auth on 1. ${NEVER}`,
    ['pending', 'waiting'],
  ],
  ['p213', thenFine('021p'), `cart lacks a node on 1 of 30 days. ${NEVER}`, ['pending']],
  ['0213', '021p', `cart lacks a node on 30 of 30 days. ${NEVER}`, ['pending']],
  [thenFine('021w'), thenFine('0213 021p 021p'), '', []],
  ['0213', thenFine('0113 0113'), `auth ends up in one zone on 2 of 30 days. ${NEVER}`, ['zones']],
  ['0213', thenFine('0113 0223'), '', []],
  [thenFine('0113'), thenFine('0113 0113'), '', []],
])(
  'the warning lists harm that only happens with the reader’s rule, however rare (%#)',
  ([before, after, warning, figures]) => {
    const comparison = comparisonFor(before, after);
    const { harms, rows } = analyzeComparison(comparison);
    expect(describeHarms(comparison, harms)).toBe(warning);
    expect(rows.filter(({ hasHarm }) => hasHarm).map(({ figure }) => figure)).toEqual(figures);
  },
);

test('the warning names three apps, and counts the rest', () => {
  const comparison = comparisonFor('00000', 'ppppp ppp00 p0000', 'a b c d e');
  expect(describeHarms(comparison, analyzeComparison(comparison).harms)).toBe(
    `a lacks a node on 30 of 30 days, b on 20, c on 20, and 2 more apps on up to 10. ${NEVER}`,
  );
});
