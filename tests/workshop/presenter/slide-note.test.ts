import { expect, test } from 'vitest';
import { buildSlides } from '../../../src/workshop/agenda/slides.ts';
import { noteOf } from '../../../src/workshop/presenter/slide-note.ts';
import { parseValid, withRows } from '../agenda/agenda-text.ts';

const notesOf = (row: string) =>
  buildSlides(parseValid(withRows(row)).agenda)
    .slice(1, -1)
    .map(noteOf);

test('each stop has its own notes, and both slides of a what-if have its answer', () => {
  expect(notesOf('{ show: score, minutes: 1 }')).toEqual([
    'Three are left.',
    'node-1 wins.',
    expect.stringContaining('The answer: node-2 wins.'),
    'node-2 wins.',
  ]);
});

test('each scene has its own notes', () => {
  expect(notesOf('{ show: story, minutes: 1 }')).toEqual(['kubectl sends it.', 'The kubelet reports it.']);
});

test('the three slides of a quiz have different notes, which all name the answer', () => {
  const notes = notesOf('{ ask: Which?, choices: [x, y], answer: y, minutes: 1 }');
  expect(new Set(notes).size).toBe(3);
  for (const note of notes) expect(note).toContain('The answer is B.');
});
