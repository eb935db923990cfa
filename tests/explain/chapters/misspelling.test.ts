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
