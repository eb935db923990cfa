import type { RenderedModule } from 'rolldown';
import { expect, test } from 'vitest';
import { assertNoDuplicateModules } from '../../../src/build/bundles/one-copy.ts';

function checkTwice(code: string): void {
  const bundle = { modules: { 'status.ts': { code } as RenderedModule } };
  assertNoDuplicateModules(Object.entries({ engine: bundle, story: bundle }));
}

test.for(['var Status = class {};', 'let next = 0;', 'const seen = /* @__PURE__ */ new WeakMap();'])(
  'a module with `%s` fails the build if two bundles of a realm have it',
  (code) => expect(() => checkTwice(code)).toThrow('status.ts is in engine and in story.'),
);

test('functions and tables may be in both', () => {
  const code = 'const units = new Set(["Mi"]); function count() { let sum = 0; return sum; }';
  expect(() => checkTwice(code)).not.toThrow();
});
