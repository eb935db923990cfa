import { expect, test } from 'vitest';
import { cacheUntilFilesChange } from '../../../src/build/book/until-files-change.ts';
import { countFileChange } from '../../../src/build/prerender/file-changes.ts';

test('cacheUntilFilesChange caches one result per argument until a file changes', () => {
  const calls: string[] = [];
  const read = cacheUntilFilesChange((name: string) => {
    calls.push(name);
    return `${name} ${calls.length}`;
  });
  countFileChange();
  expect([read('score'), read('bind'), read('score')]).toEqual(['score 1', 'bind 2', 'score 1']);
  countFileChange();
  expect(read('score')).toBe('score 3');
});
