import { expect, test } from 'vitest';
import { lastFrame } from '../../../../src/browser/state/terminal/watch-frames.ts';
import { splitAtRepeats } from '../../../../src/browser/widgets/terminal/repeats.ts';

const times = (count: number, lines: readonly string[]): string[] =>
  Array.from({ length: count }, () => lines).flat();

test('a repeating group of lines is shown once, and the surrounding lines stay', () => {
  const round = ['evicting pod a', 'error when evicting a', 'evicting pod b', 'error when evicting b'];
  expect(splitAtRepeats(['node cordoned', ...times(175, round), 'timed out'])).toEqual([
    { lines: ['node cordoned', ...round], isRepeat: false },
    { lines: times(174, round), isRepeat: true },
    { lines: ['timed out'], isRepeat: false },
  ]);
});

test('a few repeats, and two objects with the same fields, aren’t folded', () => {
  const fields = Array.from({ length: 20 }, (_, index) => `  field${index}: 1`);
  for (const lines of [times(16, ['ok']), ['- name: a', ...fields, '- name: b', ...fields]])
    expect(splitAtRepeats(lines)).toEqual([{ lines, isRepeat: false }]);
});

test('only the output of watch is cut to its last frame', () => {
  const output = 'Every 2.0s: date\n\n1\nEvery 2.0s: date\n\n2\n';
  expect(lastFrame('watch date', output)).toBe('Every 2.0s: date\n\n2\n');
  expect(lastFrame('kubectl logs clock', output)).toBeUndefined();
});
