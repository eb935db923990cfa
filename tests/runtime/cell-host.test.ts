import { expect, onTestFinished, test, vi } from 'vitest';
import type { Host } from '#engine';
import { startCellHost } from '../../src/runtime/host/cell-host.ts';
import type { RunMessage } from '../../src/runtime/protocol.ts';

function newHost() {
  // The cell host replaces console, Date, crypto and Math.random, so restore them after the test.
  const { random } = Math;
  onTestFinished(() => void Object.assign(Math, { random }));
  vi.stubGlobal('Date', Date);
  vi.stubGlobal('crypto', crypto);
  vi.stubGlobal('console', {});
  onTestFinished(() => void vi.unstubAllGlobals());
  const posted: RunMessage[] = [];
  const post = (message: RunMessage): void => void posted.push(message);
  const host = { macrotask: () => new Promise<void>((resolve) => setTimeout(resolve)) } as Host;
  return { host, posted, ...startCellHost({ host, locate: () => undefined, post, now: () => 0 }) };
}

test('only a program’s first 20 errors reach the page', () => {
  const { fail, posted } = newHost();
  const messages = Array.from({ length: 30 }, (_, index) => `error ${index}`);
  for (const message of messages) fail(new Error(message));
  expect(posted).toMatchObject(messages.slice(0, 20).map((message) => ({ output: { error: { message } } })));
});

test('after release(), a program stops at its next checkpoint', async () => {
  const { host, posted, run, release } = newHost();
  void run(async () => {
    for (let day = 0; day < 30; day++) await host.checkpoint?.();
  });
  expect(await release()).toBe(true);
  await host.macrotask();
  expect(posted).toEqual([{ type: 'checkpoint' }]);
});

test("release() returns false while the program's simulation is still running", async () => {
  const { host, run, release } = newHost();
  await run(async () => {});
  const step = host.macrotask();
  expect(await release()).toBe(false);
  await step;
  expect(await release()).toBe(true);
});

test('console.group indents output, console.dir obeys `depth`, and console.timeEnd prints a duration', () => {
  const { posted } = newHost();
  console.group('outer');
  console.log('a\nb');
  console.groupEnd();
  console.groupEnd();
  console.dir({ a: { b: 1 } }, { depth: 0 });
  console.dir([[[[[1]]]]], { depth: null });
  console.time('sum');
  console.timeEnd('sum');
  const texts = ['outer', '  a\n  b', '{ a: {…} }', '[ [ [ [ [ 1 ] ] ] ] ]', 'sum: 0ms'];
  expect(posted).toMatchObject(texts.map((text) => ({ output: { text } })));
});

test('console.table, count and assert reach the page', () => {
  const { posted } = newHost();
  console.table([{ name: 'node-1', cpu: 0 }, { labels: { a: 1 } }]);
  console.table({ web: { a: 1, b: 2 } }, ['b']);
  console.table(new Map([['gpu', 2]]));
  console.table(null);
  for (const label of ['a', undefined, 'a']) console.count(label);
  console.assert(true, 'fine');
  console.assert(false, 'too many:', 3);
  const texts = [
    '(index)  name    cpu  labels\n0        node-1  0\n1                     { a: 1 }',
    '(index)  b\nweb      2',
    '(index)  Values\ngpu      2',
    'null',
    'a: 1',
    'default: 1',
    'a: 2',
    'Assertion failed: too many: 3',
  ];
  expect(posted).toMatchObject(texts.map((text) => ({ output: { text } })));
});
