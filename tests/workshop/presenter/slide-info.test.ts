import { expect, test } from 'vitest';
import { buildSlides } from '../../../src/workshop/agenda/slides.ts';
import { momentOf } from '../../../src/workshop/presenter/slide-info.ts';
import { parseValid, withRows } from '../agenda/agenda-text.ts';

test('momentOf only includes a custom question’s answer on the answer’s slide, and never the notes', () => {
  const { agenda } = parseValid(
    withRows('{ ask: Which?, choices: [x, y], answer: y, explanation: So., notes: Private., minutes: 1 }'),
  );
  const custom = { title: 'Which?', choices: ['x', 'y'] };
  const open = { kind: 'question', id: expect.stringMatching(/^custom\//), isOpen: true, custom };
  expect(
    buildSlides(agenda)
      .slice(1, -1)
      .map((slide) => momentOf(agenda, slide)),
  ).toEqual([
    open,
    open,
    { ...open, isOpen: false, custom: { ...custom, answer: { right: 1, explanation: 'So.' } } },
  ]);
});
