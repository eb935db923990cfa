import { constants, createContext, runInContext } from 'node:vm';
import { expect, test } from 'vitest';
import { snapshot } from '../../src/runtime/sandbox/snapshot.ts';

function newRealm() {
  const realm = createContext(constants.DONT_CONTEXTIFY);
  const run = (code: string): unknown => runInContext(code, realm);
  const exports = run(
    'class Status {}; const order = [{ weight: 1 }]; const allow = () => {}; [Status, order, allow]',
  );
  return { run, ...snapshot([realm, ...(exports as unknown[])]) };
}

test.each([
  'globalThis.n ??= 0; globalThis.n++',
  'globalThis[Symbol.for("n")] ??= 0; globalThis[Symbol.for("n")]++',
  'Math.n ??= 0; Math.n++',
  'Array.prototype.n ??= 0; Array.prototype.n++',
  '{ const { max } = Math; Math.max = (n) => max(n) + 1; Math.max(0) }',
  '{ const had = "parse" in JSON; delete JSON.parse; had }',
  '{ const shared = Object.getPrototypeOf(Uint8Array.prototype); shared.n ??= 0; shared.n++ }',
  'Status.prototype.n ??= 0; Status.prototype.n++',
  'allow.n ??= 0; allow.n++',
  'order.push(1)',
  'order.pop()?.weight',
  'order[0].weight++',
])('restore() undoes the side effects of %s', (code) => {
  const { run, prepare, restore } = newRealm();
  const first = run(code);
  expect(run(code)).not.toBe(first);
  expect(restore()).toBe(true);
  expect(run(code)).toBe(first);
  prepare();
  expect(restore()).toBe(true);
  expect(run(code)).toBe(first);
});

test.each([
  'Object.freeze(Math)',
  'Object.defineProperty(globalThis, "n", { value: 1 })',
  'Object.setPrototypeOf(Status.prototype, null)',
])('restore() returns false after %s', (code) => {
  const { run, prepare, restore } = newRealm();
  run(code);
  expect(restore()).toBe(false);
  prepare();
  expect(restore()).toBe(false);
});
