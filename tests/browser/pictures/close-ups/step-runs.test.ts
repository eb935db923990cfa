/** Each part of a step's page has its own run, and only the card's program is the reader's. */
import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { settingsIn } from '../../../../src/browser/pictures/close-ups/settings.ts';
import {
  ENDING,
  MORE,
  OPENING,
  type Part,
  shownRun,
  whatIfPart,
} from '../../../../src/browser/pictures/close-ups/shown-run.ts';
import { StepRuns } from '../../../../src/browser/pictures/close-ups/step-runs.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/filter.tsx';
import { withoutSuggestedChange } from '../../../../src/browser/widgets/close-up/without-suggestion.ts';
import { programOfText } from '../../../../src/runtime/card-text.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';
import { programOf } from './play.ts';

const CARD: Part = { kind: 'card', key: closeUp.program };
const EXERCISE: Part = { kind: 'more', key: 'exercise.ts' };

test.each([
  [OPENING, undefined, OPENING, 'copy'],
  [whatIfPart(0), undefined, whatIfPart(0), 'copy'],
  [CARD, undefined, CARD, 'card'],
  [ENDING, undefined, ENDING, 'card'],
  [ENDING, CARD, CARD, 'card'],
  [OPENING, CARD, CARD, 'card'],
  [EXERCISE, undefined, EXERCISE, 'card'],
])('reading %j after using %j', (reading, used, part, controlsChange) => {
  expect(shownRun({ reading, used, drawable: [EXERCISE.key] })).toEqual({
    part,
    controlsChange,
    isUnrelated: false,
  });
});

test('the picture isn’t about a program that it can’t draw, and the projector’s controls edit the card', () => {
  for (const reading of [MORE, EXERCISE]) expect(shownRun({ reading, drawable: [] }).isUnrelated).toBe(true);
  expect(
    shownRun({ reading: CARD, used: whatIfPart(0), drawable: [], isProjected: true }).controlsChange,
  ).toBe('card');
});

function openStep() {
  const { store } = nodeStore();
  const original = programOf(closeUp);
  const card = signal(original);
  const start = (key: string, code: string) =>
    store.start({
      program: programOfText(code, 'a.ts'),
      trigger: 'control',
      title: 'a.ts',
      cell: { key, code },
    });
  const runs = new StepRuns({
    closeUp: closeUp as CloseUp,
    store,
    scene: { subjects: [], subject: 'book' },
    whatIfs: [{ button: 'Cordon', set: { isCordoned: true }, scene: { subjects: [], subject: 'what-if' } }],
    others: [],
    card: {
      original,
      change: async (change) => void (card.value = change(card.value)),
      run: () => start(CARD.key, card.value),
    },
    runCopy: start,
  });
  const settingsOf = (text: string) => settingsIn(text, closeUp.settings);
  return { store, runs, card, original, settingsOf };
}

test('reading shows the scenes from the build, and starts nothing', () => {
  const { store, runs } = openStep();
  const subjects = [OPENING, whatIfPart(0), CARD, ENDING].map((part) => {
    runs.reading.value = part;
    return runs.state.value.scene.value.subject;
  });
  expect([subjects, store.latest.value]).toEqual([['book', 'what-if', 'book', 'book'], undefined]);
});

test('a copy stays with its part, and only its moved controls reach the card', async () => {
  const { runs, card, original, settingsOf } = openStep();
  runs.reading.value = whatIfPart(0);
  await runs.set({ disk: 'ssd' });
  for (const part of [OPENING, CARD, ENDING]) {
    runs.reading.value = part;
    expect([runs.program.value, runs.state.value.scene.value.subject]).toEqual([original, 'book']);
  }
  runs.reading.value = whatIfPart(0);
  expect([settingsOf(runs.program.value), card.value]).toMatchObject([
    { isCordoned: true, disk: 'ssd' },
    original,
  ]);
  await runs.bringToCard();
  expect(settingsOf(card.value)).toMatchObject({ isCordoned: false, disk: 'ssd' });
});

test('Busy day belongs to the card', { tags: ['slow'] }, async () => {
  const { runs, card, settingsOf } = openStep();
  await runs.set({ busyDay: true });
  expect([runs.shown.value.part, settingsOf(card.value)['busyDay']]).toEqual([CARD, true]);
  runs.used.value = undefined;
  expect(settingsOf(runs.program.value)['busyDay']).toBe(false);
});

test.each([
  ['the change alone', "a('hdd');\nb();", "a('broken');\nb();"],
  ['the reader’s other lines', "c('hdd');\na('hdd');\nb(2);", "c('hdd');\na('broken');\nb(2);"],
  ['a line that they’ve edited further', "a('hdd', 1);\nb();", "a('hdd', 1);\nb();"],
])('another task undoes the suggested edit: %s', (_, text, undone) => {
  const source = { key: '', original: "a('broken');\nb();", edits: [["'broken'", "'hdd'"]] as const };
  expect(withoutSuggestedChange(source, text)).toBe(undone);
});
