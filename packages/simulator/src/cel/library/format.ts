/**
 * CEL's string formatting, as in `'%s has %d'.format(['a', 1])`. Source: ext/formatting.go, cel-go 0.26.0.
 */
import { hexadecimal } from '../../api/encoding/sha256.ts';
import { decodeUtf8, utf8 } from '../../api/encoding/utf8.ts';
import {
  CelError,
  CelMap,
  type CelValue,
  Duration,
  formatForError,
  Timestamp,
  TypeValue,
  typeOf,
  Uint,
} from '../values.ts';
import { printDouble } from './conversions.ts';
import { printDuration, printTimestamp } from './time.ts';

export function format(text: string, args: readonly CelValue[]): CelValue {
  let next = 0;
  try {
    return text.replace(/%(%|(\.\d*)?(.?))/gs, (_match, clause: string, precision?: string, verb = '') => {
      if (clause === '%') return '%';
      if (next >= args.length) throw new FormatError(`index ${next} out of range`);
      const places = precision === undefined ? 6 : Number(precision.slice(1) || 0);
      return formatClause(verb, places, args[next++] as CelValue);
    });
  } catch (error) {
    if (error instanceof FormatError) return new CelError(error.message);
    throw error;
  }
}

class FormatError extends Error {}

/** The error message for a value that `%s` can't print. */
export const describeUnprintableType = (type: string): string =>
  `error during formatting: string clause can only be used on strings, bools, bytes, ints, doubles, maps, lists, types, durations, and timestamps, was given ${type}`;

const argumentError = (message: string, value: CelValue): FormatError =>
  new FormatError(`error during formatting: ${message}, was given ${typeOf(value).name}`);

const wrongTypeError = (clause: string, wanted: string, value: CelValue): FormatError =>
  argumentError(`${clause} clause can only be used on ${wanted}`, value);

function formatClause(verb: string, places: number, value: CelValue): string {
  switch (verb) {
    case 's':
      return textOf(value, false);
    case 'd': {
      if (typeof value === 'bigint' || value instanceof Uint) return formatForError(value);
      if (typeof value === 'number' && !Number.isFinite(value)) return notFinite(value);
      throw wrongTypeError('decimal', 'integers', value);
    }
    case 'f':
      if (typeof value === 'number') return Number.isFinite(value) ? value.toFixed(places) : notFinite(value);
      throw wrongTypeError('fixed-point', 'doubles', value);
    case 'e':
      if (typeof value === 'number')
        return Number.isFinite(value) ? formatScientific(value) : notFinite(value);
      throw wrongTypeError('scientific', 'doubles', value);
    case 'b':
      if (typeof value === 'boolean') return value ? '1' : '0';
      return inBase(value, 2, () =>
        argumentError('only integers and bools can be formatted as binary', value),
      );
    case 'o':
      return inBase(value, 8, () => wrongTypeError('octal', 'integers', value));
    case 'x':
      return inHex(value);
    case 'X':
      return inHex(value).toUpperCase();
    case '':
      throw new FormatError('unexpected end of string');
    default:
      throw new FormatError(`could not parse formatting clause: unrecognized formatting clause "${verb}"`);
  }
}

const notFinite = (value: number): string =>
  Number.isNaN(value) ? 'NaN' : value > 0 ? 'Infinity' : '-Infinity';

const superscripts = '⁰¹²³⁴⁵⁶⁷⁸⁹';

/** Formats a number for `%e`, as in `1.500000×10⁰³`. Like cel-go, ignores the requested precision. */
function formatScientific(value: number): string {
  const [mantissa = '', exponent = '0'] = value.toExponential(6).split('e');
  const digits = exponent.replace(/[+-]/, '').padStart(2, '0');
  const raised = [...digits].map((digit) => superscripts[Number(digit)]).join('');
  return `${mantissa}×10${exponent.startsWith('-') ? '⁻' : ''}${raised}`;
}

function inBase(value: CelValue, base: number, error: () => FormatError): string {
  if (typeof value === 'bigint') return value.toString(base);
  if (value instanceof Uint) return value.value.toString(base);
  throw error();
}

function inHex(value: CelValue): string {
  if (typeof value === 'string') return hexadecimal(utf8(value));
  if (value instanceof Uint8Array) return hexadecimal([...value]);
  const message = 'only integers, byte buffers, and strings can be formatted as hex';
  return inBase(value, 16, () => argumentError(message, value));
}

/** Formats a value for `%s`. Strings inside lists and maps are quoted. */
function textOf(value: CelValue, isNested: boolean): string {
  if (value === null) return 'null';
  if (typeof value === 'string') return isNested ? JSON.stringify(value) : value;
  if (typeof value === 'number') {
    if (!Number.isFinite(value)) return notFinite(value);
    return isNested ? value.toFixed(6) : printDouble(value);
  }
  if (typeof value === 'boolean' || typeof value === 'bigint' || value instanceof Uint)
    return formatForError(value);
  if (Array.isArray(value)) return `[${value.map((each) => textOf(each, true)).join(', ')}]`;
  if (value instanceof CelMap) {
    const pairs = value.pairs().map(([key, each]) => [textOf(key, true), textOf(each, true)] as const);
    const sorted = pairs.sort(([a], [b]) => (a < b ? -1 : 1));
    return `{${sorted.map((pair) => pair.join(':')).join(', ')}}`;
  }
  if (value instanceof Duration) return printDuration(value);
  if (value instanceof Timestamp) return printTimestamp(value);
  if (value instanceof TypeValue) return value.type.name;
  if (value instanceof Uint8Array) return decodeUtf8(value) ?? '\ufffd';
  throw new FormatError(describeUnprintableType(typeOf(value).name));
}
