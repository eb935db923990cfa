/**
 * Tests `findShift`, which finds the node label that best describes where a scheduler change moved the Pods.
 * A "day" is one round in which all Pods are scheduled from scratch.
 */
import { expect, test } from 'vitest';
import type { Comparison } from '#engine';
import { describeMetricChange } from '../../../src/workbench/comparison/finding.ts';
import { findShift } from '../../../src/workbench/comparison/shift.ts';

/**
 * Describes how Pods moved in a fake comparison. Each string in `labels` has a character per node: the
 * label's value, or `-` if the node lacks it. `before` and `after` have a character per Pod: its node's
 * index, or `p` for pending.
 */
function describeShift(
  labels: Record<string, string>,
  before: string,
  after: string,
  days = 30,
): string | undefined {
  const nodes = [...(Object.values(labels)[0] ?? '')].map((_, node) => {
    const entries = Object.entries(labels).map(([label, values]) => [label, values[node]]);
    return { metadata: { labels: Object.fromEntries(entries.filter(([, value]) => value !== '-')) } };
  });
  const side = (text: string) => ({
    places: [...text].map((node) => (node === 'p' ? 'pending' : Number(node))),
  });
  const day = { without: side(before), with: side(after) };
  const shift = findShift({ nodes, pods: [], days: Array(days).fill(day) } as unknown as Comparison);
  return shift && describeMetricChange({ ...shift, figure: 'shift' }, shift);
}

test.for<[Record<string, string>, string, string, string | undefined]>([
  [{ 'x.io/spot': 'yy--' }, '0123', '0011', 'Pods on nodes with spot=y rise from 2 to 4'],
  [{ spot: 'yy--' }, '0123', '2233', 'Pods on nodes with spot=y fall from 2 to 0'],
  [{ pool: 'ab--' }, '0123', '2233', 'Pods on nodes without the label pool rise from 2 to 4'],
  [{ zone: 'abab', disk: 'hhss' }, '0123', '2223', 'Pods on nodes with disk=s rise from 2 to 4'],
  [{ pool: 'abbc', spot: 'y---' }, '0123', '0000', 'Pods on nodes with spot=y rise from 1 to 4'],
  [{ 'a.io/type': 'ab', 'b.io/type': 'cd' }, '01', '00', 'Pods on nodes with a.io/type=a rise from 1 to 2'],
  [{ 'a.io/zone': 'ab', 'b.io/zone': 'ab' }, '01', '00', 'Pods on nodes with zone=a rise from 1 to 2'],
  [{ 'kubernetes.io/hostname': 'abcdef' }, '012', '555', 'Pods on f rise from 0 to 3'],
  [{ rack: 'abcdefg', os: 'lllllll' }, '012', '555', undefined],
  [{ zone: 'aabb' }, '0123', '1032', undefined],
  [{ zone: 'aabb' }, '0123', '01pp', undefined],
])('with the labels %j, a move from %s to %s is described as: %s', ([labels, before, after, sentence]) => {
  expect(describeShift(labels, before, after)).toBe(sentence);
});

test('findShift needs more days when there are more node groups, and counts identical groups once', () => {
  const isNamed = (labels: Record<string, string>, days: number) =>
    describeShift(labels, '01', '00', days) !== undefined;
  expect([8, 9].map((days) => isNamed({ a: 'xyyyyy', b: 'vwwwww' }, days))).toEqual([false, true]);
  expect([10, 11].map((days) => isNamed({ a: 'uvwxyz' }, days))).toEqual([false, true]);
});
