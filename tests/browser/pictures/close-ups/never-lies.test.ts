// @module-tag slow
/** Tests that a close-up's picture, controls and status label always describe the same run. */

import { type Signal, signal } from '@preact/signals';
import { expect, test } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { CloseUpState } from '../../../../src/browser/pictures/close-ups/close-up-state.ts';
import { createCopy } from '../../../../src/browser/pictures/close-ups/program-runs.ts';
import { buildScene, meetsGoal } from '../../../../src/browser/pictures/close-ups/scene.ts';
import { readSettings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { closeUp as step7 } from '../../../../src/browser/pictures/close-ups/steps/mutating-admission.tsx';
import { closeUp as score } from '../../../../src/browser/pictures/close-ups/steps/score.tsx';
import { closeUp as watches } from '../../../../src/browser/pictures/close-ups/steps/watch-fan-out.tsx';
import { closeUp as admission } from '../../../../src/browser/pictures/close-ups/workbench/mutate.tsx';
import type { RunRequest } from '../../../../src/browser/state/run/run.ts';
import { APPROVED } from '../../../../src/browser/state/run/run.ts';
import { describeStaleRun } from '../../../../src/browser/widgets/cell/describe-stale-run.ts';
import { fileIn, programOfText, withFile } from '../../../../src/runtime/card-text.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';
import { programOf, runText } from './play.ts';

/** The settings that meet step 14's first goal. */
const NODE_3_WINS = { favorite: 'node-3', yourWeight: 4 };

/** Whether the first goal counts as met. Like `createGoalJudge`, this only judges `judgedScene`. */
const isFirstGoalMet = ({ judgedScene, closeUp }: CloseUpState): boolean =>
  judgedScene.value !== undefined && meetsGoal(closeUp.goals[0], judgedScene.value);

async function openStep(closeUp: CloseUp) {
  const { store } = nodeStore();
  const original = programOf(closeUp);
  const request = (code: string): RunRequest => ({
    program: programOfText(code, 'a.ts'),
    purpose: 'button',
    origin: APPROVED,
    title: code === original ? 'a.ts' : 'your edited a.ts',
    cell: { key: closeUp.program, code },
  });
  store.setClusterSource({ firstRun: () => request(original) });
  const bookScene = buildScene(closeUp, await runText(original));
  const source = {
    name: closeUp.program,
    title: 'a.ts',
    build: (text: string) => programOfText(text, 'a.ts'),
  };
  const program = createCopy(closeUp.program, original, store, source);
  const isTyped = signal(false);
  const state = new CloseUpState(closeUp, bookScene, { ...program, isTyped: () => isTyped.value });
  return {
    store,
    state,
    bookScene,
    edit(text: string, more: Partial<RunRequest> = {}) {
      if (!more.cell) [(program.state.source.text as Signal<string>).value, isTyped.value] = [text, true];
      return store.start({ ...request(text), ...more });
    },
  };
}

test('until a control’s run finishes, the picture is pending and the goal doesn’t count as met', async () => {
  const { state } = await openStep(score as CloseUp);
  await state.set(NODE_3_WINS);
  expect([state.isPending.value, isFirstGoalMet(state)]).toEqual([false, true]);
  const solved = state.scene.value;
  const running = state.set({ taintWeight: 9 });
  expect(readSettings(state.program.value, score.settings)['taintWeight']).toBe(9);
  expect([state.isPending.value, isFirstGoalMet(state), state.scene.value]).toEqual([true, false, solved]);
  await running;
  expect(state.isPending.value).toBe(false);
  expect(state.scene.value).not.toEqual(solved);
});

test.each([
  [
    'mutating-admission',
    step7 as CloseUp,
    { disabled: ['ServiceAccount'] },
    ['delete pod nginx --now', 'run nginx --image redis'],
  ],
  [
    'watch-fan-out',
    watches as CloseUp,
    { fieldSelector: 'spec.nodeName=' },
    ['delete pod nginx --now', 'cordon node-1', 'run nginx --image nginx'],
  ],
])(
  '%s: a read-only command leaves the picture alone, and a write changes its label',
  async (_, closeUp, solution, writes) => {
    const { store, state, bookScene } = await openStep(closeUp);
    const kubectl = (line: string) => store.command({ kind: 'kubectl', line });
    await kubectl('get pods -o wide');
    expect([state.scene.value.facts, state.label.value]).toEqual([bookScene.facts, undefined]);

    await state.set(solution);
    const { facts } = state.scene.value;
    await kubectl('get pods');
    expect([state.scene.value.facts, isFirstGoalMet(state)]).toEqual([facts, true]);

    for (const line of writes) await kubectl(line);
    expect(state.label.value).toMatchObject({
      text: 'Showing the cluster after your commands.',
      isElsewhere: true,
    });
    expect(isFirstGoalMet(state)).toBe(false);
    await state.run();
    expect([state.scene.value.facts, state.label.value]).toEqual([facts, undefined]);
  },
);

test('a program that throws doesn’t meet a goal, even if its picture would', async () => {
  const { state, edit } = await openStep(score as CloseUp);
  const solved = withSettings(state.original, NODE_3_WINS, score.settings);
  const failing = withFile(solved, undefined, `${fileIn(solved)}\nthrow new Error('Oops');`);
  await edit(failing);
  expect([meetsGoal(state.closeUp.goals[0], state.scene.value), isFirstGoalMet(state)]).toEqual([
    true,
    false,
  ]);
  await edit(solved);
  expect([state.program.value, isFirstGoalMet(state)]).toEqual([solved, true]);
  expect(state.judgedScene.value, 'the judge and the drawing share one scene').toBe(state.scene.value);
  await edit(`const = ;\n${solved}`, { purpose: 'typing' });
  expect([state.judgedScene.value, isFirstGoalMet(state)]).toEqual([undefined, false]);
});

const staleRunLabel = 'Your program has an error. This is the last run that worked.';
const bookRunLabel = 'Your program has an error. This is the book’s run.';

test('after a syntax error, the label says that the picture is still the book’s', async () => {
  const { state, bookScene, edit } = await openStep(score as CloseUp);
  const broken = `const = ;\n${withSettings(state.original, { taintWeight: 9 }, score.settings)}`;
  await edit(broken);
  expect(state.label.value?.text).toBe(bookRunLabel);
  expect([state.scene.value, state.program.value]).toEqual([bookScene, state.original]);

  await edit(`// A note.\n${state.original}`);
  expect(state.label.value).toBeUndefined();
});

test('after the book’s program has run, an error still calls that run the book’s', async () => {
  const { store, state, edit } = await openStep(score as CloseUp);
  await edit(state.original);
  await edit(`const = ;\n${state.original}`);
  expect(state.label.value?.text).toBe(bookRunLabel);
  const { original } = state;
  expect(describeStaleRun(store, { key: score.program, original })).toMatch(/the book’s program\.$/);
  expect(describeStaleRun(store, { key: 'other.ts', original })).toMatch(/an earlier run\.$/);
});

test('“Original” works after an edit that failed, until the next one fails', async () => {
  const { store, state, edit } = await openStep(score as CloseUp);
  const code = withSettings(state.original, NODE_3_WINS, score.settings);
  await edit(code, { cell: { key: score.program, code, original: programOfText(state.original, 'a.ts') } });
  await edit(`const = ;\n${code}`, { purpose: 'typing' });
  await store.compare();
  store.side.value = 'without';
  expect([state.showsOriginal.value, state.label.value?.text]).toEqual([
    true,
    'Showing the run without your change.',
  ]);
  await edit(`const = ;;\n${code}`, { purpose: 'typing' });
  expect([state.showsOriginal.value, state.label.value?.text]).toEqual([false, staleRunLabel]);
});

test('a half-typed plugin keeps the last good picture and its cluster, until the reader presses Run', async () => {
  const { store, state, edit } = await openStep(score as CloseUp);
  await state.set({ favorite: 'node-2' });
  const good = state.scene.value;
  const halfTyped = state.original.replace(': 0;', ': nod;');
  await edit(halfTyped, { purpose: 'typing' });
  expect([state.scene.value, state.label.value?.text]).toEqual([good, staleRunLabel]);
  expect((await store.command({ kind: 'kubectl', line: 'get pods -o wide' })).stdout).toContain('node-2');
  await edit(halfTyped);
  expect(state.scene.value.facts).toMatchObject({ failure: { plugin: 'Yours' } });
});

test('after two errors in a row, the picture shows the run from before both', async () => {
  const { store, state, edit } = await openStep(score as CloseUp);
  await state.set({ favorite: 'node-2' });
  const good = state.scene.value;
  await edit(state.original.replace(': 0;', ': nod;'));
  await edit(`const = ;\n${state.original}`);
  await store.command({ kind: 'kubectl', line: 'get pods' });
  expect([state.scene.value, state.label.value?.text]).toEqual([good, staleRunLabel]);
  expect(describeStaleRun(store, { key: score.program, original: state.original })).toBe(
    'kubectl still shows an earlier run, which also had an error.',
  );
});

test('typing an out-of-range score of 2000 shows the scheduler’s error in the picture', async () => {
  const { state, edit } = await openStep(score as CloseUp);
  await edit(state.original.replace(': 0;', ': 2000;'), { purpose: 'typing' });
  expect(JSON.stringify(state.scene.value.facts)).toContain('returns an invalid score 2000');
});

test.each([
  ["metadata.labels.team = 'a';", undefined],
  ["metadata.lab.team = 'a';", bookRunLabel],
])(
  'while the reader types, a webhook’s result is drawn unless it fails for every Pod: %s',
  async (line, label) => {
    const { state, edit } = await openStep(admission as CloseUp);
    await edit(state.original.replace(/metadata.labels = .*/, line), { purpose: 'typing' });
    expect(state.label.value?.text).toBe(label);
  },
);

test('a pasted file with invalid YAML replaces the last picture with its error', async () => {
  const { state, edit } = await openStep(admission as CloseUp);
  await edit(state.original.replace('kind: Service', 'kind: Service: x'), { purpose: 'typing' });
  expect(state.scene.value.facts).toMatchObject({ table: { failure: { file: 'objects.yaml' } } });
});

const twoPods = `import { Cluster } from '#engine';
const cluster = new Cluster();
for (const name of ['web-a', 'web-b']) await cluster.kubectl(\`run \${name} --image nginx\`);
await cluster.sleep('1s');`;

test('running another cell doesn’t change the picture or its controls', async () => {
  const { state, edit } = await openStep(score as CloseUp);
  await state.set({ favorite: 'node-2' });
  const [scene, program] = [state.scene.value, state.program.value];
  await edit(twoPods, { cell: { key: 'other.ts', code: twoPods } });
  expect([state.scene.value, state.program.value, state.label.value]).toEqual([scene, program, undefined]);
});

test('if several Pods match the close-up’s subject, or none does, it draws the first until the reader picks one', async () => {
  for (const subject of ['web-*', 'nginx']) {
    const { state, edit } = await openStep({ ...score, subject } as CloseUp);
    await edit(twoPods);
    expect(state.scene.value.facts).toMatchObject({ pod: 'web-a' });
    state.pick('default/web-b');
    expect(state.scene.value.facts).toMatchObject({ pod: 'web-b' });
  }
});

test('the picture reflects terminal commands that write, even if the last command only reads', async () => {
  const { store, state } = await openStep(score as CloseUp);
  for (const line of ['delete pod nginx --now', 'cordon node-1', 'run nginx --image nginx', 'get pods'])
    await store.command({ kind: 'kubectl', line });
  expect(state.scene.value.facts).toMatchObject({ winner: 'node-2' });
});

test('the table has every row of a file whose trace is very long', async () => {
  const { state, store, edit } = await openStep(admission as CloseUp);
  const deployment = state.original.split('---\n').find((text) => text.includes('kind: Deployment')) ?? '';
  const objects = Array.from({ length: 150 }, (_, index) => deployment.replaceAll('shop', `shop-${index}`));
  await edit(withFile(state.original, 'objects.yaml', objects.join('---\n')), { timeoutMs: 60_000 });
  expect(store.run.value?.events.length).toBeGreaterThan(20_000);
  expect(JSON.stringify(state.scene.value.facts).match(/Its Pods/g)).toHaveLength(objects.length);
});
