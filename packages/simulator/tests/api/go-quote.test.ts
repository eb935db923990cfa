import { expect, test } from 'vitest';
import { goQuote } from '../../src/api/encoding/go-quote.ts';

// The right column is what Go's fmt.Printf("%q") prints.
test.each([
  ['a b é 😀', '"a b é 😀"'],
  ['\x07\v\x00\x7f\n', String.raw`"\a\v\x00\x7f\n"`],
  ['\u00a0\u200b\ufeff', String.raw`"\u00a0\u200b\ufeff"`],
  ['\u{e0001}', '"\\U000e0001"'],
])('%j is quoted as %s', (text, quoted) => {
  expect(goQuote(text)).toBe(quoted);
});
