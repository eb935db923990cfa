import { expect, test } from 'vitest';
import { whatFilesHold } from '../../../../src/browser/widgets/cell/files-held.ts';
import type { CellSource } from '../../../../src/browser/widgets/cell/source.ts';
import { withFile } from '../../../../src/runtime/card-text.ts';

const pod = (name: string, value = 'hunter2'): string =>
  `{ kind: Pod, spec: { containers: [{ env: [{ name: ${name}, value: ${value} }, { name: B, valueFrom: {} }] }] } }`;
const books = pod('MODE', 'fast');
const source = { key: 'steps/a.ts', original: withFile('// Code', 'objects.yaml', books) } as CellSource;
const held = (yaml: string) => whatFilesHold(source, withFile(source.original, 'objects.yaml', yaml));

test('the book’s own files need no words', () => {
  expect(whatFilesHold(source, `// More\n${source.original}`)).toEqual({ words: '', warning: undefined });
});

test('a changed file is named with its kinds', () => {
  expect(held(`${books}\n---\nkind: Ingress\n---\nkind: Ingress`)).toEqual({
    words: 'That includes all of objects.yaml (1 Pod, 2 Ingresses).',
    warning: undefined,
  });
});

test.for([
  [`${books}\n---\n${pod('PASSWORD')}`, 'the env value PASSWORD'],
  [pod('MODE'), 'the env value MODE'],
  [
    '{ kind: List, items: [{ kind: Secret, metadata: { name: db }, data: { a: hunter2 } }] }',
    'the Secret db',
  ],
  [
    `kind: Pod\nmetadata: { annotations: { copy: '{"env":[{"name":"A","value":"hunter2"}]}' } }`,
    'the env value A',
  ],
  ['kind: Secret\nenv: [', 'a Secret and values in env'],
])('%s gets a warning', ([yaml = '', what]) => {
  expect(held(yaml).warning).toBe(`objects.yaml has ${what}. Remove any passwords before you share it.`);
});
