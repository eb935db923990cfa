/** Checks that the numbers in the README match the book, and that its example works as described. */
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { bookParts } from '../../../src/explain/book-parts.ts';
import { clusterAt } from '../../../src/explain/chapters/cluster-at.ts';
import { describeEnding, describePod } from '../../../src/explain/chapters/describe-run.ts';
import { puzzles } from '../../../src/explain/first-day/puzzles.ts';
import { bookSteps } from '../../../src/generator/content/steps.ts';

import { runChapter, warmUpEdits } from '../../compact/run-chapter.ts';

const readme = readFileSync('README.md', 'utf8');
const countsOf = (pattern: RegExp): number[] =>
  [...readme.matchAll(pattern)].map(([, count]) => Number(count));

test.each([
  ['mysteries', /(\d+) (?:mysteries|broken clusters)/g, readdirSync('content/mysteries').length],
  ['steps', /(\d+) steps/g, bookSteps().length],
  ['faults', /(\d+) faults/g, puzzles.length],
])('the README has the right number of %s', (_what, pattern, count) => {
  expect([...new Set(countsOf(pattern))]).toEqual([count]);
});

test.each([2, 3] as const)('the README has the name and the steps of Part %d', (number) => {
  const steps = bookSteps().filter(({ part }) => part === number);
  expect(readme).toContain(
    `**${bookParts[number].name}.** Steps ${steps[0]?.number} to ${steps.at(-1)?.number} `,
  );
});

test('the README has the right line count for the compact control plane', () => {
  const formatSize = (pattern: string): string => {
    const texts = globSync(`src/compact/${pattern}`).map((path) => readFileSync(path, 'utf8'));
    return (Math.round(texts.join('').split('\n').length / 100) * 100).toLocaleString('en');
  };
  expect(readme).toContain(`about ${formatSize('{,cluster/}*.ts')} lines`);
  expect(readme).toContain(`driver of about ${formatSize('{driver,chapters}/**/*.ts')} lines`);
});

const [, exampleLines = ''] = /```ts(.*?)```/s.exec(readme) ?? [];

test('the README’s edit is chapter 3’s warm-up, which its picture shows', () => {
  const warmUp = warmUpEdits['scheduler.ts'][0]?.[1];
  expect(`${exampleLines}return points`.split(/\s+/)).toEqual(warmUp?.split(/\s+/));
});

test('the README’s edits send redis to node-2, and then nginx', async () => {
  const edits = { 'scheduler.ts': [['return points', `${exampleLines}return points`]] } as const;
  const scored = await runChapter(3, { edits });
  expect(describePod(clusterAt(scored), 'redis')).toContain('redis belongs on node-2');
  expect(describeEnding(scored)).toContain('nginx belongs on node-1');

  const [, from = '', to = ''] = /change `(.+?)` to `(.+?)` in `admission.ts`/.exec(readme) ?? [];
  const relabeled = await runChapter(3, { edits: { ...edits, 'admission.ts': [[from, to]] } });
  expect(describeEnding(relabeled)).toContain('nginx belongs on node-2');
});
