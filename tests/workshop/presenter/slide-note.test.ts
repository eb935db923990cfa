import { expect, test } from 'vitest';
import type { CatalogStep } from '../../../src/workshop/agenda/catalog.ts';
import { noteOf } from '../../../src/workshop/presenter/slide-note.ts';

const step: CatalogStep = {
  id: 'filter',
  number: 13,
  title: 'Which nodes fit?',
  path: '3-handoff/filter/',
  stops: ['Nodes'],
  whatIfs: [
    { question: 'What if you wait?', button: 'Wait' },
    { question: 'What if you cordon node-1?', button: 'Cordon node-1', answer: 'Two nodes are left.' },
  ],
  notes: '',
};

test('both slides of a what-if have its answer', () => {
  for (const kind of ['guess', 'outcome'] as const)
    expect(noteOf({ kind, step, whatIf: 1 }, {})).toBe('The answer: Two nodes are left.');
});

test('a scene has its own note', () => {
  expect(noteOf({ kind: 'scene', scene: 1 }, { sceneNotes: ['Sent.', 'Checked.'] })).toBe('Checked.');
});

test('a stop has no note, and neither has a what-if without an answer', () => {
  expect(noteOf({ kind: 'stop', step, stop: 0 }, {})).toBeUndefined();
  expect(noteOf({ kind: 'guess', step, whatIf: 0 }, {})).toBeUndefined();
});
