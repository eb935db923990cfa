import { expect, test } from 'vitest';
import { bookSteps } from '../../../../src/generator/content/steps.ts';
import { whatIfsIn } from '../../../../src/generator/content/what-ifs.ts';
import {
  paragraphsByStop,
  questionsIn,
  slidePartsOf,
  storyScenes,
} from '../../../../src/generator/content/workshop/slide-parts.ts';

const whatIf = (attributes: string): string => `<WhatIf ${attributes} set={{}}>\nThe answer.\n</WhatIf>`;

test('a <WhatIf> takes its question from the heading, and its setup from the paragraph before it', () => {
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

test('<WhatIf>s that share a heading get a question from their button’s label, unless they set one', () => {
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

test('a step’s slide questions match its <WhatIf>s, in order, including those in folds', () => {
  for (const { text } of bookSteps()) {
    const asked = questionsIn(text).map(({ button }) => button);
    expect(whatIfsIn(text).map(({ button }) => button)).toEqual(asked);
  }
});

test('paragraphsByStop collects the text from a <Cue> to the next heading, without a <WhatIf>’s setup or intranet', () => {
  const text = [
    '<AfterPuzzle id="pending">\nintranet is stuck, so go back to nginx.\n</AfterPuzzle>',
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

test('the slides get a picture’s stops and the story’s scenes from the book’s runs', async () => {
  expect((await slidePartsOf('score')).stops.at(-1)?.name).toBe('Winner');
  for (const { title } of await storyScenes()) expect(title).toContain(' ');
});

test('the introduction of a step that opens at a later stop is that stop’s note', async () => {
  const [start, record] = (await slidePartsOf('created')).stops;
  expect(start?.notes).toBe('Back at the start, kubectl has a Pod to send.');
  expect(record?.notes).toMatch(/^etcd has your Pod/);
});
