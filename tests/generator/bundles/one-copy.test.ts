import type { RenderedModule } from 'rolldown';
import { expect, test } from 'vitest';
import { assertNoDuplicateModules } from '../../../src/generator/bundles/one-copy.ts';

function checkInTwoBundles(code: string): void {
  const bundle = { modules: { 'status.ts': { code } as RenderedModule } };
  assertNoDuplicateModules(Object.entries({ engine: bundle, story: bundle }));
}

test.for(['var Status = class {};', 'let next = 0;', 'const seen = /* @__PURE__ */ new WeakMap();'])(
  'a module with `%s` fails the build if it’s duplicated in two bundles that load together',
  (code) => expect(() => checkInTwoBundles(code)).toThrow('status.ts is in engine and in story.'),
);

test('a module with only functions and constant tables may be in two bundles', () => {
  const code = 'const units = new Set(["Mi"]); function count() { let sum = 0; return sum; }';
  expect(() => checkInTwoBundles(code)).not.toThrow();
});
