/** Tests the run player against a real PageStore: what it plays, and which moment of the run commands see. */

import { signal } from '@preact/signals';
import { afterEach, expect, test } from 'vitest';
import type { Display } from '../../../../src/browser/pictures/clock/clock.ts';
import type { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import type { PageRun } from '../../../../src/browser/state/run/run.ts';
import { APPROVED } from '../../../../src/browser/state/run/run.ts';
import { positionsMatching } from '../../../../src/browser/widgets/player/event-list.tsx';
import { PlayerPlayback } from '../../../../src/browser/widgets/player/playback.ts';
import { EVENTS_UNASKED } from '../../../../src/runtime/host/trace-sender.ts';
import { captionsOf as describeStops } from '../../pictures/film-captions.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';

const programOf = (name: string) => ({
  entry: 'a.ts',
  files: {
    'a.ts': `import { Cluster } from '#engine';
const cluster = new Cluster();
await cluster.kubectl('run ${name} --image nginx');
await cluster.until({ pod: '${name}', phase: 'Running' });`,
  },
});
const run = (store: PageStore) =>
  store.start({
    program: programOf('mine'),
    purpose: 'button',
    origin: APPROVED,
    title: 'a.ts',
    cell: { key: 'a.ts', code: '', original: programOf('theirs') },
  });

let frame: ((now: number) => void) | undefined;
const display: Display = {
  nextFrame(draw) {
    frame = draw;
    return () => (frame = undefined);
  },
  prefersReducedMotion: () => false,
};

/** Draws one frame per simulated second, until the clock stops. */
function playOut(): void {
  for (let now = 0; frame; now += 1000) {
    const draw = frame;
    frame = undefined;
    draw(now);
  }
}
afterEach(playOut);

async function startPlayer(): Promise<{ store: PageStore; playback: PlayerPlayback }> {
  const { store } = nodeStore();
  const playback = new PlayerPlayback(store, undefined, display);
  await run(store);
  return { store, playback };
}

const captionsOf = ({ film }: PlayerPlayback): string[] => describeStops(film.value);
const podsOf = ({ film }: PlayerPlayback): string[] | undefined =>
  film.value.stops.at(-1)?.census.pods.map(({ id }) => id);

test('the player starts a new run from the beginning, while terminal commands still see its final state', async () => {
  const { store, playback } = await startPlayer();
  expect([playback.clock.time.value, playback.clock.isPlaying.value]).toEqual([0, true]);
  expect(store.moment.value).toBeUndefined();
  playOut();
  expect(playback.caption.value).toBe('The kubelet reports a Pod as ready');
  expect(store.moment.value).toBeUndefined();
});

test('a run that ended before the player opened is shown at its end, or at the selected moment', async () => {
  const { store } = nodeStore();
  const { events } = await run(store);
  expect(new PlayerPlayback(store, undefined, display).position.value).toBe(events.length);
  const position = events.findIndex(({ kind }) => kind === 'pod.bound') + 1;
  store.moment.value = { position, time: '77 ms', words: 'the link’s moment' };
  const playback = new PlayerPlayback(store, undefined, display);
  expect([playback.position.value, playback.clock.isPlaying.value]).toEqual([position, false]);
  expect(playback.caption.value).toContain('node-1');
});

test('pausing the player selects that moment of the run, and “Back to now” jumps to the end', async () => {
  const { store, playback } = await startPlayer();
  playback.clock.seek(1);
  const position = playback.film.value.stops[1]?.position;
  expect(store.moment.value).toMatchObject({ position, words: 'kubectl creates a Pod' });
  playback.clock.goTo(2);
  playOut();
  expect(store.moment.value?.words).toBe('The scheduler places a Pod');
  store.moment.value = undefined;
  expect(playback.clock.time.value).toBe(playback.clock.end.value);
  playback.clock.seek(1);
  playback.clock.play();
  expect([store.moment.value, playback.clock.time.value]).toEqual([undefined, 1]);
});

test('any event can be selected, even one that doesn’t change the picture', async () => {
  const { store, playback } = await startPlayer();
  const { length } = playback.run.value.events;
  for (const position of [1, 2, 40, length - 1]) {
    playback.goTo(position);
    expect([store.moment.value?.position, playback.position.value]).toEqual([position, position]);
  }
  playback.goTo(length);
  expect([store.moment.value, playback.position.value]).toEqual([undefined, length]);
});

test('the player animates the effects of a command that writes, and nothing for a read-only one', async () => {
  const { store, playback } = await startPlayer();
  playOut();
  const before = captionsOf(playback);
  await store.command({ kind: 'kubectl', line: 'get pods' });
  expect([captionsOf(playback), playback.clock.isPlaying.value]).toEqual([before, false]);

  await store.command({ kind: 'kubectl', line: 'create deployment web --image nginx' });
  expect(captionsOf(playback)[0]).toBe('kubectl creates a Deployment.');
  expect([playback.clock.time.value, playback.clock.isPlaying.value]).toEqual([0, true]);
  playOut();
  const reached = playback.clock.time.value;
  await store.command({ kind: 'sleep', span: '10s' });
  expect([playback.clock.time.value, playback.clock.isPlaying.value]).toEqual([reached, true]);
  expect(captionsOf(playback).at(-1)).toContain('as ready');

  playback.playAll();
  expect(captionsOf(playback)[0]).toBe('kubectl creates a Pod.');
});

test('going to an event before the last command loads the whole run’s animation', async () => {
  const { store, playback } = await startPlayer();
  await store.command({ kind: 'kubectl', line: 'delete pod mine' });
  playback.goTo(1);
  expect(captionsOf(playback)[0]).toBe('kubectl creates a Pod.');
  expect(playback.clock.time.value).toBe(0);
});

test('showSide switches between the runs with and without the reader’s change', async () => {
  const { store, playback } = await startPlayer();
  playback.clock.seek(1);
  await playback.showSide('without');
  expect([podsOf(playback), store.moment.value]).toEqual([['default/theirs'], undefined]);
  playback.goToPointOfInterest(1);
  expect(playback.caption.value).toContain('The scheduler picks node-1');
  await playback.showSide('yours');
  expect([podsOf(playback), playback.clock.isPlaying.value]).toEqual([['default/mine'], false]);
});

test('a closed player stops its clock, and leaves the store alone', async () => {
  const { store, playback } = await startPlayer();
  playback.close();
  const film = playback.film.value;
  await store.command({ kind: 'kubectl', line: 'run other --image nginx' });
  expect([frame, store.moment.value]).toEqual([undefined, undefined]);
  expect(playback.film.value).toBe(film);
});

test('the list of events is filtered by component and kind', async () => {
  const { events } = await run(nodeStore().store);
  const positions = positionsMatching(events, ' Scheduler  node.selected');
  expect(positions.map((position) => events[position - 1]?.kind)).toEqual(['node.selected']);
  expect(positionsMatching(events, 'kubectl node.selected')).toEqual([]);
});

test('a line with several commands plays as one animation, even if its events arrive in batches', async () => {
  const { store } = nodeStore();
  await run(store);
  const before = store.run.value as PageRun;
  await store.command({ kind: 'kubectl', line: 'cordon node-1; kubectl cordon node-2' });
  const { events } = store.run.value as PageRun;
  const shown = signal(before);
  const { moment, side, without } = store;
  const playback = new PlayerPlayback(
    { run: shown, moment, side, without } as unknown as PageStore,
    undefined,
    display,
  );
  const second = events.findLastIndex(({ kind }) => kind === 'command.started');
  shown.value = { ...before, events: events.slice(0, second) };
  shown.value = { ...before, events };
  const nodes = playback.film.value.stops.flatMap(({ changes }) => changes.map(({ node }) => node));
  expect(nodes).toEqual(['node-1', 'node-2']);
});

test('a command’s Pod appears even if the run has more events than the page receives by default', async () => {
  const { store } = nodeStore();
  const playback = new PlayerPlayback(store, undefined, display);
  const text = `${programOf('mine').files['a.ts']}
const [{ actor, kind, data }] = cluster.trace.ofKind('watch.sent');
const emit = cluster.trace.emitter(actor, 'a.ts');
for (let count = 0; count < ${EVENTS_UNASKED}; count++) emit(kind, data, { aside: true });`;
  const program = { entry: 'a.ts', files: { 'a.ts': text } };
  const { events } = await store.start({ program, purpose: 'button', origin: APPROVED, title: 'a.ts' });
  expect(events.length).toBe(EVENTS_UNASKED);
  await store.command({ kind: 'kubectl', line: 'run late --image nginx' });
  await expect.poll(() => podsOf(playback), { timeout: 30_000 }).toHaveLength(2);
});
