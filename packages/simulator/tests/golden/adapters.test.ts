/**
 * Tests that comparisons with recordings of a real cluster detect missing or extra behavior in the engine.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { SystemCall } from '../../src/runc/system-calls.ts';
import type { Comparison } from './adapter.ts';
import { compareStartCalls } from './adapters/runc.ts';
import { compareLanes, type LaneItem } from './adapters/story/lanes.ts';
import { hasRetries, type Recording } from './adapters/story/recording.ts';
import { firstDifference } from './difference.ts';

const read = (file: string) =>
  JSON.parse(readFileSync(new URL(`recordings/story/${file}`, import.meta.url), 'utf8'));
const matches = ({ expected, actual }: Comparison): boolean => !firstDifference(expected, actual);

describe('runc start', () => {
  const recorded = read('runc.json').containers.nginx.start.calls;
  const calls = ['execve("runc")', 'openat("exec.fifo")', 'unlinkat("exec.fifo")'].map(
    (call): SystemCall => ({ process: 'runc start', call }),
  );

  test('matches the recording if all three system calls are made', () => {
    expect(matches(compareStartCalls(calls, recorded))).toBe(true);
  });

  test('differs from the recording if system calls are missing or reordered', () => {
    const wrong = [[], ...calls.map((_, index) => calls.toSpliced(index, 1)), calls.toReversed()];
    expect(wrong.filter((actualCalls) => matches(compareStartCalls(actualCalls, recorded)))).toEqual([]);
  });
});

test('compareLanes detects a missing or extra container, even in a recording with retries', () => {
  const recording: Recording = read('scenarios/crash-exit1.json');
  const started = (name: string): LaneItem => ({ at: 100, lane: `container ${name}`, what: 'start' });
  const one = [started('app')];
  const two = [...one, started('sidecar')];
  expect(hasRetries(recording)).toBe(true);
  expect(matches(compareLanes(recording, two, two))).toBe(true);
  expect(matches(compareLanes(recording, two, one))).toBe(false);
  expect(matches(compareLanes(recording, one, two))).toBe(false);
});
