/**
 * The CEL functions for resource quantities, such as `quantity('1Gi').isLessThan(quantity('2Gi'))`.
 * Source: k8s.io/apiserver/pkg/cel/library/quantity.go, 1.36.4.
 */
import { binaryMultiples, decimalExponents, isQuantity, quantityNanos } from '../../api/quantities.ts';
import { structType } from '../cel-type.ts';
import { isInt } from '../integers.ts';
import { createComparisonOverloads, type Overload, overload } from '../overload.ts';
import { CelError, type CelValue, Opaque, order } from '../values.ts';

/** A quantity's value. `scale` is its power of ten if Go stores it as an int64, and otherwise undefined. */
interface Amount {
  readonly nanos: bigint;
  readonly scale: number | undefined;
}

type Quantity = Opaque<Amount>;

const NAME = 'kubernetes.Quantity';
const QUANTITY = structType(NAME);
const NANOS_PER_UNIT = 1_000_000_000n;
const FORM = /^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$/;

const quantity = (nanos: bigint, scale: number | undefined): Quantity =>
  new Opaque(QUANTITY, { nanos, scale }, (other) => other.nanos === nanos);

function parse(text: string): CelValue {
  if (!FORM.test(text) || !isQuantity(text))
    return new CelError(
      "quantities must match the regular expression '^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$'",
    );
  return quantity(quantityNanos(text), scaleOf(text));
}

const BINARY = Object.keys(binaryMultiples);
/** How many digits Go parses into an int64. A binary suffix counts too: Ki as three digits, Mi as six. */
const DIGITS_MAX = { decimal: 18, binary: 15 };

/**
 * Returns the power of ten with which Go stores a quantity as an int64, such as -3 for `100m`. Returns
 * undefined if Go needs a big decimal: for too many digits, or a fraction with a binary suffix (`1.5Gi`).
 */
function scaleOf(text: string): number | undefined {
  const [, whole = '', fraction = '', suffix = ''] = /^[+-]?0*(\d*)(?:\.(\d*))?(.*)$/.exec(text) ?? [];
  const power = BINARY.indexOf(suffix) + 1;
  if (power > 0) return fraction === '' && DIGITS_MAX.binary - whole.length - 3 * power >= 0 ? 0 : undefined;
  if (DIGITS_MAX.decimal - whole.length - fraction.length < 0) return undefined;
  const exponent = decimalExponents[suffix] ?? Number(suffix.slice(1));
  return exponent - fraction.length;
}

/** Whether Go stores the amount as an integer. It doesn't for `1000m`, although that is a whole number. */
const isWhole = ({ nanos, scale }: Amount): boolean =>
  scale !== undefined && scale >= 0 && isInt(nanos / NANOS_PER_UNIT);

const sum = (a: Amount, b: Amount): Quantity => {
  const isKnown = a.scale !== undefined && b.scale !== undefined;
  return quantity(a.nanos + b.nanos, isKnown ? Math.min(a.scale, b.scale) : undefined);
};
const negative = ({ nanos, scale }: Amount): Amount => ({ nanos: -nanos, scale });
const whole = (value: bigint): Amount => ({ nanos: value * NANOS_PER_UNIT, scale: 0 });

export const quantities: readonly Overload[] = [
  overload('string_to_quantity', `quantity(string): ${NAME}`, parse),
  overload('is_quantity_string', 'isQuantity(string): bool', (text: string) => parse(text) instanceof Opaque),
  overload('quantity_sign', `sign(${NAME}): int`, ({ value }: Quantity) => BigInt(order(value.nanos, 0n))),
  ...createComparisonOverloads<Amount>('quantity', NAME, (a, b) => order(a.nanos, b.nanos)),
  overload(
    'quantity_get_float',
    `(${NAME}).asApproximateFloat(): double`,
    ({ value }: Quantity) => Number(value.nanos) / 1e9,
  ),
  overload('quantity_get_int', `(${NAME}).asInteger(): int`, ({ value }: Quantity) =>
    isWhole(value) ? value.nanos / NANOS_PER_UNIT : new CelError('cannot convert value to integer'),
  ),
  overload('quantity_is_integer', `(${NAME}).isInteger(): bool`, ({ value }: Quantity) => isWhole(value)),
  overload('quantity_add', `(${NAME}).add(${NAME}): ${NAME}`, (a: Quantity, b: Quantity) =>
    sum(a.value, b.value),
  ),
  overload('quantity_add_int', `(${NAME}).add(int): ${NAME}`, (a: Quantity, b: bigint) =>
    sum(a.value, whole(b)),
  ),
  overload('quantity_sub', `(${NAME}).sub(${NAME}): ${NAME}`, (a: Quantity, b: Quantity) =>
    sum(a.value, negative(b.value)),
  ),
  overload('quantity_sub_int', `(${NAME}).sub(int): ${NAME}`, (a: Quantity, b: bigint) =>
    sum(a.value, negative(whole(b))),
  ),
];
