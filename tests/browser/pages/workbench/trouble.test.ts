import { signal } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import { SETTLED_MS, settledTrouble } from '../../../../src/browser/pages/workbench/trouble.ts';
import type { Result } from '../../../../src/browser/widgets/cell/runs.ts';

afterEach(() => void vi.useRealTimers());

function typing() {
  vi.useFakeTimers();
  const [text, result] = [signal(''), signal<Result | undefined>(undefined)];
  const trouble = settledTrouble(text, result, signal(false));
  const type = (code: string, message?: string, wasAskedFor = false): void => {
    text.value = code;
    const outputs = message ? [{ kind: 'error', error: { name: 'SyntaxError', message } } as const] : [];
    result.value = { code, outputs, wasAskedFor };
  };
  return { trouble, type };
}

test('half-typed code never turns the headline red', () => {
  const { trouble, type } = typing();
  for (const code of ['f(', 'f(a,', 'f(a, b']) {
    type(code, 'unfinished');
    vi.advanceTimersByTime(SETTLED_MS - 1);
    expect(trouble.value).toBeUndefined();
  }
  type('f(a, b)');
  vi.runAllTimers();
  expect(trouble.value).toBeUndefined();
});

test('after a pause or Run, the error stays until a run works', () => {
  const { trouble, type } = typing();
  type('f(', 'first');
  vi.advanceTimersByTime(SETTLED_MS);
  type('f(a', 'second');
  expect(trouble.value?.message).toBe('first');
  type('f(a,', 'third', true);
  expect(trouble.value?.message).toBe('third');
  type('f(a)');
  expect(trouble.value).toBeUndefined();
});
