import { expect, test } from 'vitest';
import { numFeasibleNodesToFind } from '../../src/scheduler/filter.ts';
import { nodesToFind } from './reference-rules.ts';

test.each([
  [99, 99],
  [200, 100],
  [1000, 420],
  [5000, 500],
  [6000, 300],
])('by default, the search among %i nodes stops when %i fit', (nodeCount, wanted) => {
  expect(numFeasibleNodesToFind(0, nodeCount)).toBe(wanted);
});

test.each([0, 1, 30, 100])(
  'with percentageOfNodesToScore %i, numFeasibleNodesToFind matches the reference',
  (percentage) => {
    const sizes = Array.from({ length: 7000 }, (_, nodeCount) => nodeCount);
    const differs = (size: number): boolean =>
      numFeasibleNodesToFind(percentage, size) !== nodesToFind(percentage, size);
    expect(sizes.filter(differs)).toEqual([]);
  },
);
