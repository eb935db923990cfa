/** Tests that a bookmark finds its event again, both in an identical run and in a changed one. */
import { expect, test } from 'vitest';
import type { TraceEvent } from '#engine';
import { Cluster } from '#engine';
import { createBookmark, findBookmark } from '../../../../src/browser/widgets/permalink/bookmark.ts';

async function run(
  options: ConstructorParameters<typeof Cluster>[0] = {},
  commands = ['run nginx --image nginx'],
) {
  const cluster = new Cluster(options);
  for (const command of commands) await cluster.kubectl(command);
  await cluster.sleep('3s');
  // Round-trip through JSON, because that's how the page receives events.
  return JSON.parse(JSON.stringify(cluster.trace.events)) as TraceEvent[];
}

test('a bookmark finds its event in an identical run', async () => {
  const events = await run();
  const again = await run();
  for (let position = 1; position <= events.length; position += 7) {
    const bookmark = createBookmark(events, position);
    expect(bookmark && findBookmark(again, bookmark)).toEqual({ position, how: 'same' });
  }
  expect(createBookmark(events, 0)).toBeUndefined();
});

test('with another seed, a bookmark finds its event and reports that the run changed', async () => {
  const events = await run();
  const position = events.findIndex(({ kind }) => kind === 'pod.bound') + 1;
  const bookmark = createBookmark(events, position);
  const other = await run({ seed: 7 });
  const match = bookmark && findBookmark(other, bookmark);
  expect(match?.how).toBe('changed');
  expect(other[(match?.position ?? 0) - 1]).toMatchObject({
    kind: 'pod.bound',
    data: { pod: 'default/nginx' },
  });
});

test('if its event no longer happens, a bookmark finds the nearest one', async () => {
  const events = await run();
  const position = events.findIndex(({ kind }) => kind === 'pod.bound') + 1;
  const bookmark = createBookmark(events, position);
  const alone = await run({ nodes: [{ name: 'node-1', unschedulable: true }] });
  const match = bookmark && findBookmark(alone, bookmark);
  expect(match?.how).toBe('nearest');
  const event = alone[(match?.position ?? 0) - 1];
  expect(event?.step).toBeLessThanOrEqual(15);
  expect(bookmark && findBookmark([], bookmark)).toEqual({ position: 0, how: 'nearest' });
});

test('a bookmark distinguishes repeated writes to the same key', async () => {
  const events = await run();
  const puts = events.flatMap((event, index) =>
    event.kind === 'etcd.put' && event.data.key === '/registry/pods/default/nginx' ? [index + 1] : [],
  );
  expect(puts.length).toBeGreaterThan(2);
  for (const position of puts) {
    const bookmark = createBookmark(events, position);
    expect(bookmark && findBookmark(events, bookmark).position).toBe(position);
  }
});
