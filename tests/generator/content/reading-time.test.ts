import { expect, test } from 'vitest';
import { formatHours, minutesForStep, partTwoDuration } from '../../../src/generator/content/reading-time.ts';
import { type BookStep, stepNumbered } from '../../../src/generator/content/steps.ts';

test.each([
  [28, '½ hour'],
  [63, '1 hour'],
  [91, '1½ hours'],
  [119, '2 hours'],
  [203, '3½ hours'],
])('formatHours says that %i minutes are %s', (minutes, time) => {
  expect(formatHours(minutes)).toBe(time);
});

test('a step’s time counts its words above Next, and its program only if that’s above Next too', () => {
  const paragraph = `${'Word '.repeat(127)}end.\n\n`;
  const [ending, program] = ['<Ending of="bind" />\n\n', '## Try it\n\n'];
  const step = { ...(stepNumbered(15) as BookStep), question: 'Why?', answer: 'Because.', afterward: '' };
  expect(minutesForStep({ ...step, text: paragraph + ending + program + paragraph })).toBe(1);
  expect(minutesForStep({ ...step, text: paragraph + program + ending + paragraph })).toBe(3);
});

test('Part 2 takes between two and three hours', () => {
  expect(['2 hours', '2½ hours', '3 hours']).toContain(partTwoDuration().replace('\u00a0', ' '));
});
