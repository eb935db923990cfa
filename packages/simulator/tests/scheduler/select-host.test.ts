import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { naturalLogarithm } from '../../src/plugin-api/scheduling/natural-logarithm.ts';
import { heapInit, heapPop, heapPush } from '../../src/scheduler/queue/heap.ts';
import { selectHost } from '../../src/scheduler/score.ts';
import { referenceHeapRoot } from './reference-rules.ts';

const totals = fc.array(fc.integer({ min: 0, max: 4 }), { minLength: 1, maxLength: 40 });

test('selectHost picks the highest total, and breaks ties as Go’s heap.Init does', async () => {
  await fc.assert(
    fc.property(totals, (scores) => {
      const winner = selectHost(scores);
      expect(scores[winner]).toBe(Math.max(...scores));
      expect(winner).toBe(referenceHeapRoot(scores));
    }),
  );
});

test('selectHost picks the first node if all tie, but may pick a later one in a partial tie', () => {
  expect(selectHost([5, 5, 5])).toBe(0);
  expect(selectHost([1, 1, 2, 2, 2])).toBe(3);
});

test('a heap pops in sorted order after heapInit and heapPush', async () => {
  const less = (a: number, b: number): boolean => a < b;
  await fc.assert(
    fc.property(fc.array(fc.integer()), fc.array(fc.integer()), (first, then) => {
      const heap = [...first];
      heapInit(heap, less);
      for (const item of then) heapPush(heap, item, less);
      const out: number[] = [];
      while (heap.length > 0) out.push(heapPop(heap, less) ?? Number.NaN);
      expect(out).toEqual([...first, ...then].sort((a, b) => a - b));
    }),
  );
});

test('naturalLogarithm matches Math.log to within 4e-15', () => {
  for (let x = 1; x < 20_000; x += 7) expect(Math.abs(naturalLogarithm(x) - Math.log(x))).toBeLessThan(4e-15);
});
