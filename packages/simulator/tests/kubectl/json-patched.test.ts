/** Tests JSON patches that kubectl applies on the client. */
import { expect, test } from 'vitest';
import { applyClientJsonPatch } from '../../src/kubectl/resource/json-patched.ts';

const replace = (path: string): unknown =>
  applyClientJsonPatch({ resources: {} }, [{ op: 'replace', path, value: 1 }]);

test('replace adds a missing key', () => {
  expect(replace('/resources/limits')).toEqual({ resources: { limits: 1 } });
});

test("replace fails if the key's parent is missing", () => {
  expect(() => replace('/resources/limits/cpu')).toThrow(
    'replace operation does not apply: doc is missing path: /resources/limits/cpu: missing value',
  );
});
