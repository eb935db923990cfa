/** Tests parsing, canonicalizing and comparing resource quantities, such as `500m` and `2Gi`. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { canonicalQuantity } from '../../src/api/canonical-quantities.ts';
import { compareQuantities, quantityMillis, quantityValue } from '../../src/api/quantities.ts';
import { scaleForSoak } from '../soak.ts';

const quantity = fc
  .tuple(
    fc.integer({ min: -9_999, max: 9_999 }),
    fc.constantFrom('', '.5', '.125'),
    fc.constantFrom('', 'm', 'k', 'M', 'G', 'Ki', 'Mi', 'Gi', 'e3', 'e-3'),
  )
  .map(([number, fraction, suffix]) => `${number}${fraction}${suffix}`);

test('canonicalQuantity preserves the value and is stable, and compareQuantities orders by value', async () => {
  await fc.assert(
    fc.property(quantity, quantity, (a, b) => {
      const stored = canonicalQuantity(a);
      expect(quantityMillis(stored)).toBe(quantityMillis(a));
      expect(quantityValue(stored)).toBe(quantityValue(a));
      // As in Go, 5312.5Ki is printed as 5440000, which is read back as a decimal quantity: 5440k.
      const zeros = (a.endsWith('i') && /(000)+$/.exec(stored)?.[0].length) || 0;
      expect(canonicalQuantity(stored)).toBe(
        zeros ? stored.slice(0, -zeros) + 'kMGT'[zeros / 3 - 1] : stored,
      );
      expect(compareQuantities(a, b) + compareQuantities(b, a)).toBe(0);
      if (quantityMillis(a) !== quantityMillis(b))
        expect(compareQuantities(a, b)).toBe(quantityMillis(a) < quantityMillis(b) ? -1 : 1);
    }),
    { seed: 36, numRuns: scaleForSoak(1_000) },
  );
});

test.each(['1e999999999', '1e-999999999', '-1E+2147483647'])(
  'the extreme exponent in %s does not throw',
  (text) => {
    expect(() => [quantityValue(text), quantityMillis(text), canonicalQuantity(text)]).not.toThrow();
  },
);

test('an invalid quantity throws an error that quotes it', () => {
  expect(() => quantityValue('1x')).toThrow("'1x' is no quantity");
});
