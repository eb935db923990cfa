/**
 * Tests the field sets behind server-side apply, and how values are compared, merged and pruned. Upstream,
 * that's the packages `fieldpath` and `typed` of structured-merge-diff.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { kindType } from '../../src/api/go-types/go-types.ts';
import { errorsOfConfiguration } from '../../src/apiserver/managed-fields/check-configuration.ts';
import { compare } from '../../src/apiserver/managed-fields/compare.ts';
import {
  type FieldPath,
  FieldSet,
  type FieldsV1,
  formatFieldPath,
  keyElement,
} from '../../src/apiserver/managed-fields/field-set.ts';
import { fieldsOf } from '../../src/apiserver/managed-fields/fields-of.ts';
import { mergeValues, removeFields } from '../../src/apiserver/managed-fields/merge.ts';
import { type Schema, schemaOf } from '../../src/apiserver/managed-fields/schema.ts';
import { scaleForSoak } from '../soak.ts';

const runs = scaleForSoak(300);
const schemaFor = (kind: string): Schema =>
  schemaOf(kindType('', kind) as NonNullable<ReturnType<typeof kindType>>);
const pod = schemaFor('Pod');
const texts = (set: FieldSet): string[] => [...set.paths()].map(formatFieldPath);
const spec = (value: unknown): unknown => ({ spec: value });
const container = (name: string, more: object = {}): object => ({ name, ...more });

describe('sets', () => {
  const element = fc.constantFrom('f:a', 'f:b', 'k:{"name":"x"}', 'k:{"name":"y"}', 'v:"s"', 'v:1');
  const set = fc
    .array(fc.array(element, { minLength: 1, maxLength: 3 }), { maxLength: 8 })
    .map((paths) => FieldSet.of(paths));
  const same = (one: FieldSet, other: FieldSet): void => expect(one.toFieldsV1()).toEqual(other.toFieldsV1());

  test('union, intersection and difference obey the laws of sets', async () => {
    await fc.assert(
      fc.property(set, set, set, (a, b, c) => {
        same(a.union(b), b.union(a));
        same(a.union(b.union(c)), a.union(b).union(c));
        same(a.intersection(b), b.intersection(a));
        same(a.union(a), a);
        same(a.difference(b).union(a.intersection(b)), a);
        same(a.difference(b).intersection(b), new FieldSet());
        same(a.difference(b.union(c)), a.difference(b).difference(c));
        expect(a.difference(a).isEmpty).toBe(true);
        expect(a.union(b).difference(b.union(a)).isEmpty).toBe(true);
        expect(b.union(a).difference(a.union(b)).isEmpty).toBe(true);
        for (const path of a.paths()) {
          expect(a.has(path)).toBe(true);
          expect(a.difference(b).has(path)).toBe(!b.has(path));
        }
      }),
      { seed: 71, numRuns: runs },
    );
  });

  test('a set survives a round trip through fieldsV1', async () => {
    await fc.assert(
      fc.property(set, (a) => {
        same(FieldSet.fromFieldsV1(JSON.parse(JSON.stringify(a.toFieldsV1()))), a);
      }),
      { seed: 72, numRuns: runs },
    );
  });

  test('recursiveDifference removes a subtree, and filter keeps one', () => {
    const whole = FieldSet.of([
      ['f:spec', 'f:containers', 'k:{"name":"a"}', 'f:image'],
      ['f:spec', 'f:containers', 'k:{"name":"a"}', 'f:resources'],
      ['f:status', 'f:phase'],
    ]);
    expect(texts(whole.recursiveDifference(FieldSet.of([['f:status']])))).toEqual([
      '.spec.containers[name="a"].image',
      '.spec.containers[name="a"].resources',
    ]);
    const include: FieldPath[] = [['f:spec', 'f:containers', '*', 'f:resources']];
    expect(texts(whole.filter({ include }))).toEqual(['.spec.containers[name="a"].resources']);
  });

  test('toFieldsV1 sorts as Kubernetes does: fields, then keys, then values', () => {
    const port = (number: number) => keyElement({ protocol: 'TCP', containerPort: number });
    const unsorted = FieldSet.of([['v:"b"'], [port(443)], ['f:z'], ['v:2'], ['f:a'], [port(80)], ['v:10']]);
    expect(Object.keys(unsorted.toFieldsV1())).toEqual([
      'f:a',
      'f:z',
      'k:{"containerPort":80,"protocol":"TCP"}',
      'k:{"containerPort":443,"protocol":"TCP"}',
      'v:2',
      'v:10',
      'v:"b"',
    ]);
  });

  test('fromFieldsV1 rejects a malformed key, and skips an unknown prefix', () => {
    expect(() => FieldSet.fromFieldsV1({ nonsense: {} })).toThrow('missing colon: nonsense');
    expect(texts(FieldSet.fromFieldsV1({ 'f:a': {}, 'q:new': {} } as FieldsV1))).toEqual(['.a']);
  });
});

describe('compare', () => {
  test.each([
    [
      'a changed leaf is modified',
      spec({ nodeName: 'a' }),
      spec({ nodeName: 'b' }),
      [],
      ['.spec.nodeName'],
      [],
    ],
    [
      'a new struct is added along with its fields',
      {},
      spec({ nodeName: 'a' }),
      [],
      [],
      ['.spec', '.spec.nodeName'],
    ],
    [
      'a list that was null is not itself added',
      spec({ containers: null }),
      spec({ containers: [container('a')] }),
      [],
      [],
      ['.spec.containers[name="a"]', '.spec.containers[name="a"].name'],
    ],
    [
      'a deleted list item is removed along with its fields',
      spec({ containers: [container('a'), container('b')] }),
      spec({ containers: [container('b')] }),
      ['.spec.containers[name="a"]', '.spec.containers[name="a"].name'],
      [],
      [],
    ],
    [
      'an atomic list is one value',
      spec({ tolerations: [{ key: 'a' }] }),
      spec({ tolerations: [{ key: 'a' }, { key: 'b' }] }),
      [],
      ['.spec.tolerations'],
      [],
    ],
    [
      'an atomic map is one value',
      spec({ nodeSelector: { a: '1' } }),
      spec({ nodeSelector: { b: '1' } }),
      [],
      ['.spec.nodeSelector'],
      [],
    ],
    [
      'a regular map is compared by key',
      { metadata: { labels: { a: '1' } } },
      { metadata: { labels: { b: '1' } } },
      ['.metadata.labels.a'],
      [],
      ['.metadata.labels.b'],
    ],
    [
      'a set is compared by value',
      { metadata: { finalizers: ['a/a'] } },
      { metadata: { finalizers: ['a/a', 'b/b'] } },
      [],
      [],
      ['.metadata.finalizers[="b/b"]'],
    ],
    [
      'an omitted key field matches its default',
      spec({ containers: [container('a', { ports: [{ containerPort: 80 }] })] }),
      spec({ containers: [container('a', { ports: [{ containerPort: 80, protocol: 'TCP' }] })] }),
      [],
      [],
      ['.spec.containers[name="a"].ports[containerPort=80,protocol="TCP"].protocol'],
    ],
    [
      'items with the same key are compared together',
      spec({
        containers: [
          container('a', {
            env: [
              { name: 'x', value: '1' },
              { name: 'x', value: '2' },
            ],
          }),
        ],
      }),
      spec({
        containers: [
          container('a', {
            env: [
              { name: 'x', value: '1' },
              { name: 'x', value: '3' },
            ],
          }),
        ],
      }),
      [],
      ['.spec.containers[name="a"].env[name="x"]'],
      [],
    ],
  ])('%s', (_name, before, after, removed, modified, added) => {
    const changes = compare(pod, before, after);
    expect(
      [texts(changes.removed), texts(changes.modified), texts(changes.added)].map((all) => all.sort()),
    ).toEqual([removed, modified, added]);
  });
});

describe('merge', () => {
  const list = (...names: string[]): unknown => spec({ containers: names.map((name) => container(name)) });
  test.each([
    ['existing items keep their order', list('a', 'b', 'c'), list('b'), list('a', 'b', 'c')],
    ['new items are appended', list('a', 'b'), list('c'), list('a', 'b', 'c')],
    ['the applied order wins', list('a', 'b', 'c'), list('c', 'a'), list('b', 'c', 'a')],
    ['unmentioned items keep their place', list('a', 'x', 'b'), list('a', 'b'), list('a', 'x', 'b')],
    [
      'nothing is removed',
      spec({ nodeName: 'a' }),
      spec({ hostname: 'h' }),
      spec({ nodeName: 'a', hostname: 'h' }),
    ],
    [
      'an atomic list is replaced',
      spec({ tolerations: [{ key: 'a' }] }),
      spec({ tolerations: [] }),
      spec({ tolerations: [] }),
    ],
  ])('%s', (_name, live, configuration, expected) => {
    expect(mergeValues(pod, live, configuration)).toEqual(expected);
  });

  const names = fc.uniqueArray(fc.constantFrom<string[]>('a', 'b', 'c', 'd', 'e'), { maxLength: 5 });
  test('merging lists keeps each item once, follows the applied order, and is idempotent', async () => {
    await fc.assert(
      fc.property(names, names, (live, applied) => {
        const once = mergeValues(pod, list(...live), list(...applied));
        const order = (value: unknown): string[] =>
          ((value as { spec?: { containers?: { name: string }[] } })?.spec?.containers ?? []).map(
            ({ name }) => name,
          );
        expect([...order(once)].sort()).toEqual([...new Set([...live, ...applied])].sort());
        expect(order(once).filter((name) => applied.includes(name))).toEqual(applied);
        expect(order(mergeValues(pod, once, list(...applied)))).toEqual(order(once));
      }),
      { seed: 73, numRuns: runs },
    );
  });

  test('removeFields removes exactly the items in the set', async () => {
    await fc.assert(
      fc.property(names, names, (live, gone) => {
        const value = spec({
          nodeName: 'n',
          containers: live.map((name) => container(name, { image: name })),
        });
        const set = FieldSet.of(gone.map((name) => ['f:spec', 'f:containers', keyElement({ name })]));
        const left = live
          .filter((name) => !gone.includes(name))
          .map((name) => container(name, { image: name }));
        const expected = gone.length > 0 && left.length === 0 ? null : left;
        expect(removeFields(pod, value, set)).toEqual(spec({ nodeName: 'n', containers: expected }));
      }),
      { seed: 74, numRuns: runs },
    );
  });
});

test('fieldsOf lists a configuration’s leaves, list items and map entries', () => {
  const configuration = {
    metadata: { labels: { a: '1' } },
    spec: {
      containers: [container('a', { image: 'i', command: ['x'] })],
      securityContext: {},
      nodeSelector: { a: 'b' },
    },
  };
  expect(texts(fieldsOf(pod, configuration)).sort()).toEqual([
    '.metadata.labels.a',
    '.spec.containers[name="a"]',
    '.spec.containers[name="a"].command',
    '.spec.containers[name="a"].image',
    '.spec.containers[name="a"].name',
    '.spec.nodeSelector',
    '.spec.securityContext',
  ]);
});

test.each([
  ['an unknown field', { spec: { nope: 1 } }, '.spec.nope: field not declared in schema'],
  [
    'the same item twice',
    spec({ containers: [container('a'), container('a')] }),
    '.spec.containers: duplicate entries for key [name="a"]',
  ],
  ['an item without its key', spec({ volumes: [{}], hostAliases: [{ hostnames: [] }] }), undefined],
  [
    'a null item in a keyed list',
    spec({ topologySpreadConstraints: [null] }),
    '.spec.topologySpreadConstraints: element 0: associative list with keys may not have a null element',
  ],
  ['a string instead of a map', { spec: 'x' }, '.spec: expected map, got &{x}'],
  ['a string instead of a list', spec({ containers: 'x' }), '.spec.containers: expected list, got &{x}'],
  [
    'a string instead of a number',
    spec({ priority: 'x' }),
    '.spec.priority: expected numeric (int or float), got string',
  ],
  [
    'a number instead of a string',
    spec({ nodeName: 1 }),
    '.spec.nodeName: expected string, got &value.valueUnstructured{Value:1}',
  ],
  [
    'several errors',
    { spec: { hostNetwork: 'x', hostPID: 'y' } },
    'errors:\n  .spec.hostNetwork: expected boolean, got &{x}\n  .spec.hostPID: expected boolean, got &{y}',
  ],
  ['no errors', spec({ containers: [container('a', { ports: [{ containerPort: 80 }] })] }), undefined],
])('errorsOfConfiguration checks a configuration with %s', (_name, configuration, error) => {
  expect(errorsOfConfiguration(pod, configuration)).toBe(error);
});
