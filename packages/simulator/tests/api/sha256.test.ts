/** Compares the engine's SHA-256 and HMAC with those of node:crypto. */
import { createHash, createHmac } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hexadecimal, hmacSha256, sha256 } from '../../src/api/encoding/sha256.ts';
import { utf8 } from '../../src/api/encoding/utf8.ts';

test('sha256 matches node:crypto on random bytes', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
      expect(hexadecimal(sha256([...bytes]))).toBe(createHash('sha256').update(bytes).digest('hex'));
    }),
  );
});

test('hmacSha256 matches node:crypto, with keys shorter and longer than a block', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 150 }), fc.string({ unit: 'grapheme' }), (key, text) => {
      const expected = createHmac('sha256', key)
        .update(Uint8Array.from(utf8(text)))
        .digest('hex');
      expect(hexadecimal(hmacSha256([...key], utf8(text)))).toBe(expected);
    }),
  );
});
