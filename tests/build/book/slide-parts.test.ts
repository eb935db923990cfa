import { expect, test } from 'vitest';
import {
  paragraphsByStop,
  questionsIn,
  slidePartsOf,
  storyScenes,
} from '../../../src/build/book/slide-parts.ts';
import { bookSteps } from '../../../src/build/book/steps.ts';
import { whatIfsIn } from '../../../src/build/book/what-ifs.ts';

const whatIf = (attributes: string): string => `<WhatIf ${attributes} set={{}}>\nThe answer.\n</WhatIf>`;

test('a what-if takes its question from its heading, and the paragraph that asks for a guess', () => {
  const text = ["## What if it's `gone`?", 'Delete **it**. Does it return?', whatIf('button="Delete it"')];
  expect(questionsIn(text.join('\n\n'))).toEqual([
    {
      id: 'delete-it',
      question: 'What if it’s `gone`?',
      button: 'Delete it',
      answer: 'The answer.',
      setup: 'Delete it. Does it return?',
    },
  ]);
});

test('what-ifs that share a heading ask about their buttons, unless they have a question', () => {
  const text = [
    '## What if none is left?',
    'Begin.',
    whatIf('button="Cordon it"'),
    whatIf('id="leave" button="Go" question="Why?"'),
  ];
  expect(questionsIn(text.join('\n\n'))).toEqual([
    { id: 'cordon-it', question: 'What if you cordon it?', button: 'Cordon it', answer: 'The answer.' },
    { id: 'leave', question: 'Why?', button: 'Go', answer: 'The answer.' },
  ]);
});

test('the slides of each step have its first what-ifs, in the order of their runs', () => {
  for (const { text } of bookSteps()) {
    const asked = questionsIn(text).map(({ button }) => button);
    expect(
      whatIfsIn(text)
        .map(({ button }) => button)
        .slice(0, asked.length),
    ).toEqual(asked);
  }
});

test('a stop’s paragraphs run from its cue to the next heading, and leave out a what-if’s introduction', () => {
  const text = [
    'Intro.',
    '<Cue stop="Pull" />',
    '<Claim id="a">It pulls `nginx`.</Claim>',
    'Break it.',
    whatIf('button="Go"'),
    '<Cue stop="Pull" />',
    'It works.',
    '## Try it',
    'Edit the file.',
  ];
  expect(Object.fromEntries(paragraphsByStop(text.join('\n\n'), 'Start'))).toEqual({
    Start: ['Intro.'],
    Pull: ['It pulls `nginx`.', 'It works.'],
  });
});

test('the stops and the scenes come from the runs of the book', async () => {
  expect((await slidePartsOf('score')).stops.at(-1)?.name).toBe('Winner');
  for (const { title } of await storyScenes()) expect(title).toContain(' ');
});
