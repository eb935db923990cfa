import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { diskPathOf, shortenCompactImports, toProgramFile } from '../../src/explain/course-folder.ts';
import { readProgramFile } from '../../src/generator/programs/program-file.ts';

test.each([
  ['src/compact/store.ts', 'content/cells/small/store.ts'],
  ['src/compact/driver/rows.ts', 'content/cells/small/driver/rows.ts'],
  ['src/compact/chapters/node.ts', 'src/compact/chapters/node.ts'],
  ['content/cells/small/grading/play.ts', 'content/cells/small/grading/play.ts'],
])('%s on disk is %s in a program', (onDisk, inProgram) => {
  expect(toProgramFile(onDisk, '')).toEqual([inProgram, '']);
  expect(diskPathOf(inProgram)).toBe(onDisk);
});

test('a shortened import is unwrapped only if it fits on one line', () => {
  const wrapped = (name: string, folder: string): string =>
    `import {\n  type A,\n  ${name},\n} from '${folder}/a.ts';`;
  const long = 'b'.repeat(40);
  expect(shortenCompactImports(wrapped('b', '../../../src/compact'))).toBe(
    "import { type A, b } from './a.ts';",
  );
  expect(shortenCompactImports(wrapped(long, '../../../../src/compact'))).toBe(wrapped(long, '..'));
});

test('no file of the course shows src/compact to a reader', () => {
  const files = globSync('content/cells/small/**/*.ts');
  expect(files).not.toEqual([]);
  expect(files.filter((file) => readProgramFile(file).includes('src/compact'))).toEqual([]);
});
