import { expect, test, vi } from 'vitest';
import { memoized } from '../../src/sim/memoized.ts';

test('memoized returns the cached result for a repeated argument', () => {
  const split = memoized((text) => text.split('/'));
  expect(split('a/b')).toEqual(['a', 'b']);
  expect(split('a/b')).toBe(split('a/b'));
});

test('memoized skips long arguments, and limits the size of its cache', () => {
  const length = vi.fn((text: string) => text.length);
  const remembered = memoized(length);
  const long = 'x'.repeat(5_000);
  expect([remembered(long), remembered(long)]).toEqual([5_000, 5_000]);
  expect(length).toHaveBeenCalledTimes(2);

  for (let count = 0; count <= 500; count++) remembered(String(count));
  length.mockClear();
  remembered('0');
  expect(length).toHaveBeenCalledOnce();
});
