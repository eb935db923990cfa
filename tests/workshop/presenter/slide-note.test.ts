import { expect, test } from 'vitest';
import type { AgendaRow } from '../../../src/workshop/agenda/agenda.ts';
import { buildSlides } from '../../../src/workshop/agenda/slides.ts';
import { collectNotes } from '../../../src/workshop/presenter/slide-note.ts';
import { parseValid, withRows } from '../agenda/agenda-text.ts';

function notesOf(row: string): string[] {
  const { agenda } = parseValid(withRows(row));
  return buildSlides(agenda)
    .slice(1, -1)
    .map((slide) => collectNotes(agenda.rows[slide.row] as AgendaRow, slide));
}

test('a row’s `notes` appear on all of its slides, and each item of `slideNotes` on one slide', () => {
  expect(notesOf('{ show: story, notes: Row., slideNotes: ["", Second.], minutes: 1 }')).toEqual([
    'Row.\n\nkubectl sends it.',
    'Second.\n\nThe kubelet reports it.\n\nRow.',
  ]);
});

test('each of a step’s slides has its own presenter notes, and a what-if’s notes include its answer', () => {
  expect(notesOf('{ show: score, minutes: 1 }')).toEqual([
    'Three are left.',
    'node-1 wins.',
    expect.stringContaining('The answer: node-2 wins.'),
    'node-2 wins.',
  ]);
});

test('each scene of the story has its own presenter notes', () => {
  expect(notesOf('{ show: story, minutes: 1 }')).toEqual(['kubectl sends it.', 'The kubelet reports it.']);
});

test('the three slides of a quiz have different notes, which all name the answer', () => {
  const notes = notesOf('{ ask: Which?, choices: [x, y], answer: y, minutes: 1 }');
  expect(new Set(notes).size).toBe(3);
  for (const note of notes) expect(note).toContain('The answer is B.');
});
