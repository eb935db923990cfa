/**
 * Tests `isLeanDay`, which checks whether a round of scheduling meets an exercise's goal: all Pods fit, two
 * nodes stay empty, and each app with replicas is in two zones.
 */

import { computeFigures } from '@one-pod/simulator/workbench/comparison/figures.ts';
import { expect, test } from 'vitest';
import { isLeanDay } from '../../../src/explain/questions/comparison.ts';

const cluster = {
  nodes: [...'aabb'].map((zone) => ({ metadata: { labels: { 'topology.kubernetes.io/zone': zone } } })),
  pods: [{ app: 'web' }, { app: 'web' }, { app: 'job' }],
} as unknown as Parameters<typeof computeFigures>[0];

test.each<[string, boolean, Parameters<typeof computeFigures>[1]]>([
  ['web in two zones, and a single Pod in one', true, [0, 2, 0]],
  ['web on two nodes of one zone', false, [0, 1, 0]],
  ['only one empty node', false, [0, 2, 1]],
  ['a Pod that doesn’t fit', false, [0, 2, 'pending']],
  ['a Pod that’s held back', false, [0, 2, 'waiting']],
])('with %s, isLeanDay is %s', (_, counts, places) => {
  expect(isLeanDay(computeFigures(cluster, places))).toBe(counts);
});
