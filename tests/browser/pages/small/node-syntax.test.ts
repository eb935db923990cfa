import { stripTypeScriptTypes } from 'node:module';
import { expect, test } from 'vitest';
import { describeUnsupportedSyntax } from '../../../../src/browser/pages/small/node-syntax.ts';
import { smallFiles } from '../../../content/small-files.ts';

test.each([
  "enum Phase { Running = 'Running' }",
  'export const enum Phase { Running }',
  'class Queue { constructor(size: number, private api: Client) {} }',
  'const set = <ReplicaSet>object;',
])('the download warns about syntax that Node.js can’t strip: %s', (code) => {
  expect(() => stripTypeScriptTypes(code)).toThrow();
  expect(describeUnsupportedSyntax({ 'custom.ts': `/* One\r\ntwo */\r\n${code}` })).toContain(
    'custom.ts, line 3:',
  );
});

test('comments, strings, generics and the book’s files get no warning', () => {
  const code = "// enum A {\nconst a = 'enum B {';\ndeclare enum C {}\nconst same = <T>(value: T) => value;";
  expect(
    describeUnsupportedSyntax({ ...smallFiles(), 'custom.ts': code, 'web.yaml': '# enum D {' }),
  ).toBeUndefined();
});
