import { expect, test } from 'vitest';
import { countFileChange } from '../../src/generator/file-changes.ts';
import { cacheUntilFilesChange } from '../../src/generator/until-files-change.ts';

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
