/** CEL's type conversions, such as `int('42')`. Source: common/types, cel-go 0.26.0. */

import { decodeUtf8, utf8 } from '../../api/encoding/utf8.ts';
import { parseType } from '../cel-type.ts';
import { INT_MAX, INT_MIN, intOverflow, toInt, toUint, UINT_MAX, uintOverflow } from '../integers.ts';
import { type Overload, overload } from '../overload.ts';
import { CelError, type CelValue, Duration, type Timestamp, Uint } from '../values.ts';
import {
  parseDuration,
  parseTimestamp,
  printDuration,
  printTimestamp,
  SECOND,
  timestampInRange,
} from './time.ts';

/** Formats a double like Go's `%g`, with only as many digits as needed: `0.5` or `1e+06`. */
export function printDouble(value: number): string {
  if (Number.isNaN(value)) return 'NaN';
  if (!Number.isFinite(value)) return value > 0 ? '+Inf' : '-Inf';
  if (value === 0) return Object.is(value, -0) ? '-0' : '0';
  const [mantissa = '', exponentText = '0'] = value.toExponential().split('e');
  const exponent = Number(exponentText);
  if (exponent >= -4 && exponent < 6) return withoutExponent(value, exponent);
  const sign = exponent < 0 ? '-' : '+';
  return `${mantissa}e${sign}${String(Math.abs(exponent)).padStart(2, '0')}`;
}

function withoutExponent(value: number, exponent: number): string {
  if (exponent >= 0) return String(value);
  const digits = value.toExponential().replace(/e.*/, '').replace(/[-.]/g, '');
  return `${value < 0 ? '-' : ''}0.${'0'.repeat(-exponent - 1)}${digits}`;
}

function parseInteger(text: string, least: bigint, most: bigint): bigint | undefined {
  if (!/^[+-]?\d+$/.test(text)) return undefined;
  const value = BigInt(text.replace('+', ''));
  return value >= least && value <= most ? value : undefined;
}

function parseDouble(text: string): number | undefined {
  if (/^[+-]?inf(inity)?$/i.test(text)) return text.startsWith('-') ? -Infinity : Infinity;
  if (/^nan$/i.test(text)) return NaN;
  if (!/^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text)) return undefined;
  const value = Number(text);
  return Number.isFinite(value) ? value : undefined;
}

const identity = (value: CelValue): CelValue => value;

/** A conversion from a string, which fails if `parse` returns undefined. */
function fromString(id: string, type: string, parse: (text: string) => CelValue | undefined): Overload {
  const failure = new CelError(`type conversion error from 'string' to '${parseType(type).name}'`);
  return overload(`string_to_${id}`, `${type}(string): ${type}`, (text: string) => parse(text) ?? failure);
}

/** Converts a timestamp to Unix seconds. Rounds down, even for times before 1970. */
const unixSeconds = ({ nanos }: Timestamp): bigint => nanos / SECOND - (nanos % SECOND < 0n ? 1n : 0n);

const trues = ['1', 't', 'T', 'TRUE', 'true', 'True'];
const falses = ['0', 'f', 'F', 'FALSE', 'false', 'False'];

export const conversions: readonly Overload[] = [
  overload('bool_to_bool', 'bool(bool): bool', identity),
  fromString('bool', 'bool', (text) => trues.includes(text) || (falses.includes(text) ? false : undefined)),
  overload('bytes_to_bytes', 'bytes(bytes): bytes', identity),
  overload('string_to_bytes', 'bytes(string): bytes', (text: string) => Uint8Array.from(utf8(text))),
  overload('double_to_double', 'double(double): double', identity),
  overload('int64_to_double', 'double(int): double', (value: bigint) => Number(value)),
  fromString('double', 'double', parseDouble),
  overload('uint64_to_double', 'double(uint): double', ({ value }: Uint) => Number(value)),
  overload('duration_to_duration', 'duration(duration): duration', identity),
  overload('int64_to_duration', 'duration(int): duration', (value: bigint) => new Duration(value)),
  fromString('duration', 'duration', parseDuration),
  overload('int64_to_int64', 'int(int): int', identity),
  overload('double_to_int64', 'int(double): int', (value: number) =>
    value > Number(INT_MIN) && value < Number(INT_MAX) ? BigInt(Math.trunc(value)) : intOverflow,
  ),
  overload('duration_to_int64', 'int(duration): int', ({ nanos }: Duration) => nanos),
  fromString('int64', 'int', (text) => parseInteger(text, INT_MIN, INT_MAX)),
  overload('timestamp_to_int64', 'int(timestamp): int', unixSeconds),
  overload('uint64_to_int64', 'int(uint): int', ({ value }: Uint) => toInt(value)),
  overload('string_to_string', 'string(string): string', identity),
  overload('bool_to_string', 'string(bool): string', String),
  overload(
    'bytes_to_string',
    'string(bytes): string',
    (bytes: Uint8Array) =>
      decodeUtf8(bytes) ?? new CelError('invalid UTF-8 in bytes, cannot convert to string'),
  ),
  overload('double_to_string', 'string(double): string', printDouble),
  overload('duration_to_string', 'string(duration): string', printDuration),
  overload('int64_to_string', 'string(int): string', String),
  overload('timestamp_to_string', 'string(timestamp): string', printTimestamp),
  overload('uint64_to_string', 'string(uint): string', ({ value }: Uint) => String(value)),
  overload('timestamp_to_timestamp', 'timestamp(timestamp): timestamp', identity),
  overload('int64_to_timestamp', 'timestamp(int): timestamp', (seconds: bigint) =>
    timestampInRange(seconds * SECOND),
  ),
  fromString('timestamp', 'timestamp', parseTimestamp),
  overload('uint64_to_uint64', 'uint(uint): uint', identity),
  overload('double_to_uint64', 'uint(double): uint', (value: number) =>
    value >= 0 && value < Number(UINT_MAX) ? new Uint(BigInt(Math.trunc(value))) : uintOverflow,
  ),
  overload('int64_to_uint64', 'uint(int): uint', toUint),
  fromString('uint64', 'uint', (text) => {
    const value = /^[+-]/.test(text) ? undefined : parseInteger(text, 0n, UINT_MAX);
    return value === undefined ? undefined : new Uint(value);
  }),
];
