import { expect, test } from 'vitest';
import { readEnvFileValue } from '../../src/kubelet/containers/environment-file.ts';

test('a variable in an env file may be indented and followed by a comment', () => {
  expect(readEnvFileValue("  B='1'\n A='2' # two\n", 'A')).toBe('2');
});

test('a malformed env file line with a million spaces is rejected', () => {
  expect(readEnvFileValue(`${' '.repeat(1_000_000)}A`, 'A')).toBeUndefined();
});
