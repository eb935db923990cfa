import { expect, test } from 'vitest';
import { problemsOf, withRows } from './agenda-text.ts';

test.each([
  ['- { say: Welcome, everyone, minutes: 5 }', 'has a comma, which ends it. Put the text in quotes'],
  ['- { minutes: 5, show: score, notes: Wait, then ask }', 'has a comma'],
  ['- { say: Break: ten minutes }', 'has a colon. Put the text in quotes'],
  ['- say: Break: ten minutes', 'put it in quotes'],
  ['- { say: The #1 cause, minutes: 5 }', 'starts a comment'],
  ['- { say: “Welcome, everyone”, minutes: 5 }', 'curly quotes'],
  ['- { show: “score”, minutes: 5 }', 'curly quotes'],
  ['- say: “Break: ten minutes”', 'curly quotes'],
  ['- { say: Hello, minutes:5 }', 'space after the colon'],
  ['  minutes:5', 'space after the colon'],
  ['• { show: score, minutes: 5 }', 'bullet'],
  ['* show: score\n    minutes: 5', 'bullet'],
  ['-show: score', 'space after the dash'],
  ['{ show: score, minutes: 5 }', 'no dash'],
  ['show: score\n  minutes: 5', 'no dash'],
  ['  show: score\n    minutes: 5', 'no dash'],
  ['- slide: # Welcome\n    minutes: 5', 'Write “slide: |”'],
])('the error for the mistyped agenda line %j names the cause', (line, cause) => {
  const problems = problemsOf(`${withRows('say: Hello\nminutes: 1')}  ${line}\n`);
  expect(problems).toEqual([expect.stringContaining(cause)]);
  expect(problems[0]).toMatch(/^6: /);
});

test('valid text that looks like a typo doesn’t hide the real mistake', () => {
  const text = withRows(
    '{ show: score }',
    'slide: |\n  * show: this\n\n  minutes:5\nminutes: 1\nnotes: “Why?” is a good start.',
    '{ say: "Welcome, everyone: #1", minutes: 1 } # first',
    '{ ask: At 10:30?, choices: [a, b, c], minutes: 1 }',
    '{\nminutes: 1,\nshow: score,\n}',
  );
  expect(problemsOf(text)).toEqual(['4: “minutes” is missing.']);
});

test('the error for an unindented manifest in a slide advises indenting it', () => {
  const text = `${withRows('minutes: 1\nslide: |\n  ```yaml\n  apiVersion: v1')}kind: Pod\n\`\`\`\n`;
  expect(problemsOf(text)).toEqual([expect.stringMatching(/^8: Indent this code/)]);
});
