// @module-tag slow
/**
 * Tests the comparison of the engine with recordings/life, which has rollouts, deletions and node failures on
 * a real cluster. It must fail if the engine acts differently, or in another order.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Comparison } from './adapter.ts';
import { compareChanges, compareOrder, compareRequests } from './adapters/life/compare.ts';
import { play } from './adapters/life/playback.ts';
import type { RecordedRun, Recording, TimelineEntry } from './adapters/life/recording.ts';
import { firstDifference } from './difference.ts';

const read = (name: string): Recording =>
  JSON.parse(readFileSync(new URL(`recordings/life/${name}.json`, import.meta.url), 'utf8'));
const matches = ({ expected, actual }: Comparison): boolean => !firstDifference(expected, actual);

const mapTimeline = (
  run: RecordedRun,
  change: (entry: TimelineEntry) => TimelineEntry | TimelineEntry[],
): RecordedRun => ({
  ...run,
  timeline: run.timeline.flatMap(change).sort((a, b) => a.at - b.at),
});

test('compareChanges detects a missing, wrong or extra signal', async () => {
  const recording = read('deleting-nginx');
  const played = await play(recording, 1);
  const sending = (...signals: string[]): boolean => {
    const run = mapTimeline(played, (entry) =>
      entry.kind === 'signal' ? signals.map((signal) => ({ ...entry, signal })) : entry,
    );
    return matches(compareChanges(recording.runs, run));
  };
  expect(sending('SIGQUIT')).toBe(true);
  expect([sending(), sending('SIGTERM'), sending('SIGQUIT', 'SIGKILL')]).toEqual([false, false, false]);
});

test('compareOrder detects iptables rules that change before the EndpointSlice does', async () => {
  const recording = read('first-request');
  const played = await play(recording, 1);
  const early = mapTimeline(played, (entry) => (entry.kind === 'rules' ? { ...entry, at: 0 } : entry));
  expect(matches(compareOrder(recording.runs, played))).toBe(true);
  expect(matches(compareChanges(recording.runs, early))).toBe(true);
  expect(matches(compareOrder(recording.runs, early))).toBe(false);
});

test('compareOrder and compareRequests distinguish a rollout with preStop from one without', async () => {
  const [without, withPreStop] = [read('rollout-probe'), read('rollout-prestop')];
  for (const [recording, other] of [
    [without, withPreStop],
    [withPreStop, without],
  ] as const) {
    const played = await play(recording, 1);
    for (const compare of [compareOrder, compareRequests]) {
      expect(matches(compare(recording.runs, played))).toBe(true);
      expect(matches(compare(other.runs, played))).toBe(false);
    }
  }
});

test('compareRequests distinguishes a timed-out request from a refused one', async () => {
  const recording = read('first-request-no-endpoints');
  const played = await play(recording, 1);
  const silent = mapTimeline(played, (entry) =>
    entry.kind === 'request' && entry.outcome === 'refused' ? { ...entry, outcome: 'timed out' } : entry,
  );
  expect(matches(compareRequests(recording.runs, played))).toBe(true);
  expect(matches(compareRequests(recording.runs, silent))).toBe(false);
});

test('while the kubelet is down, the engine matches the recording except for a race between a taint and kube-proxy', async () => {
  const recording = read('node-dies');
  const whileDown = (run: RecordedRun): RecordedRun => {
    const end = run.timeline.findIndex((entry) => entry.kind === 'kubelet' && entry.what === 'start');
    return { ...run, timeline: run.timeline.slice(0, end) };
  };
  const runs = recording.runs.map(whileDown);
  const played = whileDown(await play(recording, 1));
  expect(matches(compareChanges(runs, played))).toBe(true);
  expect(compareOrder(runs, played).actual).toEqual({
    reversed: 'Service rejects: true, then Node node.kubernetes.io/unreachable:NoExecute: true',
  });
});
