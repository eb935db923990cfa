/**
 * Tests the picture during a long run and after a timeout. A fake sandbox reports progress one "day" (a round
 * of the scheduler comparison) at a time.
 */

import { expect, test, vi } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { CloseUpState } from '../../../../src/browser/pictures/close-ups/close-up-state.ts';
import { createCopy } from '../../../../src/browser/pictures/close-ups/program-runs.ts';
import { closeUp as score } from '../../../../src/browser/pictures/close-ups/steps/score.tsx';
import { PageStore } from '../../../../src/browser/state/run/page-store.ts';
import type { Purpose } from '../../../../src/browser/state/run/purposes.ts';
import { APPROVED } from '../../../../src/browser/state/run/run.ts';
import { Runtimes } from '../../../../src/browser/state/run/runtimes.ts';
import { programOfText } from '../../../../src/runtime/card-text.ts';
import { type CellRuntime, exitCodes } from '../../../../src/runtime/protocol.ts';
import { createRunState, type RunState } from '../../../../src/runtime/run/run-state.ts';

function openStep() {
  const realms: RunState[] = [];
  const run: CellRuntime['run'] = (program, options) => {
    const realm = createRunState(program, options, { command() {}, stop() {}, end() {} });
    realms.push(realm);
    return realm.run;
  };
  const store = new PageStore(new Runtimes(async () => '', 'sandbox', { run } as CellRuntime));
  const cell = { key: score.program, code: '' };
  const start = (purpose: Purpose, timeoutMs?: number) =>
    store.start({ program: programOfText(''), purpose, origin: APPROVED, title: 'a.ts', cell, timeoutMs });
  const closeUp = { ...score, read: ({ events }) => events.length, stops: () => [] } as CloseUp;
  const source = { name: '', title: 'a.ts', build: programOfText };
  const state = new CloseUpState(closeUp, { subjects: [] }, createCopy(cell.key, '', store, source));
  const finishDay = (id: number): void => {
    const event = { id, at: 0, step: 14, actor: '', kind: 'day', basis: '', source: '', data: {} };
    realms.at(-1)?.message({ type: 'trace', events: [event], reset: id === 1 });
    realms.at(-1)?.message({ type: 'checkpoint' });
  };
  return { store, state, realms, start, finishDay };
}

test('the picture shows a long run’s first partial result at once, and Stop keeps the results so far', async () => {
  const { store, state, start, finishDay } = openStep();
  const ended = start('typing');
  finishDay(1);
  expect([state.scene.value.facts, state.isPending.value]).toEqual([1, true]);
  finishDay(2);
  store.stop();
  await ended;
  expect([state.scene.value.facts, state.isPending.value]).toEqual([2, false]);
});

test.each(['key', 'control'])('input from a %s cancels a long run and starts a new one', async (input) => {
  const { state, realms, start, finishDay } = openStep();
  void state.run();
  await vi.waitUntil(() => realms[0], { interval: 1, timeout: 60_000 });
  finishDay(1);
  void (input === 'key' ? start('typing') : state.run());
  expect(await realms[0]?.run.exit).toBe(exitCodes.killed);
  await vi.waitUntil(() => realms[1], { interval: 1, timeout: 60_000 });
});

test.each([
  ['typing', 'the book’s run'],
  ['button', 'how far it got'],
] as const)('a run that times out offers a button for more time (purpose: %s)', async (purpose, shown) => {
  const { store, state, realms, start } = openStep();
  const ended = start(purpose);
  realms[0]?.message({ type: 'trace', events: [], reset: true });
  realms[0]?.stopped('looping');
  await ended;
  expect(state.label.value?.text).toBe(`Your program took too long. This is ${shown}.`);
  state.label.value?.action?.press();
  await expect.poll(() => store.latest.value).toMatchObject({ status: 'pending', timeoutMs: 30_000 });
});
