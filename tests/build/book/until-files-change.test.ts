import { expect, test } from 'vitest';
import { cacheUntilFilesChange } from '../../../src/build/book/until-files-change.ts';
import { countFileChange } from '../../../src/build/prerender/file-changes.ts';

test('an answer is kept for its argument until a file changes', () => {
  const asked: string[] = [];
  const read = cacheUntilFilesChange((name: string) => {
    asked.push(name);
    return `${name} ${asked.length}`;
  });
  countFileChange();
  expect([read('score'), read('bind'), read('score')]).toEqual(['score 1', 'bind 2', 'score 1']);
  countFileChange();
  expect(read('score')).toBe('score 3');
});
