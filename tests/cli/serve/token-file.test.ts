import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readTokenFile } from '../../../src/cli/serve/callers.ts';
import { temporaryFolder } from './served.ts';

function usersIn(text: string) {
  const path = join(temporaryFolder(), 'tokens.csv');
  writeFileSync(path, text);
  return [...readTokenFile(path).values()];
}

test.each(['\n', '\r\n', '\r'])('a token file’s lines can end with %j', (end) => {
  expect(usersIn(['one,joe,1,"dev,ops"', 'two,"Doe, Ann",2', ''].join(end))).toEqual([
    { commonName: 'joe', organizations: ['dev', 'ops'] },
    { commonName: 'Doe, Ann', organizations: [] },
  ]);
});

test.each(['one,joe,1,dev two,ann,2', 'one,joe,1,"dev', 'one,joe'])(
  'the malformed token line %s is rejected',
  (line) => {
    expect(() => usersIn(line)).toThrow(':1: A line must look like');
  },
);
