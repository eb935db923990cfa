/**
 * Tests that each part of a step's page (opening, what-if, card, ending) has its own run. Outside the card,
 * controls edit a temporary copy of the program.
 */

import { afterAll, expect, test, vi } from 'vitest';
import * as interaction from '../../../../src/browser/base/dom/first-interaction.ts';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { readSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { type PagePart, whatIfPart } from '../../../../src/browser/pictures/close-ups/shown-run.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/filter.tsx';
import { FROM_LINK } from '../../../../src/browser/state/saved-work/origin.ts';
import { Cell, type CellRunner } from '../../../../src/browser/widgets/cell/cell.ts';
import { buildBookRunRequest } from '../../../../src/browser/widgets/close-up/book-request.ts';
import { nameOfRun } from '../../../../src/browser/widgets/close-up/run-name.ts';
import { STEP_CARD } from '../../../../src/browser/widgets/close-up/step-card.tsx';
import { StepRuns } from '../../../../src/browser/widgets/close-up/step-runs.ts';
import { programOf } from '../../pictures/close-ups/play.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';
import { stubEmptyWork } from '../../state/saved-work/fake-browser.ts';

// Stub preloading, because Node.js has no web worker and no idle callback.
// Test files share their modules, so `vi.mock` would miss any that an earlier file has loaded.
vi.spyOn(Cell.prototype, 'warmUp').mockResolvedValue();
vi.spyOn(interaction, 'idle').mockReturnValue(new Promise(() => {}));
afterAll(() => vi.restoreAllMocks());

const scrollTo = (runs: StepRuns, to: PagePart): void =>
  runs.dispatch({ type: 'scrolled', to, distance: 300, isUsedBelow: false });

function openStep() {
  const { store } = nodeStore();
  const original = programOf(closeUp);
  const run: CellRunner = async ({ source, text }) =>
    void (await store.start({ ...buildBookRunRequest(source, text.peek()), purpose: 'control' }));
  stubEmptyWork();
  const cell = new Cell({ key: closeUp.program, original }, store, run, { kind: STEP_CARD });
  vi.spyOn(cell, 'whenOpen').mockResolvedValue(undefined);
  const runs = new StepRuns(closeUp as CloseUp, cell, { subjects: [], subject: 'book' }, [
    { button: 'Cordon', set: { isCordoned: true }, scene: { subjects: [], subject: 'what-if' } },
  ]);
  const settingsOf = (text: string) => readSettings(text, closeUp.settings);
  return { cell, store, runs, card: cell.text, original, settingsOf, name: () => nameOfRun(runs, cell) };
}

test('a card hides its last run’s status next to a link’s code that hasn’t run', () => {
  const { cell, original } = openStep();
  cell.showStatus({ text: 'Ran with your change', tone: 'done', isOfRun: true });
  cell.draft.show(`// From a link.\n${original}`, FROM_LINK);
  expect(cell.status.value).toBeUndefined();
});

test('scrolling shows the prebuilt scenes, and runs nothing', () => {
  const { store, runs } = openStep();
  const subjects = (['#opening', whatIfPart(0), 'card', '#ending'] as const).map((part) => {
    scrollTo(runs, part);
    return runs.state.value.scene.value.subject;
  });
  expect([subjects, store.latest.value]).toEqual([['book', 'what-if', 'book', 'book'], undefined]);
});

test('a what-if’s settings don’t affect other parts, and bringToCard copies only the reader’s changes', async () => {
  const { runs, card, original, settingsOf } = openStep();
  scrollTo(runs, whatIfPart(0));
  await runs.set({ disk: 'ssd' });
  for (const part of ['#opening', 'card', '#ending'] as const) {
    scrollTo(runs, part);
    const { program, scene } = runs.state.value;
    expect([program.value, scene.value.subject]).toEqual([original, 'book']);
  }
  scrollTo(runs, whatIfPart(0));
  expect([settingsOf(runs.state.value.program.value), card.value]).toMatchObject([
    { isCordoned: true, disk: 'ssd' },
    original,
  ]);
  await runs.bringToCard();
  expect(settingsOf(card.value)).toMatchObject({ isCordoned: false, disk: 'ssd' });
});

test('every run has a label, and resetting a what-if’s settings can be undone', async () => {
  const { runs, name, settingsOf } = openStep();
  for (const part of ['#opening', 'card', '#ending'] as const) {
    scrollTo(runs, part);
    expect(name()).toEqual({ text: 'Your nginx', of: 'book' });
  }
  scrollTo(runs, whatIfPart(0));
  expect(name()).toEqual({ text: 'What if you cordon?', of: 'what-if' });
  await runs.set({ disk: 'ssd' });
  expect(name().text).toBe('What if you cordon? Showing your settings.');
  for (const [label, disk] of [
    ['Reset', ''],
    ['Undo reset', 'ssd'],
  ]) {
    expect(name().action?.label).toBe(label);
    await name().action?.press();
    expect(settingsOf(runs.state.value.program.value)).toMatchObject({ isCordoned: true, disk });
  }
  scrollTo(runs, '#ending');
  await runs.set({ disk: 'hdd' });
  expect(name().sides?.showsEdited).toBe(true);
  scrollTo(runs, '#ending');
  expect(name().text).toBe('Your nginx, without your changes in the card');
});
