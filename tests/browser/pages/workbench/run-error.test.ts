import { signal } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import { debounceRunError, TYPING_PAUSE_MS } from '../../../../src/browser/pages/workbench/run-error.ts';
import type { CardResultData } from '../../../../src/browser/widgets/cell/runs.ts';

afterEach(() => void vi.useRealTimers());

function typing() {
  vi.useFakeTimers();
  const [text, result] = [signal(''), signal<CardResultData | undefined>(undefined)];
  const trouble = debounceRunError(text, result, signal(false));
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
    vi.advanceTimersByTime(TYPING_PAUSE_MS - 1);
    expect(trouble.value).toBeUndefined();
  }
  type('f(a, b)');
  vi.runAllTimers();
  expect(trouble.value).toBeUndefined();
});

test('after a pause or Run, the error stays until a run works', () => {
  const { trouble, type } = typing();
  type('f(', 'first');
  vi.advanceTimersByTime(TYPING_PAUSE_MS);
  type('f(a', 'second');
  expect(trouble.value?.message).toBe('first');
  type('f(a,', 'third', true);
  expect(trouble.value?.message).toBe('third');
  type('f(a)');
  expect(trouble.value).toBeUndefined();
});
