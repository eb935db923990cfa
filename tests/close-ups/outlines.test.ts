/** A move of a control only gets an outline of the trace. Everything on the page must be as with the whole trace. */
import { expect, test } from 'vitest';
import type { CloseUp } from '../../src/browser/pictures/close-ups/close-up.ts';
import { CloseUpState } from '../../src/browser/pictures/close-ups/close-up-state.ts';
import { sceneOf } from '../../src/browser/pictures/close-ups/scene.ts';
import { settingsIn } from '../../src/browser/pictures/close-ups/settings.ts';
import { watchReading } from '../../src/browser/pictures/close-ups/watch-reading.ts';
import { summarizeChange } from '../../src/browser/state/change/change-summary.ts';
import type { PageRun } from '../../src/browser/state/run/run.ts';
import { solutions } from '../../src/build/book/goal-solutions.ts';
import { callsOf } from '../../src/explain/questions/calls.ts';
import { outlineOf } from '../../src/runtime/run/outline.ts';
import { receivedMessage } from '../../src/runtime/run/received-message.ts';
import { nodeStore } from '../browser/node-sandbox.ts';
import { programOf, runText } from './play.ts';

async function openStep(name: string) {
  const { closeUp } = (await import(`../../src/browser/pictures/close-ups/steps/${name}.tsx`)) as {
    closeUp: CloseUp;
  };
  const { store, started } = nodeStore();
  const original = programOf(closeUp);
  const bookRun = await runText(original);
  const { kinds } = watchReading(bookRun, (run) => sceneOf(closeUp, run));
  let code = original;
  const start = (text: string, key = closeUp.program) =>
    store.start({
      program: { files: { 'a.ts': text }, entry: 'a.ts' },
      origin: 'control',
      title: 'a.ts',
      cell: { key, code: text },
      isForPicture: key === closeUp.program,
    });
  const state = new CloseUpState(closeUp, { ...sceneOf(closeUp, bookRun), kinds }, store, {
    original,
    change: async (change) => void (code = change(code)),
    run: () => start(code),
  });
  return {
    closeUp,
    store,
    started,
    state,
    bookRun,
    start,
    shown: () => store.run.value as PageRun,
    whole: () => runText(code),
  };
}

const bytesOf = (value: unknown): number => JSON.stringify(value).length;

for (const [name, [settings]] of Object.entries(solutions))
  test(`${name}: a move sends at most 60% of the trace, and nothing is lost`, {
    tags: ['slow'],
  }, async () => {
    const { closeUp, store, state, bookRun, shown, whole } = await openStep(name);
    const moves = 'busyDay' in settingsIn(state.original) ? [settings, { busyDay: true }] : [settings];
    for (const move of moves) {
      await state.set(move);
      const run = await whole();
      expect(state.scene.value).toEqual(sceneOf(closeUp, run));
      // The first move to a new outcome may need kinds that the book's run didn't.
      if (!shown().outlineKinds) await state.run();
      expect(shown().outlineKinds).toBeDefined();
      expect(bytesOf(outlineOf(run, shown().outlineKinds ?? []))).toBeLessThan(0.6 * bytesOf(run));
      expect(state.scene.value).toEqual(sceneOf(closeUp, run));
      expect(callsOf(shown())).toEqual(callsOf(run));
      for (const subject of [...state.scene.value.subjects, 'none']) {
        await state.pick(subject);
        expect(state.scene.value).toEqual(sceneOf(closeUp, run, subject));
      }
      // The map, the checks and the summary of a change read this.
      await store.loadTrace();
      expect(
        JSON.stringify([shown().events, shown().untraced]) === JSON.stringify([run.events, run.untraced]),
      ).toBe(true);
      const without = { ...bookRun, outputs: shown().outputs };
      expect(summarizeChange(without, shown())).toEqual(summarizeChange(without, { ...without, ...run }));
    }
  });

test('a picture that lacks a kind gets the whole trace before it’s shown, and asks for that kind from then on', async () => {
  const { closeUp, store, state, shown, whole } = await openStep('score');
  Object.assign(store.outlineReader ?? {}, { kinds: [] });
  const scenes: unknown[] = [];
  state.scene.subscribe((scene) => scenes.push(scene));
  await state.set({ favorite: 'node-2' });
  expect(scenes.slice(1)).toEqual([sceneOf(closeUp, await whole())]);
  expect(shown().outlineKinds).toBeUndefined();
  await state.set({ favorite: 'node-3' });
  expect(shown().outlineKinds).toContain('nodes.scored');
});

test('a command after a move adds its events to the whole trace', async () => {
  const { store, state, shown, whole } = await openStep('score');
  await state.set({ favorite: 'node-2' });
  const { events } = await whole();
  expect((await store.command({ kind: 'kubectl', line: 'get pods -o wide' })).stdout).toContain('node-2');
  expect(shown().events.slice(0, events.length)).toEqual(events);
  expect(shown().events.at(-1)?.id).toBe(shown().events.length);
  expect(shown().events.length).toBeGreaterThan(events.length);
});

test('the map gets the whole trace of a move that’s under way, of a stopped run, and of each move while it’s open', async () => {
  const { store, state, started, shown, start, bookRun } = await openStep('score');
  void start(state.original);
  await store.loadTrace();
  expect(shown().events).toEqual(bookRun.events);

  await state.run();
  store.end();
  await store.loadTrace();
  expect(shown().events).toEqual(bookRun.events);

  store.isMapOpen.value = true;
  await state.run();
  expect(started.at(-1)?.outlineKinds).toBeUndefined();
});

test('an outline with a broken row is dropped', () => {
  const outline = (row: unknown) =>
    receivedMessage({ type: 'outline', rows: [row], untraced: [], clusters: 1 });
  expect(outline([0, 'etcd', 'etcd.put', 10, 0, {}])).toBeDefined();
  for (const row of [null, [], [0, 'etcd', 'etcd.put', 10, 0, null], [0, {}, 'etcd.put', 10, 0, {}]])
    expect(outline(row)).toBeUndefined();
});
