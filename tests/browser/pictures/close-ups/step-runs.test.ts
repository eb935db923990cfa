/** Each part of a step's page has its own run, and only the card's program is the reader's. */
import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { settingsIn } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { type Part, whatIfPart } from '../../../../src/browser/pictures/close-ups/shown-run.ts';
import { StepRuns } from '../../../../src/browser/pictures/close-ups/step-runs.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/filter.tsx';
import { programOfText } from '../../../../src/runtime/card-text.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';
import { programOf } from './play.ts';

const scrollTo = (runs: StepRuns, to: Part): void =>
  runs.dispatch({ type: 'scrolled', to, distance: 300, isUsedBelow: false });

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
    card: {
      original,
      change: async (change) => void (card.value = change(card.value)),
      run: () => start(closeUp.program, card.value),
    },
    runCopy: start,
  });
  const settingsOf = (text: string) => settingsIn(text, closeUp.settings);
  return { store, runs, card, original, settingsOf };
}

test('reading shows the scenes from the build, and starts nothing', () => {
  const { store, runs } = openStep();
  const subjects = (['#opening', whatIfPart(0), 'card', '#ending'] as const).map((part) => {
    scrollTo(runs, part);
    return runs.state.value.scene.value.subject;
  });
  expect([subjects, store.latest.value]).toEqual([['book', 'what-if', 'book', 'book'], undefined]);
});

test('a copy stays with its part, and only its moved controls reach the card', async () => {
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
