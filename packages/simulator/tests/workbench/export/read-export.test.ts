/**
 * Tests that `readExport` finds the same objects in kubectl's output, however it was formatted or chunked.
 */
import { describe, expect, test } from 'vitest';
import { readYaml } from '../../../src/api/go-yaml/read-yaml.ts';
import { ClusterFile } from '../../../src/workbench/export/cluster-file.ts';
import { allFields, readKubectlYaml } from '../../../src/workbench/export/kubectl-yaml.ts';
import { cleanLine, isNoise, plainLine, unwrapYaml } from '../../../src/workbench/export/pasted-text.ts';
import { readExport } from '../../../src/workbench/export/read-export.ts';

const objects = [
  { kind: 'Node', metadata: { name: 'a', labels: { b: '"]}\\' } } },
  { kind: 'Pod', metadata: { name: 'b' }, spec: { tolerations: [{ key: 'c' }] } },
];
const documents = [
  `kind: Node\nmetadata:\n  name: a\n  labels:\n    b: '"]}\\'\n`,
  'kind: Pod\nmetadata:\n  name: b\n\n# Mine\nspec:\n  tolerations:\n  - key: c\n',
];
const items = documents.map((text) => `- ${text.trimEnd().replace(/\n(?=[\w ])/g, '\n  ')}\n`);
const list = (listItems = items): string => `apiVersion: v1\nitems:\n${listItems.join('')}kind: List\n`;
const json = JSON.stringify({ apiVersion: 'v1', items: objects, kind: 'List', other: [{ a: [] }] }, null, 1);
/** Enough whitespace to make `readExport` treat a file as large. */
const PADDING = `${' '.repeat(100_001)}\n`;

async function read(...pieces: string[]): Promise<unknown[]> {
  const file = new ClusterFile('needed');
  await readExport(pieces, file);
  return [...file.objects.keys()];
}

describe.each([
  ['small', ''],
  ['large', PADDING],
])('a %s export', (_, end) => {
  test.each(
    Object.entries({
      'as a List': list(),
      'with CRLF': list().replaceAll('\n', '\r\r\n'),
      'with indented items': list().replace(/^[- ]/gm, '  $&'),
      'in documents': `%YAML 1.1\n---\n# None\n--- # Next\n${documents.join('...\n---\n')}`,
      'in documents without ---': documents.join(''),
      'that was appended to': items.map((item) => list([item])).join(''),
      'on the lines of ---': objects.map((object) => `--- ${JSON.stringify(object)}\n`).join(''),
      'from a terminal': `me@box:~$ kubectl get nodes,pods -o yaml\n${list()}Error from server: a: b\nme@box:~$ \n`,
      'in JSON': `\n$ kubectl get nodes,pods -o json\n${json}`,
      'with CR alone': list().replaceAll('\n', '\r'),
      'with spaces and a comment after items:': list().replace('items:', 'items:  \n  # Mine'),
      'after an empty List': `kind: List\nitems: []\n---\n${list()}`,
      'with indented documents': documents.map((text) => text.replace(/^(?=.)/gm, '  ')).join('---\n'),
      'with quoted keys': documents.join('---\n').replaceAll('kind:', "'kind' :"),
      'in braces': objects
        .map((object) => `---  ${JSON.stringify(object).replace('"kind":', 'kind: ')}\n`)
        .join(''),
      'as a JSON array': JSON.stringify(objects),
      'from the API server': objects
        .map(({ kind, ...item }) =>
          JSON.stringify({ kind: `${kind}List`, items: [item] }, null, 1).replaceAll('":', '" :'),
        )
        .join(''),
    }),
  )('%s is parsed into the expected objects', async (_name, text) => {
    expect(await read(text + end)).toEqual(objects);
  });

  test.each([
    [`${list()}---\n${'\n'.repeat(10)}a: b\nb: c: d\n`, "isn't valid near line 29"],
    [list([...items, '- a: b\n  b: c: d\n']), "isn't valid near line 17"],
    ['kind: Pod\nmetadata:\n\tname: a\n', 'Line 3 is indented with a tab'],
    ['{"a": b}', "The JSON isn't valid near line 1"],
    [
      '$ kubectl get pods\n{"kind":\n"A"}\n\n{"items": [\n{"kind":\n"A"},\n{"a":\nb}]}',
      "isn't valid near line 9",
    ],
    ['{"items": [\n{"kind":\n"A"}],\n"kind" "List"}', "isn't valid near line 4"],
    ['{"items": [\n{"a": 1,\n"b: 2,\n"c": 3}]}', "isn't valid near line 3"],
    [json.slice(0, -1), 'ends too early'],
    [` \n$ kubectl get pods -o json\n  \n${json.slice(0, -1)}`, 'ends too early'],
    [` [\n ${json}`, 'ends too early'],
    ['kind: Pod\nmetadata: *gone\n', "isn't valid near line 1"],
    ['a\0', "isn't a text file"],
    ['NAME  READY\nweb   0/1\n', '`-o yaml`'],
    ['Name: web\nkind: Pod\n', '`-o yaml`'],
    ['  Name: web\nkind: Pod\n', '`-o yaml`'],
    ['TYPE     MESSAGE\nWarning  unknown kind: Pod\n', '`-o yaml`'],
  ])('is rejected with a message if it’s malformed (%#)', async (text, message) => {
    await expect(read(text + end)).rejects.toThrow(message);
  });

  test('keeps a Pod whole if its fields look like the start or end of a document', async () => {
    const pod = `kind: Pod
metadata:
  name: a
  labels:
    b: wait ...
    c: no %YAML
  ownerReferences:
  - kind: Job
spec:
  volumes:
  - name: d
    configMap:
      items:
      - key: e
`;
    expect(await read(pod + end)).toEqual([
      {
        kind: 'Pod',
        metadata: { name: 'a', labels: { b: 'wait ...', c: 'no %YAML' }, ownerReferences: [{ kind: 'Job' }] },
        spec: { volumes: [{ name: 'd' }] },
      },
    ]);
  });
});

test('readExport gives the same result wherever the chunks are split', async () => {
  expect(await read(`{"kind":"A"}${PADDING}`, ...json)).toEqual(objects);
  expect(await read(`kind: A\n---${PADDING}`, ...list().trimEnd().replaceAll('\n', '\r\n'))).toEqual(objects);
});

test.for([
  ['YAML', list().replace('kind: List\n', '- a: b\n')],
  ['compact JSON', JSON.stringify({ apiVersion: 'v1', items: objects }).slice(0, -2)],
  ['spaced JSON', `{ "items" :  ${JSON.stringify(objects).slice(0, -1)}`],
])('a large List in %s is read item by item, so it never has to fit in memory', async ([, start = '']) => {
  const file = new ClusterFile('needed');
  function* pieces(): Generator<string> {
    yield PADDING + start;
    throw new Error('The rest hasn’t arrived.');
  }
  await expect(readExport(pieces(), file)).rejects.toThrow('The rest');
  expect([...file.objects.keys()]).toEqual(objects);
});

test('a PodList’s kind is applied to its `items`, and its other arrays are ignored', async () => {
  const pod = { metadata: { name: 'a' } };
  expect(await read(JSON.stringify({ kind: 'PodList', items: [pod], other: [{}] }))).toEqual([
    { kind: 'Pod', ...pod },
  ]);
});

test('a syntax error in an unneeded field is only detected in a small export', async () => {
  const text = list().replace('  spec:', '  other: [\n  spec:');
  await expect(read(text)).rejects.toThrow("isn't valid");
  expect(await read(text + PADDING)).toEqual(objects);
});

test('a line of more than 4 million characters is rejected', async () => {
  await expect(read(`kind: A\n${PADDING}`, 'a'.repeat(4_000_001))).rejects.toThrow('too long');
});

test('readExport ignores a chat message’s prose, code fences and quote marks', async () => {
  expect(await read(`I ran ~~~ this:\n\`\`\`yaml\n${list()}\`\`\`\nAny idea why?`)).toEqual(objects);
  expect(await read(`${list()}\`\`\``)).toEqual(objects);
  expect(await read(list().replace(/^/gm, '> '))).toEqual(objects);
});

test('text that isn’t YAML or JSON goes to the fallback reader, line by line', async () => {
  const lines: string[] = [];
  const other = { line: (line: string) => lines.push(line), end: () => lines.push('end') };
  await readExport(['$ kubectl describe pod\rName: a\r\n  kind: b'], new ClusterFile('needed'), other);
  expect(lines).toEqual(['', 'Name: a', '  kind: b', 'end']);
});

test('copied lines are stripped of terminal and chat formatting', () => {
  expect(cleanLine('> \x1b[1ma:\u00a0b\u200b')).toBe('a: b');
  expect(plainLine('a\t&lt;“b”&#39;&amp;\tc')).toBe(`a       <"b"'&amp;      c`);
  expect(['$ k get pods', ' $ k get pods', 'kind: Pod'].map(isNoise)).toEqual([true, false, false]);
});

test('unwrapYaml only joins lines that the terminal wrapped', () => {
  const full = `a: ${'b'.repeat(37)}`;
  expect(unwrapYaml([full, 'c d: e', 'f'])).toEqual([`${full}c d: e`, 'f']);
  expect(unwrapYaml([full, ' -c'])).toEqual([`${full} -c`]);
  for (const next of ['  c', 'cd: e', ' "c" :', '- c', '-', '---', '...', '# c', '}', ''])
    expect(unwrapYaml([full, next])).toEqual([full, next]);
  expect(unwrapYaml(['a: b', 'c'])).toEqual(['a: b', 'c']);
});

describe('the fast YAML parser for large files', () => {
  const kinds = new Map([['A', { fields: allFields }]]);
  const parseFast = (text: string): unknown => readKubectlYaml(`kind: A\n${text}`.split('\n'), kinds);

  test.each([
    'a: 1\nb: true\nc: /d\ne: {}\nf: []\ng:\nh: -1',
    `a: "1"\nb: 'it''s'\nc: "d\\n"\ne: ''\nf: "g" # "h"\ni: 'j' # 'k'`,
    'a: b # c\nd: e  \nf: [g, "h"]\ni: [\'j\']',
    'a: one\n  two\n  three\nb: "one\n  two"\nc: one\n\n  two',
    'a: |\n  b: c\n\n  # d\ne: >-\n  f\n  g',
    'a:\n-\n  b: c\n-\nd: e',
    'a:\n- b\n- c: d\n  e:\n  - f\n# g\n\n- -1\nh:\n    i:\n      - j',
  ])('reads %j as the full parser does', (text) => {
    expect(parseFast(text)).toEqual(readYaml(`kind: A\n${text}\n`).value);
  });

  test.each([
    '"a": b',
    'a:\n    b: c\n  d: e',
    'a:\n  - b\n  c: d',
    'a: b: c',
    'a: b:',
    'a:\n  -b',
    'a:\n  b: c\n d: e',
  ])('leaves %j to the full parser', (text) => expect(parseFast(text)).toBeUndefined());

  test('skips the fields and kinds that aren’t listed', () => {
    const pod =
      '  kind: Pod\n  a: [\n  spec:\n    containers:\n    - name: a\n      env:\n      - b\n    nodeSelector: {}';
    expect(readKubectlYaml(pod.split('\n'))).toEqual({
      kind: 'Pod',
      spec: { containers: [{ name: 'a' }], nodeSelector: {} },
    });
    expect(readKubectlYaml(['kind: Secret'])).toBeUndefined();
  });
});
