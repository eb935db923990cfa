/** Compares snapshots of a running cluster's etcd with what `etcdAt` reconstructs from the trace. */

import type { KeyValue } from '@one-pod/simulator/api/types/key-value.ts';
import { etcdAt } from '@one-pod/simulator/history/history.ts';
import type { Components } from '@one-pod/simulator/internal/cluster/components.ts';
import type { KeyValueStore } from '@one-pod/simulator/internal/etcd/key-value-store.ts';
import { privateField } from '@one-pod/simulator/internal/tests/private-field.ts';
import { expect } from 'vitest';
import { type Cluster, deepEqual, type TraceEvent } from '#engine';

/** The maximum number of trace positions to compare in each run. */
const POSITIONS = 200;

interface Sample {
  readonly position: number;
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
}

/**
 * Starts taking snapshots of etcd after random trace events (reservoir sampling). Returns a function that
 * asserts that they match `etcdAt`, and returns the number of snapshots.
 */
export function sampleEtcd(cluster: Cluster, seed = 1): () => number {
  let store: KeyValueStore | undefined;
  let state = seed;
  const randomBelow = (limit: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state % limit;
  };
  const samples: Sample[] = [];
  cluster.trace.subscribe(({ id: position }) => {
    const place = samples.length < POSITIONS ? samples.length : randomBelow(position);
    if (place >= POSITIONS) return;
    store ??= privateField<Components>(cluster, '#components').etcd.store;
    const { kvs } = store.range({ key: '', rangeEnd: '\uffff' });
    samples[place] = { position, revision: store.revision, kvs };
  });
  return () => {
    for (const sample of samples) compare(cluster, sample);
    return samples.length;
  };
}

function compare({ trace }: Cluster, sample: Sample): void {
  const { position } = sample;
  // Skip a position that an untraced write follows: `etcdAt` includes that write, but the sample doesn't.
  if (trace.untraced.some(({ after }) => after === position) || withinTransaction(trace.events, position))
    return;
  const { revision, keys } = etcdAt(trace, position);
  const kvs = [...keys.values()].map(({ event: _, ...kv }) => kv).sort((a, b) => (a.key < b.key ? -1 : 1));
  const reconstructed = { position, revision, kvs };
  // `deepEqual` is fast, so only call `expect` to print a difference.
  if (!deepEqual(reconstructed, sample)) expect(reconstructed).toEqual(sample);
}

/** Whether the position is inside a transaction, whose writes are applied at once but traced one by one. */
function withinTransaction(events: readonly TraceEvent[], position: number): boolean {
  const revisionOf = (event: TraceEvent | undefined): number | undefined =>
    event?.kind === 'etcd.put' || event?.kind === 'etcd.deleted' ? event.data.revision : undefined;
  const next = revisionOf(events[position]);
  const current = events[position - 1];
  if (current?.kind === 'lease.expired') return current.data.keys.length > 0;
  return next !== undefined && next === revisionOf(current);
}
