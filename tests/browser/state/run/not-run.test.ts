/** Tests that a run which we couldn't start says nothing about the reader's code. */

import { computed } from '@preact/signals';
import { expect, onTestFinished, test, vi } from 'vitest';
import { PuzzleState } from '../../../../src/browser/pages/first-day/puzzle-state.ts';
import { saveRun } from '../../../../src/browser/state/saved-work/last-runs.ts';
import { Cell } from '../../../../src/browser/widgets/cell/cell.ts';
import { runCell } from '../../../../src/browser/widgets/cell/run-cell.ts';
import { reportActivity } from '../../../../src/workshop/participant/report-activity.ts';
import { computeVerdict } from '../../../../src/workshop/participant/verdict.ts';
import type { Seat } from '../../../../src/workshop/protocol/room.ts';
import { editCard, inWebhook, replays } from '../../../explain/change/follow-edit.ts';
import { BadDay } from './bad-day.ts';

// `BadDay` waits for all imports, so forget any that an earlier file has left unfinished.
vi.hoisted(() => vi.resetModules());

const { findCard, sendClassRequest } = vi.hoisted(() => ({ findCard: vi.fn(), sendClassRequest: vi.fn() }));
vi.mock('../../../../src/workshop/participant/find-card.ts', () => ({ findCard }));
vi.mock('../../../../src/workshop/client/class-api.ts', () => ({ sendClassRequest }));

vi.mock('../../../../src/browser/state/saved-work/last-runs.ts');

const KEY = 'steps/mutating-admission.ts';
const EDITED = editCard(7, inWebhook("nginx.image = 'redis';"));

async function editOffline() {
  const day = Object.assign(new BadDay(1, replays), { isBusy: false, isOffline: true });
  const cell = new Cell({ key: KEY, original: editCard(7) }, day.store, runCell);
  await cell.whenOpen();
  const wait = (ms = 1_000): Promise<void> => day.pass(ms, () => {});
  cell.write(EDITED);
  await wait();
  return { cell, wait };
}

test('our failure shows without advice, and isn’t saved as the card’s output', async () => {
  const { cell } = await editOffline();
  const outputs = [{ kind: 'error', error: expect.objectContaining({ failure: expect.anything() }) }];
  expect(cell.state.result.value).toEqual({ code: EDITED, outputs, run: 2, wasAskedFor: false });
  expect(saveRun).not.toHaveBeenCalled();
});

test('a class gets neither a verdict nor “has an error” from our failure', async () => {
  const { cell, wait } = await editOffline();
  cell.tasks.judgeWith({ keys: ['task'], judge: () => undefined });
  const judged = expect(computeVerdict(cell, EDITED)).rejects.toThrow('Couldn’t load');
  await wait();
  await judged;

  const setInterval = vi.spyOn(globalThis, 'setInterval');
  onTestFinished(() => setInterval.mockRestore());
  findCard.mockReturnValue(cell);
  const seat = { moment: { kind: 'task', id: 'task' }, link: { cell: KEY } } as Seat;
  reportActivity(
    'token',
    computed(() => seat),
  )();
  for (let checks = 0; checks < 2; checks++) setInterval.mock.lastCall?.[0]();
  expect(sendClassRequest.mock.lastCall?.[3]).toEqual({ task: 'task', hasEdited: false });
});

test('a puzzle neither judges nor repairs files that we couldn’t run', async () => {
  const { cell, wait } = await editOffline();
  vi.spyOn(console, 'warn').mockImplementation(() => {});
  const state = new PuzzleState(cell, 3, cell.source.original);
  expect([state.progress.value, state.arrival.value]).toEqual([undefined, undefined]);
  void state.catchUp();
  await wait();
  expect([cell.text.value, state.isRepairing.value]).toEqual([EDITED, false]);
});
