/**
 * Converts quantities to the canonical form in which they're stored: `0.5` becomes `500m`.
 * Like Go's parser, this code keeps the original text if a rough check says that it's canonical.
 * Source: k8s.io/apimachinery/pkg/api/resource `ParseQuantity`, `CanonicalizeBytes`.
 */
import type { Quantity } from './object.ts';

type Format = 'DecimalSI' | 'DecimalExponent' | 'BinarySI';

/** A quantity's value in billionths, and the format to print it in. */
interface Amount {
  readonly nano: bigint;
  readonly format: Format;
}

const pattern = /^([+-]?)0*(\d*)(?:\.(\d*))?(?:([KMGTPE])i|([numkMGTPE])|[eE]([+-]?\d+))?$/;
const decimalSuffixes = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'];
const binarySuffixes = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'];
const NANO = 1_000_000_000n;
const MILLI = 1_000_000n;

/** The largest number that a quantity with a binary suffix can be. */
const BINARY_MAX = (1n << 63n) - 1n;
/** Caps exponents, so that a quantity such as `1e999999999` doesn't build a huge number. */
const EXPONENT_MAX = 400;

interface QuantityParts {
  readonly sign: string;
  /** The digits before the decimal point, without leading zeros. It's `0` if there are no such digits. */
  readonly whole: string;
  readonly fraction: string;
  readonly binary: string | undefined;
  /** The power of ten that the suffix stands for, such as 3 for `k`. */
  readonly exponent: number;
  readonly format: Format;
}

function splitQuantity(text: string): QuantityParts | undefined {
  const part = pattern.exec(text);
  if (!part) return undefined;
  const [, sign = '', whole = '', fraction = '', binary, decimal = '', exponent] = part;
  const digits = { sign, whole: whole || '0', fraction, binary };
  if (exponent !== undefined) return { ...digits, exponent: Number(exponent), format: 'DecimalExponent' };
  const format = binary === undefined ? 'DecimalSI' : 'BinarySI';
  return { ...digits, exponent: decimalSuffixes.indexOf(decimal) * 3 - 9, format };
}

/** Whether the number has few enough digits for Kubernetes' quick parser. Longer ones get reformatted. */
function fitsFastPath({ whole, fraction, binary, exponent }: QuantityParts): boolean {
  if (binary === undefined) return whole.length + fraction.length <= 18 && exponent - fraction.length >= -9;
  return fraction === '' && whole.length + 3 * (1 + 'KMGTPE'.indexOf(binary)) <= 14;
}

/** Why a value isn't a valid quantity, or undefined if it's valid. */
export function quantityError(value: unknown): string | undefined {
  const text = typeof value === 'string' || typeof value === 'number' ? String(value) : '!';
  const part = text === '' ? undefined : splitQuantity(text);
  if (part)
    return fitsFastPath(part) || /^[+-]?\.?\d/.test(text)
      ? undefined
      : 'unable to parse numeric part of quantity';
  if (text !== '' && /^[+-]?\d*(\.\d*)?[eEinumkKMGTP]*[-+]?\d*$/.test(text))
    return "unable to parse quantity's suffix";
  return "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'";
}

/** The quantity as it's stored, rounded up to thousandths. An invalid quantity is returned unchanged. */
export function canonicalQuantity(text: Quantity): Quantity {
  const part = splitQuantity(text);
  if (!part) return text;
  const { whole, fraction, binary, exponent } = part;
  const digits = `${whole}${fraction}`;
  if (fitsFastPath(part)) {
    // Go's rough check: a number that isn't a multiple of 8 can't be written with a larger binary suffix.
    if (binary !== undefined && (BigInt(digits) & 7n) !== 0n) return text;
    const scale = exponent - fraction.length;
    const looksCanonical = scale % 3 === 0 && !digits.endsWith('000') && !digits.startsWith('0');
    if (binary === undefined && looksCanonical && scale >= -3) return text;
  }
  const { nano, format } = amountOf(part);
  return print({ nano: roundUp(nano, MILLI), format });
}

/** Adds two quantities. The sum uses the suffix style (`Mi` or `M`) of `first`, unless `first` is zero. */
export function addQuantities(first: Quantity, second: Quantity): Quantity {
  const [a, b] = [parse(first), parse(second)];
  return a && b ? print({ nano: a.nano + b.nano, format: (a.nano === 0n ? b : a).format }) : first;
}

/** Subtracts the second quantity from the first. The result is never below zero. */
export function subtractQuantities(first: Quantity, second: Quantity): Quantity {
  const [a, b] = [parse(first), parse(second)];
  if (!a || !b) return first;
  return print({ nano: a.nano > b.nano ? a.nano - b.nano : 0n, format: a.format });
}

function parse(text: Quantity): Amount | undefined {
  const part = splitQuantity(text);
  return part && amountOf(part);
}

function amountOf({ sign, whole, fraction, binary, exponent, format }: QuantityParts): Amount {
  let nano = BigInt(whole + fraction) * NANO;
  if (binary !== undefined) nano <<= BigInt(10 * (1 + 'KMGTPE'.indexOf(binary)));
  const tens = (binary === undefined ? exponent : 0) - fraction.length;
  const power = powerOfTen(Math.min(Math.abs(tens), EXPONENT_MAX));
  nano = tens >= 0 ? nano * power : divideUp(nano, power);
  if (binary !== undefined && nano > BINARY_MAX * NANO) nano = BINARY_MAX * NANO;
  return { nano: sign === '-' ? -nano : nano, format };
}

const powerOfTen = (exponent: number): bigint => BigInt(`1${'0'.repeat(exponent)}`);

const divideUp = (value: bigint, by: bigint): bigint => (value + by - 1n) / by;

/** Rounds away from zero, to a multiple of the unit. */
const roundUp = (value: bigint, unit: bigint): bigint =>
  value < 0n ? -divideUp(-value, unit) * unit : divideUp(value, unit) * unit;

function print({ nano, format }: Amount): Quantity {
  if (nano === 0n) return '0';
  if (format === 'BinarySI' && nano % NANO === 0n && (nano >= 1024n * NANO || nano <= -1024n * NANO)) {
    let units = nano / NANO;
    let thousands = 0;
    while (units % 1024n === 0n && thousands < 6) {
      units /= 1024n;
      thousands++;
    }
    return `${units}${binarySuffixes[thousands]}`;
  }
  let units = nano;
  let thousands = 0;
  while (units % 1000n === 0n) {
    units /= 1000n;
    thousands++;
  }
  const exponent = thousands * 3 - 9;
  // Like Kubernetes, this prints `1000E` (10^21) as `1`, because there's no suffix above `E`.
  if (format !== 'DecimalExponent') return `${units}${decimalSuffixes[thousands] ?? ''}`;
  return exponent === 0 ? String(units) : `${units}e${exponent}`;
}
