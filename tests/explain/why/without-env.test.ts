import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { readPasted } from '../../../src/engine/export/pasted-yaml.ts';
import { withoutEnv } from '../../../src/explain/why/without-env.ts';

/** The output of `kubectl get deploy mail -o yaml`. */
const exported = readFileSync('tests/explain/why/deployment-with-env.yaml', 'utf8');

test.for([
  ['YAML', exported],
  ['CRLF', exported.replaceAll('\n', '\r\n')],
  ['no-break spaces', exported.replaceAll('  ', '\u00a0\u00a0')],
  ['a fence', `Here:\n\`\`\`yaml\n${exported}\`\`\``],
  ['a quotation', exported.replace(/^/gm, '> ')],
  ['a terminal’s text', `\ufeff$ kubectl get deploy mail -o yaml\n${exported}$ `],
  ['JSON', JSON.stringify(parse(exported), null, 4)],
  ['JSON on one line', JSON.stringify(parse(exported))],
])('a Deployment as %s loses its passwords, and nothing else', ([, pasted = '']) => {
  const expected = parse(exported);
  delete expected.metadata.annotations['kubectl.kubernetes.io/last-applied-configuration'];
  delete expected.spec.template.spec.containers[0].env;
  delete expected.spec.template.spec.containers[0].args;
  const { text, removed } = withoutEnv(pasted);
  expect(readPasted(text).flatMap(({ value }) => value ?? [])).toEqual([expected]);
  expect(removed).toEqual(['args', 'env', 'the last-applied annotation']);
});

test.for([
  ['    - name: a\n      command:\n      - |\n        pw\n      env: [{ value: pw }]\n', '    - name: a\n'],
  ['{ args: [pw], name: a, env: [{ value: pw }] }', '{ name: a }'],
  ['probe:\n  exec:\n    command: [pw]\n  periodSeconds: 1', 'probe:\n  exec:\n    {}\n  periodSeconds: 1'],
  ['labels: { env: prod, command: a }\nargs: [pw]', 'labels: { env: prod, command: a }'],
  ['env: prod', 'env: prod'],
  ['# Mine\n---\nname: a\nargs: [pw]\n---\n', '# Mine\n---\nname: a\n---\n'],
  ['- args:\n      - pw\n      name: a\n    os: b', '- name: a\n    os: b'],
  ['name: a\n    args: [pw]\n    image: b\n', 'name: a\n    image: b\n'],
  [
    '    args: [pw]\n    name: a\n  - env:\n    - value: pw\n    name: b\n  os: c',
    '    name: a\n  - name: b\n  os: c',
  ],
  ['name: a\nenv:\n- value: b\n# - value: pw\n', 'name: a\n'],
  ['# Mine\nname: a\n# env:\n# - value: pw\nimage: b', '# Mine\nname: a\nimage: b'],
  ['- name: a\n  env: &all [{ value: pw }]\n- name: b\n  env: *all', '- name: a\n- name: b'],
  ['f:env:\n  .: {}\nf:args: {}', 'f:env:\n  .: {}\nf:args: {}'],
])('%j becomes %j', ([pasted = '', text]) => {
  expect(withoutEnv(pasted).text).toBe(text);
});

test.for([
  `$ kubectl get deploy mail -o yaml\n${exported}`,
  exported.slice(exported.indexOf('containers:\n')),
  exported.replace('      containers:', '\tcontainers:'),
  exported.replace('name: mail', 'name: "mail'),
])('broken text %# is cleaned or refused', (pasted) => {
  let said: string;
  try {
    said = withoutEnv(pasted).text;
  } catch (error) {
    said = (error as Error).message;
  }
  expect(said).toMatch(/cpu: 100m|Copy the whole object/);
  expect(said).not.toMatch(/CANARY_(?:ENV|ARG)/);
});

test('another tool’s copy of the object goes too, and is named', () => {
  const annotations = { a: 'b', 'kapp.k14s.io/original': JSON.stringify({ env: [{ value: 'pw' }] }) };
  expect(withoutEnv(JSON.stringify({ annotations }))).toEqual({
    text: '{"annotations":{"a":"b"}}',
    removed: ['the annotation kapp.k14s.io/original'],
  });
});

test.for([
  ['a diff', '+  env:\n+  - name: A\n+    value: pw'],
  ['numbered lines', '1\tenv:\n2\t- value: pw'],
  ['a template', 'env:\n{{- if .Values.a }}\n- value: pw\n{{- end }}\nargs:\n- a\n{{- if .Values.b }}\n- pw'],
  ['a piece of JSON', '"args": [\n    "a"\n  ],\n  "command": [\n    "pw"\n  ],'],
  ['kubectl describe', 'Name:  web\nEnvironment:\n  PASSWORD:  pw'],
])('%s is refused', ([, pasted = '']) => {
  expect(() => withoutEnv(pasted)).toThrow('Copy the whole object');
});
