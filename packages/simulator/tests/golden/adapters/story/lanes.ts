/**
 * Compares a recorded list of events with the engine's. Order is only deterministic within a goroutine, so
 * the events are grouped into lanes (such as one per Pod or container), and compared lane by lane.
 */
import type { EventKind } from '../../../../src/trace/events.ts';
import type { Comparison } from '../../adapter.ts';
import { endOf, hasRetries, type Recording } from './recording.ts';

export interface LaneItem {
  /** Milliseconds since the first command. */
  readonly at: number;
  readonly lane: string;
  readonly what: unknown;
}

/**
 * Extra engine events this close to the recording's end are ignored, as the real ones may have come later.
 */
const CUT_OFF_MS = 1_000;

export function compareLanes(
  recording: Recording,
  expected: readonly LaneItem[],
  actual: readonly LaneItem[],
  confirms: readonly EventKind[] = [],
): Comparison {
  const deduplicate = hasRetries(recording);
  const end = endOf(recording) - CUT_OFF_MS;
  const recorded = groupByLane(expected, deduplicate);
  const engineLanes = groupByLane(actual, deduplicate);
  for (const [lane, items] of Object.entries(engineLanes)) {
    const recordedCount = recorded[lane]?.length ?? 0;
    while (items.length > recordedCount && (items.at(-1)?.at ?? 0) > end) items.pop();
    if (items.length === 0) delete engineLanes[lane];
  }
  return {
    expected: withoutTimes(recorded),
    actual: withoutTimes(engineLanes),
    confirms: expected.length > 0 ? confirms : [],
  };
}

/** Groups items by lane. `deduplicate` drops repeated items, because the number of retries is random. */
function groupByLane(items: readonly LaneItem[], deduplicate: boolean): Record<string, LaneItem[]> {
  const lanes: Record<string, LaneItem[]> = {};
  const seen = new Set<string>();
  for (const item of items) {
    const text = `${item.lane} ${JSON.stringify(sortedKeys(item.what))}`;
    if (deduplicate && seen.has(text)) continue;
    seen.add(text);
    (lanes[item.lane] ??= []).push(item);
  }
  return lanes;
}

const withoutTimes = (lanes: Readonly<Record<string, readonly LaneItem[]>>): unknown =>
  Object.fromEntries(Object.entries(lanes).map(([lane, items]) => [lane, items.map(({ what }) => what)]));

function sortedKeys(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sortedKeys);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, item]) => [key, sortedKeys(item)]),
  );
}
