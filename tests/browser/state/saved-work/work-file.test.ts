import { expect, test } from 'vitest';
import type { OldRevision } from '../../../../src/browser/state/saved-work/revision.ts';
import {
  openWorkFile,
  readWorkFile,
  writeWorkFile,
} from '../../../../src/browser/state/saved-work/work-file.ts';

const revision: OldRevision = {
  cell: 'a.ts',
  began: 1,
  at: 2,
  tab: 't',
  reason: 'typed',
  text: 'let a = 1;\n',
};
const contents = {
  revisions: [revision],
  solved: [{ cell: 'a.ts', at: 3, step: 14 }],
  read: [{ step: 13, at: 4 }],
};

test('a work file round-trips revisions, solved exercises and read steps', () => {
  expect(readWorkFile(writeWorkFile(contents))).toEqual(contents);
});

test('a work file saved as UTF-16 is read correctly', async () => {
  const work = { ...contents, revisions: [{ ...revision, text: '// café' }] };
  const bytes = Buffer.from(`\ufeff${writeWorkFile(work)}`, 'utf16le');
  expect(await openWorkFile(new Blob([bytes]))).toEqual(work);
});

test('a version 1 work file is still readable', () => {
  const file =
    '{"format":"one-pod work","version":1,"revisions":[{"cell":"a.ts","began":1,"at":2,"tab":"t","reason":"typed","text":"let a = 1;\\n"}],"solved":[{"cell":"a.ts","at":3,"step":14}]}';
  expect(readWorkFile(file)).toEqual({ ...contents, read: [] });
});

test.each([
  ['a picture', '\u0089PNG', 'or part of it is missing'],
  ['a file that is cut off', writeWorkFile(contents).slice(0, -9), 'or part of it is missing'],
  ['somebody else’s JSON', '{"revisions":[]}', 'This book didn’t save this file'],
  ['an array', '[]', 'This book didn’t save this file'],
  ['a newer file', '{"format":"one-pod work","version":3}', 'A newer version of the book'],
  [
    'a fractional step number',
    writeWorkFile({ ...contents, read: [{ step: 1.5, at: 4 }] }),
    'the list of steps you’ve read is incomplete',
  ],
  ['a file without its lists', '{"format":"one-pod work","version":1}', 'its lists are missing'],
  [
    'a program that isn’t a string',
    JSON.stringify({
      format: 'one-pod work',
      version: 1,
      revisions: [revision, { ...revision, text: 7 }],
      solved: [],
    }),
    'program 2 of 2 is incomplete',
  ],
  [
    'an out-of-range timestamp',
    JSON.stringify({
      format: 'one-pod work',
      version: 1,
      revisions: [{ ...revision, at: 1e300 }],
      solved: [],
    }),
    'program 1 of 1 is incomplete',
  ],
])('readWorkFile rejects %s with an explanation', (_what, text, message) => {
  expect(() => readWorkFile(text)).toThrow(message);
});
