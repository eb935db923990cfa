import { expect, test } from 'vitest';
import { applyEdits } from '../../../src/explain/chapters/files.ts';
import { withSpellingHint } from '../../../src/explain/chapters/misspelling.ts';
import { runChapterWithErrors } from '../../compact/run-chapter.ts';
import { readBookFiles } from './run-edit.ts';

test.each([
  ['pod.metadata.lables.team', 'Did you mean `labels`?'],
  ['pod.spec.container[0].image', 'Did you mean `containers`?'],
  ['node.Labels.disk', 'Did you mean `labels`?'],
  ["node.labels.disk.startsWith('s')", expect.stringContaining('Write `labels.disk?.startsWith`')],
  ["pod.metadata.labels.team.hasPrefix('w')", undefined],
  ['[].find(Boolean).name', undefined],
])('the error in %s gets the hint %s', async (code, hint) => {
  const [book, edits] = [readBookFiles(3), [['return points', `${code}; return points`]] as const];
  const { errors } = await runChapterWithErrors(3, { edits: { 'scheduler.ts': edits } });
  const files = { ...book, 'scheduler.ts': applyEdits(book['scheduler.ts'] ?? '', edits) };
  expect(errors.map((error) => withSpellingHint(error, files, book).hint)).toEqual([hint]);
});

test.each([
  ['restartContainer', /^The runtime has these methods/],
  ['rmSandbox', /^The runtime has these methods/],
  ['pushImage', /^The runtime has these methods/],
  ['strtContainer', /^Did you mean `startContainer`/],
  ['startContainr', /^Did you mean `startContainer`/],
])('a call of runtime.%s gets the hint %s', async (name, hint) => {
  const [book, edits] = [readBookFiles(5), [['startContainer(pod)', `${name}(pod)`]] as const];
  const { errors } = await runChapterWithErrors(5, { edits: { 'report.ts': edits } });
  const files = { ...book, 'report.ts': applyEdits(book['report.ts'] ?? '', edits) };
  expect(errors.map((error) => withSpellingHint(error, files, book).hint)[0]).toMatch(hint);
});
