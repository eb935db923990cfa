// @module-tag slow
/**
 * Tests that the three places where readers paste YAML (the title page's story, objects.yaml and
 * cluster.yaml) find the same objects in it, or report the same error.
 */

import { readClusterFile } from '@one-pod/simulator/workbench/export/cluster-file.ts';
import { itemsOf, readPasted } from '@one-pod/simulator/workbench/export/pasted-yaml.ts';
import { parseManifests } from '@one-pod/simulator/workbench/trial/manifest-file.ts';
import { describe, expect, test } from 'vitest';
import { adaptManifest } from '../../../../src/explain/manifest/adapt.ts';
import { lineOf } from '../../../../src/explain/manifest/lines.ts';
import { readManifest } from '../../../../src/explain/manifest/read.ts';
import { buildPlan } from '../../../../src/extras/rehearsal/core/plan.ts';
import { defaultSetup } from '../../../../src/extras/rehearsal/core/report.ts';

const pod = (name: string): string =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\nspec:\n  containers:\n  - name: web\n    image: nginx`;
const [a, b] = [pod('a'), pod('b')];
const json = (name: string): string => JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: { name } });
const list = (item: string): string =>
  `apiVersion: v1\nitems:\n- ${item.replaceAll('\n', '\n  ')}\nkind: List\nmetadata: {}`;
const fenced = (text: string, language = 'yaml'): string => `\`\`\`${language}\n${text}\n\`\`\``;

const inClusterFile = (text: string): [unknown, number][] =>
  [...readClusterFile(text).objects].map(([{ metadata }, line]) => [metadata.name, line]);

/** The parsers under test. Each returns the name and first line number of every object. */
const readers: Record<string, (text: string) => [unknown, number | undefined][]> = {
  'the story': (text) => {
    const manifest = readManifest(text);
    return manifest.objects.map(({ metadata }, document) => [
      metadata.name,
      lineOf(manifest, { document, path: [] }),
    ]);
  },
  'objects.yaml': (text) =>
    parseManifests('objects.yaml', text).map((each) => [each.object.metadata.name, each.lineOf()]),
  'cluster.yaml': inClusterFile,
  'a large cluster.yaml': (text) => inClusterFile(text + '\n'.repeat(30_000)),
};

describe.each(Object.entries(readers))('the parser for %s', (_, read) => {
  test.for<[string, string, Record<string, number>]>([
    ['two documents', `${a}\n---\n${b}`, { a: 1, b: 10 }],
    ['empty documents and comments', `---\n# Mine\n--- # Next\n\n${a}\n---\n`, { a: 5 }],
    ['a byte order mark and CRLF', `\ufeff${a}\n---\n${b}`.replaceAll('\n', '\r\n'), { a: 1, b: 10 }],
    ['CR alone', `${a}\n---\n${b}`.replaceAll('\n', '\r'), { a: 1, b: 10 }],
    ['a directive and an end mark', `%YAML 1.1\n---\n${a}\n...\n`, { a: 3 }],
    ['a missing ---', `${a}\n${b}`, { a: 1, b: 9 }],
    ['a missing --- before kind', `${a}\n${b.replace(/(.*)\n(.*)/, '$2\n$1')}`, { a: 1, b: 9 }],
    ['a missing --- in indented text', `${a}\n${b}`.replace(/^/gm, '    '), { a: 1, b: 9 }],
    ['a missing --- between quoted keys', `${a}\n${b}`.replace(/^(\w+):/gm, '"$1":'), { a: 1, b: 9 }],
    [
      'a missing --- between objects in braces',
      `${json('a')}\n${json('b')}`.replace(/"(\w+)":/g, '$1: '),
      { a: 1, b: 2 },
    ],
    ['JSON objects with comments and a comma', `# A\n${json('a')},\n# B\n${json('b')}`, { a: 2, b: 4 }],
    ['YAML after JSON', `${json('a')}\n${b}`, { a: 1, b: 2 }],
    ['two JSON objects', `${json('a')}\n${json('b')}`, { a: 1, b: 2 }],
    ['two JSON objects in a fence', fenced(`${json('a')}\n${json('b')}`, 'json'), { a: 2, b: 3 }],
    [
      'fences in a chat',
      `Try this:\n\n${fenced(a)}\n\nThen:\n${fenced('kubectl apply -f a.yaml', 'sh')}`,
      { a: 4 },
    ],
    ['two fences', `${fenced(a)}\n${fenced(b)}`, { a: 2, b: 12 }],
    ['a fence in a list', `1. Save:\n${`~~~\n${a}\n~~~`.replace(/^/gm, '   ')}`, { a: 3 }],
    ['a closing fence alone', `${a}\n\`\`\`\n`, { a: 1 }],
    ['a here-document in a fence', fenced(`kubectl apply -f - <<'EOF'\n${a}\nEOF`, 'sh'), { a: 3 }],
    [
      'a here-document without a manifest',
      `${fenced('cat <<EOF\nHello\nEOF', 'sh')}\n${fenced(a)}`,
      { a: 7 },
    ],
    [
      'a here-document in a value',
      fenced(a.replace('spec:', '  annotations:\n    a: |\n      cat <<EOF\n      EOF\nspec:')),
      { a: 2 },
    ],
    [
      'a fence in a value',
      a.replace('spec:', '  annotations:\n    a: |\n      ```yaml\n      kind: Pod\n      ```\nspec:'),
      { a: 1 },
    ],
  ])('reads %s', ([, text, lines]) => {
    expect(read(text)).toEqual(Object.entries(lines));
  });

  test('reads two Lists in a row', () => {
    expect(read(`${list(a)}\n${list(b)}`).map(([name]) => name)).toEqual(['a', 'b']);
  });

  test.for<[string, string, number]>([
    ['Line 4 is indented with a tab', a.replace('  name: a', '\tname: a'), 4],
    ['Line 4 has a no-break space (U+00A0)', a.replace('  name: a', '\u00a0\u00a0name: a'), 4],
    ['Line 4 has a zero-width space (U+200B)', a.replace('name: a', 'name: a\u200bb'), 4],
    ['Line 1 has a no-break space', a.replaceAll(' ', '\u00a0'), 1],
    ['Line 9 has a no-break space', fenced(a.replace('image: ', 'image:\u00a0')), 9],
    ['Helm template', a.replace('spec:', '{{- include "labels" . }}\nspec:'), expect.any(Number)],
    ["isn't valid YAML", `${a}\n---\n${b.replace('name: b', 'name: b: c')}`, 13],
    ['UTF-8', 'a\0b', 1],
    ['Line 1 is a command', `$ kubectl get pod a -o yaml\n${a}`, 1],
    ['Line 10 is a command', `${a}\n---\nme@box:~/shop$ helm template .\n${b}`, 10],
    ['Line 3 has a comment', '{\n  "a": "http://b \\" //",\n  // Mine\n  "kind": "Pod"\n}', 3],
    ['Line 1 has a comment', `/* Mine */\n${json('a').replaceAll(':', ': ')}`, 1],
    ["isn't valid YAML", `# $ kubectl apply\n${a} // b\n  c: d: e`, 10],
  ])('rejects malformed text with “%s” and a line number', ([message, text, line]) => {
    expect(() => read(text)).toThrow(
      expect.objectContaining({ message: expect.stringContaining(message), line }),
    );
  });
});

test('with a missing ---, the story applies both objects, but the rehearsal tool reports an error', () => {
  expect(adaptManifest(readManifest(`${a}\n${b}`)).applied).toMatch(/name: a\n.*\n---\n.*name: b\n/s);
  expect(() => buildPlan(`${a}\n${b}`, defaultSetup)).toThrow('Line 9 starts another object');
});

test.for([
  ['a: 1\n{% if b %}\nc: [', 'looks like a template'],
  ['#@ load("a", "b")\na: 1', 'looks like a template'],
  ['a: |\n  {{ b }}\n\n  {{ c }}\nd: [', "isn't valid YAML"],
  ['a: |\n  b\n  \tc\nd: 1\ne: 2\nf: g: h', "isn't valid YAML"],
  ['a: b\tc: [', "isn't valid YAML"],
  ['a:\n  - b\n  \t- c', 'Line 3 is indented with a tab'],
  ['a: b\nc: {{ d }} e: [', 'looks like a template'],
  ['a: b // c\nd: [', "isn't valid YAML"],
  ['  // Mine\n\n  {"a": 1}: [', 'Line 1 has a comment'],
  ['a:\n  b:\n    \u200bc: d', 'Line 3 has a zero-width space (U+200B)'],
  ['a:\u2003b', 'Line 1 has a special space (U+2003)'],
  ['{\n"a": "http://b",\n"c" "d": [}', "isn't valid YAML"],
])('readPasted rejects %j with “%s”', ([text = '', message]) => {
  expect(() => readPasted(text)).toThrow(message);
});

test('readPasted accepts a no-break space in a value, and ytt syntax inside a comment', () => {
  expect(readPasted('a: \u00a0b # #@ load(\nc:')[0]?.value).toEqual({ a: '\u00a0b', c: null });
  expect(readPasted('a: |\n  \u00a0b')[0]?.value).toEqual({ a: '\u00a0b' });
});

test('joining the documents’ separators and texts reproduces the file', () => {
  const text = `${a}\n${b}\n---\n${json('c')} ${json('d')}\n--- # End\n`;
  expect(
    readPasted(text)
      .map((each) => each.separator + each.text)
      .join(''),
  ).toBe(text);
});

test('itemsOf expands a List, but not other objects that have items', () => {
  const customObject = { kind: 'ListOfMine', items: [1] };
  expect(itemsOf({ kind: 'List', items: [null, customObject, { kind: 'PodList' }] })).toEqual([
    { value: customObject, path: ['items', 1] },
    { value: { kind: 'PodList' }, path: ['items', 2] },
  ]);
});

test.for<[string, boolean]>([
  ['  $EXTRA', true],
  ['$EXTRA_FIELDS', true],
  ['b: "{{ c "d" }}"', true],
  ['b: "{% c %}"', false],
  ['b: c # {{ d }}', false],
  ['b: $c', false],
  ['$b: c', false],
  ['b:\n  cc: |-  \n    d\n    {{ e }}', false],
])('whether readPasted blames a syntax error on a template if the text has %j: %s', ([text, isTemplate]) => {
  expect(() => readPasted(`${text}\nz: [`)).toThrow(isTemplate ? 'template' : "isn't valid YAML");
});

test('an error in a later document has the file’s line number, even in the parser’s message', () => {
  expect(() => readPasted(`a: b\n---${'\n'.repeat(11)}c: d: e`)).toThrow(
    expect.objectContaining({ line: 13, quote: expect.stringContaining('line 13:') }),
  );
});

test.for<[string, unknown[]]>([
  ['a: b---\nc: "%YAML d"\n---', [{ a: 'b---', c: '%YAML d' }, null]],
  ['a: b\rc: d\r\r\ne: |\r\r\n  f\r\r\n  g', [{ a: 'b', c: 'd', e: 'f\ng' }]],
  ['{\n "a": 1 }\n{ "b": 2 } { "c": 3 }', [{ a: 1 }, { b: 2 }, { c: 3 }]],
  ['{ a: 1 }\n\n  { b: 2 }', [{ a: 1 }, { b: 2 }]],
  [
    'metadata: 1\nkind: A\nmetadata: 2\nkind: B',
    [
      { metadata: 1, kind: 'A' },
      { metadata: 2, kind: 'B' },
    ],
  ],
  ['kind: A\nmetadata: 1\nmetadata: 2', [{ kind: 'A', metadata: 2 }]],
  ['kind: A\nkind: B\nmetadata: 1', [{ kind: 'B', metadata: 1 }]],
  ['metadata: 1\nmetadata: 2\nkind: A', [{ kind: 'A', metadata: 2 }]],
  ['See:\n```\n  { "kind" : "A" }\n```  \nNot: this: one\n```\nmy kind: B\n```', [null, { kind: 'A' }]],
  ['> See:\n> ```\n> kind: A\n>\n> b: c\n> ```', [null, { kind: 'A', b: 'c' }]],
  ['kind: A\n```\n  \n', [{ kind: 'A' }]],
])('readPasted splits %j into the expected documents', ([text, values]) => {
  expect(readPasted(text).map(({ value }) => value)).toEqual(values);
});
