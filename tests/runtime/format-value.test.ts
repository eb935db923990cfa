import { format } from 'node:util';
import { expect, test } from 'vitest';
import { formatArguments, formatValue } from '../../src/runtime/host/format-value.ts';

class Pod {
  name = 'nginx';
}
const circle: Record<string, unknown> = { a: 1 };
circle.self = circle;

const cases: [value: unknown, text: string][] = [
  ['it', "'it'"],
  ["it's", '"it\'s"'],
  [-0, '-0'],
  [10n, '10n'],
  [undefined, 'undefined'],
  [[], '[]'],
  [{}, '{}'],
  [[1, ['x']], "[ 1, [ 'x' ] ]"],
  [{ 'a-b': null, c: true }, "{ 'a-b': null, c: true }"],
  [new Pod(), "Pod { name: 'nginx' }"],
  [
    new (class e {
      cpu = 1;
    })(),
    '{ cpu: 1 }',
  ],
  [function Xt() {}, '[Function: Xt]'],
  [new (class P {})(), 'P {}'],
  [new Error('a', { cause: new RangeError('b') }), 'Error: a { [cause]: RangeError: b }'],
  [new (class Late extends Error {})('no'), 'Late: no'],
  [Object.create(null), '{}'],
  [new Map([['a', 1]]), "Map(1) { 'a' => 1 }"],
  [new Set([1]), 'Set(1) { 1 }'],
  [new Uint8Array(3), '[Uint8Array, 3 bytes]'],
  [new TypeError('no'), 'TypeError: no'],
  [Promise.resolve(1), '[Promise: write `await` to see its value]'],
  [circle, '{ a: 1, self: [Circular] }'],
  [{ a: { b: { c: { d: { e: 1 } } } } }, '{ a: { b: { c: { d: {…} } } } }'],
  [() => 1, '[Function]'],
  [new URLSearchParams('a=1&a=2'), "URLSearchParams { 'a' => '1', 'a' => '2' }"],
  [new Headers({ Accept: 'text/plain' }), "Headers { 'accept' => 'text/plain' }"],
  [new WeakMap(), 'WeakMap { <items unknown> }'],
];

test.each(cases)('formatValue formats %o', (value, text) => {
  expect(formatValue(value)).toBe(text);
});

test('a long value is split over several lines, and a long list is truncated', () => {
  expect(formatValue({ image: 'x'.repeat(70), port: 80 })).toBe(
    `{\n  image: '${'x'.repeat(70)}',\n  port: 80\n}`,
  );
  expect(formatValue(Array.from({ length: 1_000 }, () => 0))).toContain('… 900 more');
});

test('a getter that throws only hides its own field', () => {
  const value = {
    get a(): number {
      throw new Error('no');
    },
    b: 1,
  };
  expect(formatValue(value)).toBe('{ a: [its getter threw Error: no], b: 1 }');
});

test('a proxy that throws is printed with its error', () => {
  const ownKeys = (): never => {
    throw new Error('no');
  };
  expect(formatValue(new Proxy({}, { ownKeys }))).toBe("[a value that can't be shown: Error: no]");
});

test.each([
  ['Map Iterator', new Map(Object.entries({ a: 1, b: 2, c: 3 })).keys()],
  ['Set Iterator', new Set('abc').values()],
  ['Array Iterator', ['a', 'b', 'c'].values()],
  ['URLSearchParams Iterator', new URLSearchParams('a&b&c').keys()],
])('printing a %s doesn’t end the loop that uses it', (tag, keys) => {
  const visited: string[] = [];
  for (const key of keys) {
    visited.push(key);
    expect(formatValue(keys)).toBe(`[${tag}: write \`[...value]\` to see its items]`);
  }
  expect(visited).toEqual(['a', 'b', 'c']);
});

test('printing a generator doesn’t run it', () => {
  const numbers = (function* () {
    yield 1;
  })();
  expect(formatValue(numbers)).toBe('[Generator: write `[...value]` to see its items]');
  expect([...numbers]).toEqual([1]);
});

test('a URL and a Response print their main fields', () => {
  const oneLine = (value: unknown): string => formatValue(value).replace(/\n */g, ' ');
  expect(oneLine(new URL('https://example.com/a?b=1'))).toContain("URL { href: 'https://example.com/a?b=1',");
  expect(oneLine(new Response(null, { status: 404 }))).toBe(
    "Response { status: 404, statusText: '', ok: false, headers: Headers {}, bodyUsed: false }",
  );
});

test.each<unknown[]>([
  ['%s has %d pods, %O %j %c!', 'a', 3, { x: 1 }, { y: 2 }, 'color:red'],
  ['%i%% %f %s %s', 2.5, '1.5', { toString: () => 'own' }],
  ['%d %s', 10n, [1], 'more'],
  ['100%%'],
  [new Date(0), new Date(Number.NaN), /x/g, Pod, Object.assign(new Array(4), { 1: 1 })],
])('formatArguments matches util.format in Node.js (case %#)', (...values) => {
  expect(formatArguments(values)).toBe(format(...values));
});

test('a string argument is printed without quotes', () => {
  expect(formatArguments(['phase', 'Running', { a: 'b' }])).toBe("phase Running { a: 'b' }");
});
