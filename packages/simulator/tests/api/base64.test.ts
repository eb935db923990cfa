import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { base64, base64Url } from '../../src/api/encoding/base64.ts';
import { fromBase64, textOrBytes } from '../../src/api/encoding/base64-text.ts';
import { utf8 } from '../../src/api/encoding/utf8.ts';
import { firstBytes } from '../../src/api/encoding/utf8-length.ts';

test('base64 and base64url round-trip any text, with its byte order mark', async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary' }), (rest) => {
      const text = `\ufeff${rest}`;
      expect(base64(text)).toBe(Buffer.from(text).toString('base64'));
      for (const encoded of [base64(text), base64Url(utf8(text))])
        expect(textOrBytes(fromBase64(encoded))).toBe(text);
    }),
  );
});

test('fromBase64 skips what it can’t decode, and never throws', async () => {
  expect(['YW\nJj', 'YWJjZ', 'YQ=', 'é'].map(fromBase64)).toEqual(['abc', 'abc', 'a', '']);
  await fc.assert(fc.property(fc.string(), (text) => void fromBase64(text)));
});

test('firstBytes never splits a character', () => {
  expect([0, 1, 2, 3, 6, 7].map((count) => firstBytes('aé😀', count))).toEqual([
    '',
    'a',
    'a',
    'aé',
    'aé',
    'aé😀',
  ]);
});
