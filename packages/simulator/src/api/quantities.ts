/**
 * Parses quantities such as `100m`, `1.5Gi`, `2` and `1e3` without floating-point errors.
 * Source: k8s.io/apimachinery/pkg/api/resource.
 */
import { memoized } from '../sim/memoized.ts';
import type { Quantity } from './object.ts';

/** The factor of each binary suffix, from smallest to largest. */
export const binaryMultiples: Readonly<Record<string, number>> = {
  Ki: 1_024,
  Mi: 1_048_576,
  Gi: 1_073_741_824,
  Ti: 1_099_511_627_776,
  Pi: 1_125_899_906_842_624,
  Ei: 1_073_741_824 * 1_073_741_824,
};
/** The power of ten of each decimal suffix. */
export const decimalExponents: Readonly<Record<string, number>> = {
  n: -9,
  u: -6,
  m: -3,
  '': 0,
  k: 3,
  M: 6,
  G: 9,
  T: 12,
  P: 15,
  E: 18,
};

const form = /^([+-]?)(\d*)(?:\.(\d*))?(?:([KMGTPE]i)|([numkMGTPE])|[eE]([+-]?\d+))?$/;

/** Converts a quantity to a whole number, rounded up. Throws an Error if the quantity is invalid. */
export const quantityValue = (quantity: Quantity | number): number => inUnits(String(quantity));

/** Converts a quantity to thousandths, rounded up. It's used for CPU: `100m` is 100, and `2` is 2000. */
export const quantityMillis = (quantity: Quantity | number): number => inMillis(String(quantity));

/** Whether a text is a quantity, such as `100m`, `1.5Gi` or `3e2`. */
export function isQuantity(text: string): boolean {
  const part = form.exec(text);
  return part !== null && (part[2] !== '' || (part[3] ?? '') !== '');
}

const inUnits = memoized((text) => Number(scaled(text, 0)));
const inMillis = memoized((text) => Number(scaled(text, 3)));

/** Multiplies a quantity by a billion, rounding away from zero: `1m` becomes 1000000. */
export const quantityNanos = (text: string): bigint => scaled(text, 9);

/** Compares two quantities exactly. Returns -1 if `a` is smaller, 0 if they're equal, and 1 otherwise. */
export function compareQuantities(a: Quantity | number, b: Quantity | number): -1 | 0 | 1 {
  const difference = quantityNanos(String(a)) - quantityNanos(String(b));
  return difference === 0n ? 0 : difference < 0n ? -1 : 1;
}

/** Caps exponents, so that a quantity such as `1e999999999` doesn't build a huge number. */
const EXPONENT_MAX = 400;

/** Multiplies a quantity by ten to the `power`, and rounds the result away from zero. */
function scaled(text: Quantity, power: number): bigint {
  const part = form.exec(text);
  if (!part || !isQuantity(text)) {
    throw new Error(
      `'${text}' is no quantity: write a number with an optional suffix, such as '500m', '2' or '1.5Gi'`,
    );
  }
  const [, sign, whole, fraction = '', binary = '', decimal = '', written] = part;
  const exponent = Number(written ?? decimalExponents[decimal]) - fraction.length + power;
  const digits = BigInt(`${whole}${fraction}`) * BigInt(binaryMultiples[binary] ?? 1);
  const unit = BigInt(`1${'0'.repeat(Math.min(Math.abs(exponent), EXPONENT_MAX))}`);
  const value = exponent < 0 ? (digits + unit - 1n) / unit : digits * unit;
  return sign === '-' ? -value : value;
}
