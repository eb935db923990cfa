/** Helpers that extract a run's trace from its messages, and compare traces. */
import { expect } from '@playwright/test';
import type { TraceEvent } from '#engine';
import { outputLimits } from '../../src/runtime/host/limited-output.ts';
import type { RunResult } from './runtime-page.ts';

/**
 * Expects two traces to have the same JSON, and reports the first event that differs. If `events` was
 * truncated at the runtime's limit, only that many are compared.
 */
export function expectSameBytes(events: readonly TraceEvent[], all: readonly TraceEvent[]): void {
  const expected = events.length === outputLimits.events ? all.slice(0, events.length) : all;
  const first = expected.findIndex((event, index) => JSON.stringify(event) !== JSON.stringify(events[index]));
  if (first !== -1) expect(events[first], `event ${first + 1}`).toEqual(expected[first]);
  expect(JSON.stringify(events) === JSON.stringify(expected), 'the same bytes').toBe(true);
}

/** The events of the last Cluster that the run made. */
export function lastTrace(result: RunResult): TraceEvent[] {
  const traces = result.messages.flatMap((message) => (message.type === 'trace' ? message : []));
  return traces
    .slice(
      Math.max(
        0,
        traces.findLastIndex((message) => message.reset),
      ),
    )
    .flatMap(({ events }) => events);
}
