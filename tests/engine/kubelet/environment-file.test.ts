import { expect, test } from 'vitest';
import { readEnvFileValue } from '../../../src/engine/kubelet/containers/environment-file.ts';

test('a variable may be indented and have a comment', () => {
  expect(readEnvFileValue("  B='1'\n A='2' # two\n", 'A')).toBe('2');
});

test('a line with a million spaces is refused', () => {
  expect(readEnvFileValue(`${' '.repeat(1_000_000)}A`, 'A')).toBeUndefined();
});
