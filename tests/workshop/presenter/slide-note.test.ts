import { expect, test } from 'vitest';
import { buildSlides, type Slide } from '../../../src/workshop/agenda/slides.ts';
import { fitToTime, withoutMissingSteps } from '../../../src/workshop/presenter/fit-notes.ts';
import { collectNotes } from '../../../src/workshop/presenter/slide-note.ts';
import { parseValid, withRows } from '../agenda/agenda-text.ts';

function notesOf(row: string): string[] {
  const { agenda } = parseValid(withRows(row));
  return buildSlides(agenda)
    .slice(1, -1)
    .map((slide) => collectNotes(agenda, slide));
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
    expect.stringMatching(/The answer: node-2 wins. It says `Done. Next`.$/),
    'node-2 wins. It says `Done. Next`. That’s all.',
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

const agendaOf = (row: string) => {
  const { agenda } = parseValid(withRows(row));
  return [agenda, buildSlides(agenda)[1] as Slide] as const;
};

test.each([
  ['They wait. You’ll see them in step 28. Then they go.', 'They wait. Then they go.'],
  ['It matters in the next step.\n\nnode-1 wins.', 'node-1 wins.'],
  ['It joins the namespaces from step 17. They’re shared.', 'It joins the namespaces. They’re shared.'],
  ['You can score on it in step 14.', 'You can score on it in step 14.'],
])('the book’s notes only refer to the agenda’s steps: %j', (text, expected) => {
  expect(withoutMissingSteps(text, ...agendaOf('{ show: score, minutes: 1 }'))).toBe(expected);
});

test.each([
  [0, 1],
  [4, 2],
  [8, 3],
])('if four slides have %i minutes, their notes keep %i of three paragraphs', (minutes, count) => {
  const text = Array(3).fill('word '.repeat(40)).join('\n\n');
  const fitted = fitToTime(text, ...agendaOf(`{ show: score, minutes: ${minutes} }`));
  expect(fitted.split('\n\n')).toHaveLength(count);
});

test('a note that’s cut to its time keeps the code that its last sentence introduces', () => {
  const text = 'It looks like this:\n\n`kind: Pod`\n\nThere’s more to say.';
  expect(fitToTime(text, ...agendaOf('{ show: score, minutes: 0 }'))).toBe(
    'It looks like this:\n\n`kind: Pod`',
  );
});
