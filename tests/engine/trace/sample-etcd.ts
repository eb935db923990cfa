/** Compares what a running cluster's etcd holds with what the history says about that moment. */
import { expect } from 'vitest';
import { type Cluster, deepEqual, type TraceEvent } from '#engine';
import type { KeyValue } from '../../../src/engine/api/types/key-value.ts';
import type { Components } from '../../../src/engine/cluster/components.ts';
import type { KeyValueStore } from '../../../src/engine/etcd/key-value-store.ts';
import { etcdAt } from '../../../src/engine/history/history.ts';
import { privateField } from '../private-field.ts';

/** How many random positions of each run are compared. */
const POSITIONS = 200;

interface Sample {
  readonly position: number;
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
}

/** Samples etcd from now on, after each event with the same chance. The result compares the samples, and counts them. */
export function sampleEtcd(cluster: Cluster, seed = 1): () => number {
  let store: KeyValueStore | undefined;
  let state = seed;
  const below = (limit: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state % limit;
  };
  const samples: Sample[] = [];
  cluster.trace.subscribe(({ id: position }) => {
    const place = samples.length < POSITIONS ? samples.length : below(position);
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
  // The history has an untraced write from the event before it, and the sample was taken before that write.
  if (trace.untraced.some(({ after }) => after === position) || withinTransaction(trace.events, position))
    return;
  const { revision, keys } = etcdAt(trace, position);
  const kvs = [...keys.values()].map(({ event: _, ...kv }) => kv).sort((a, b) => (a.key < b.key ? -1 : 1));
  const read = { position, revision, kvs };
  // The engine's comparison is quick, and Vitest's explains a difference.
  if (!deepEqual(read, sample)) expect(read).toEqual(sample);
}

/** A transaction's writes are applied at once, and traced one by one. */
function withinTransaction(events: readonly TraceEvent[], position: number): boolean {
  const revisionOf = (event: TraceEvent | undefined): number | undefined =>
    event?.kind === 'etcd.put' || event?.kind === 'etcd.deleted' ? event.data.revision : undefined;
  const next = revisionOf(events[position]);
  const current = events[position - 1];
  if (current?.kind === 'lease.expired') return current.data.keys.length > 0;
  return next !== undefined && next === revisionOf(current);
}
