/** Tests parsing a file into objects, and finding the line number of a field or a CEL error. */
import { expect, test } from 'vitest';
import { parseCelIssues } from '../../../src/workbench/trial/cel-issues.ts';
import {
  type Manifest,
  parseManifests,
  refuseForeignPolicy,
} from '../../../src/workbench/trial/manifest-file.ts';

const HEAD = 'apiVersion: v1\nkind: Pod\n';
const POD = `${HEAD}metadata: {name: a}\n`;
const listOf = (count: number): string =>
  `apiVersion: v1\nkind: List\nitems:\n${'- apiVersion: v1\n  kind: Pod\n  metadata: {name: a}\n'.repeat(count)}`;

test('parseManifests strips the status and server-assigned metadata', () => {
  const text = `${HEAD}metadata: {generateName: a-, uid: x, resourceVersion: "7", labels: {a: b}}\nstatus: {phase: Running}`;
  expect(parseManifests('a.yaml', text).map(({ object }) => object)).toEqual([
    { apiVersion: 'v1', kind: 'Pod', metadata: { generateName: 'a-', labels: { a: 'b' } } },
  ]);
});

test('a file can have exactly 500 objects', () => {
  expect(parseManifests('a.yaml', listOf(500))).toHaveLength(500);
});

test.for<[string, string, number]>([
  ['more than 500 objects', listOf(501), 1],
  ['more than 500 objects', JSON.stringify({ kind: 'List', items: Array(501).fill({}) }), 1],
  ['more than 2 million characters', '#'.repeat(2_000_001), 1],
  ["isn't valid YAML", `${POD}a: b: c`, 4],
  ['needs an `apiVersion` and a `kind`', `${POD}---\napiVersion: v1`, 5],
  ['needs a `metadata.name`', `${HEAD}metadata: {name: 7}`, 3],
  ['must be strings', `${HEAD}metadata: {name: a, namespace: 7}`, 3],
])('parseManifests rejects an invalid file with “%s” and a line number (%#)', ([message, text, line]) => {
  expect(() => parseManifests('a.yaml', text)).toThrow(
    expect.objectContaining({ file: 'a.yaml', line, message: expect.stringContaining(message) }),
  );
});

test.for([
  ['Kyverno', 'kind: ClusterPolicy\napiVersion: kyverno.io/v1'],
  ['Gatekeeper', 'kind: ConstraintTemplate\napiVersion: templates.gatekeeper.sh/v1'],
])('a %s policy is parsed, but refuseForeignPolicy rejects it', ([tool, text]) => {
  const manifests = parseManifests('a.yaml', `${text}\nmetadata: {name: a}`);
  expect(() => manifests.map(refuseForeignPolicy)).toThrow(
    expect.objectContaining({ line: 2, message: expect.stringContaining(`is for ${tool}`) }),
  );
});

const [, policy, item] = parseManifests(
  'a.yaml',
  `${POD}---
${POD}spec:
  validations:
  - expression: >-
      first &&
      second &&
      third
  - expression: |
      'a' == "b" &&
      c
  - expression: "'a' == \\"b\\" &&
      c"
---
${listOf(1)}`,
) as [Manifest, Manifest, Manifest];

test('lineOf falls back to the nearest ancestor of a missing field', () => {
  const fields = [undefined, 'kind', 'spec.validations[1]', 'spec.validations[2].message', 'nope'];
  expect(fields.map((field) => policy.lineOf(field))).toEqual([5, 6, 14, 17, 5]);
  expect([item.lineOf(), item.lineOf('metadata.name')]).toEqual([23, 25]);
});

test.for([
  [0, '1:1', 11],
  [0, '1:8', 11],
  [0, '1:10', 12],
  [0, '1:20', 13],
  [0, '1:99', 13],
  [1, '1:12', 15],
  [1, '2:1', 16],
  [1, '12:1', 16],
  [2, '1:13', 17],
  [2, '1:15', 18],
])('a CEL error in expression %i at %s maps to line %i of the file', ([index, position, line]) => {
  const text = `ERROR: <input>:${position}: Oh no\n | more`;
  expect(parseCelIssues(text, policy, `spec.validations[${index}].expression`)).toEqual([
    { line, message: 'Oh no' },
  ]);
});
