// @module-tag slow
/**
 * Checks that `compareSchedulers` and `sendEach` still print the same text and emit the same event fields. To
 * cover more fields, both recorded programs read the clock and a missing label, and the plugin also reads the
 * other nodes and the Pod's requests.
 */
import { expect, test } from 'vitest';
import { runAsBuilt } from '../content/run-cell.ts';
import { readFixtureRows } from './recordings.ts';

interface RecordedResult {
  readonly cell: string;
  readonly text: string;
  readonly printed: readonly string[];
  readonly events: readonly { readonly kind: string; readonly data: object }[];
}

test.each(readFixtureRows<RecordedResult>('c78be430/results.jsonl'))(
  '$cell from release c78be430 still gives the same output and events',
  async ({ cell, text, printed, events }) => {
    const run = await runAsBuilt(`content/cells/${cell}`, text);
    expect([run.error, run.shown]).toEqual([undefined, printed]);
    const kinds = new Set(events.map(({ kind }) => kind));
    expect(run.events.filter(({ kind }) => kinds.has(kind))).toMatchObject(events);
  },
);
