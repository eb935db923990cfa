import { posix, resolve } from 'node:path';
import { marked } from 'marked';
import { expect, test } from 'vitest';
import { packedDocs } from '../../../src/generator/pack/packed-docs.ts';

test('every link in the zip’s docs leads to a file in the zip', () => {
  const docs = packedDocs(resolve(import.meta.dirname, '../../..'));
  const linked = Object.entries(docs)
    .filter(([path]) => path.endsWith('.md'))
    .flatMap(([path, text]) =>
      [...marked(text, { async: false }).matchAll(/(?:href|src)="(?![a-z]+:)([^"#]+)/g)].map(
        ([, target = '']) => posix.join(path, '..', target),
      ),
    );
  expect(linked).toContain('content/mysteries/refused.yaml');
  expect(
    linked.filter((path) => !Object.keys(docs).some((file) => `${file}/`.startsWith(`${path}/`))),
  ).toEqual([]);
  expect(docs['docs/mysteries.md']).toContain('Faults that you list');
  expect(docs['docs/class-reference.md']).toContain('`![Our cluster](cluster.png)`');
});
