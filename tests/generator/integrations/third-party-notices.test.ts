import { expect, test } from 'vitest';
import { noticeOf, packagesOf } from '../../../src/generator/integrations/third-party-notices.ts';

test('packagesOf lists the package of each bundled module once, and nested packages separately', () => {
  const modules = [
    '/a/node_modules/idb/build/index.js',
    '\0/a/node_modules/idb/build/index.js?commonjs-proxy',
    '/a/node_modules/@codemirror/view/dist/index.js',
    '/a/node_modules/monaco-editor/node_modules/marked/lib/marked.esm.js',
    '/a/src/book/card.ts',
  ];
  expect(packagesOf(modules)).toEqual([
    '/a/node_modules/@codemirror/view',
    '/a/node_modules/idb',
    '/a/node_modules/monaco-editor/node_modules/marked',
  ]);
});

test('a notice has the package’s name, version and license text', () => {
  expect(noticeOf('node_modules/idb')).toMatch(
    /^idb \d+\.\d+\.\d+ \(ISC\)\n\nISC License[\s\S]+Permission to use/,
  );
});

test('packages are found in Windows paths, with either kind of slash', () => {
  const modules = [
    'C:\\a\\node_modules\\@preact\\signals\\index.js',
    'C:\\a\\node_modules\\idb\\index.js',
    'C:/a/node_modules/idb/util.js',
  ];
  expect(packagesOf(modules)).toEqual(['C:/a/node_modules/@preact/signals', 'C:/a/node_modules/idb']);
});
