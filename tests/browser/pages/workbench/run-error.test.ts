import { signal } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import { debounceRunError } from '../../../../src/browser/pages/workbench/run-error.ts';
import type { CardResultData } from '../../../../src/browser/state/run/card-result.ts';
import { TYPING_PAUSE_MS } from '../../../../src/browser/widgets/cell/kind.ts';

afterEach(() => void vi.useRealTimers());

function createFakeEditor() {
  vi.useFakeTimers();
  const [text, result] = [signal(''), signal<CardResultData | undefined>(undefined)];
  const runError = debounceRunError(text, result, signal(false));
  const type = (code: string, brokenFile?: string, wasAskedFor = false): void => {
    text.value = code;
    const outputs = brokenFile
      ? [{ kind: 'error', error: { name: 'SyntaxError', message: 'unfinished', file: brokenFile } } as const]
      : [];
    result.value = { code, outputs, wasAskedFor };
  };
  return { runError, type };
}

test('no error is shown while the reader keeps typing', () => {
  const { runError, type } = createFakeEditor();
  for (const code of ['f(', 'f(a,', 'f(a, b']) {
    type(code, 'plugin.ts');
    vi.advanceTimersByTime(TYPING_PAUSE_MS - 1);
    expect(runError.value).toBeUndefined();
  }
  type('f(a, b)');
  vi.runAllTimers();
  expect(runError.value).toBeUndefined();
});

test('an error appears after a pause or a click on Run, and stays until a run succeeds', () => {
  const { runError, type } = createFakeEditor();
  type('f(', 'first.yaml');
  vi.advanceTimersByTime(TYPING_PAUSE_MS);
  type('f(a', 'second.yaml');
  expect(runError.value?.headline).toBe('Your first.yaml has an error.');
  type('f(a,', 'third.yaml', true);
  expect(runError.value?.headline).toBe('Your third.yaml has an error.');
  type('f(a)');
  expect(runError.value).toBeUndefined();
});
