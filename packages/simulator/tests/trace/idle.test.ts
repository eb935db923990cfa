import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { findIdleWork } from '../../src/trace/idle.ts';

test('findIdleWork groups only Lease renewals and container polls that found no change', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', phase: 'Running' });
  const lastBusyId = cluster.trace.length;
  await cluster.sleep('25s');
  const { events } = cluster.trace;
  const { stretches, folded } = findIdleWork(events);
  const idle = events.filter(({ id }) => folded.has(id) || stretches.has(id));
  expect(idle.length).toBeGreaterThan(20);
  expect(idle.filter((event) => event.id <= lastBusyId)).toMatchObject([
    { kind: 'pleg.checked', data: { changed: 0 } },
  ]);
  expect([...stretches.values()].reduce((sum, count) => sum + count, 0)).toBe(idle.length);
  const writtenKeys = (about: typeof events) =>
    about.flatMap((event) => (event.kind === 'etcd.put' ? [event.data.key] : []));
  expect(writtenKeys(idle).every((key) => key.startsWith('/registry/leases/'))).toBe(true);
  const rest = events.filter((event) => !idle.includes(event));
  expect(writtenKeys(rest).some((key) => key.startsWith('/registry/leases/'))).toBe(false);
});

test('findIdleWork finds nothing in a run without periodic work', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run nginx --image nginx');
  expect(findIdleWork(cluster.trace.events)).toEqual({ stretches: new Map(), folded: new Set() });
});

test('after the first minute, a Lease renewal adds only three trace events', async () => {
  const cluster = new Cluster({ nodes: [{ name: 'only' }] });
  await cluster.sleep('65s');
  const before = cluster.trace.length;
  await cluster.sleep('10s');
  expect(cluster.trace.events.slice(before).map(({ kind }) => kind)).toEqual([
    'request.sent',
    'etcd.put',
    'response.received',
  ]);
});
