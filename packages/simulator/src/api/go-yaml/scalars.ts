/**
 * Resolves unquoted scalars as go-yaml does for YAML 1.1: `yes` is true, 0755 is 493, and a date stays a string.
 * Source: go.yaml.in/yaml/v2 resolve.go.
 */
import { fromBase64, fromUtf8 } from '../encoding/base64-text.ts';
import { ParseError } from '../go-json/json-values.ts';

const TAGS = 'tag:yaml.org,2002:';

const keywords: ReadonlyMap<string, readonly [type: string, value: unknown]> = new Map(
  [
    ['bool', true, 'y Y yes Yes YES true True TRUE on On ON'],
    ['bool', false, 'n N no No NO false False FALSE off Off OFF'],
    ['null', null, '~ null Null NULL'],
    ['float', Number.NaN, '.nan .NaN .NAN'],
    ['float', Number.POSITIVE_INFINITY, '.inf .Inf .INF +.inf +.Inf +.INF'],
    ['float', Number.NEGATIVE_INFINITY, '-.inf -.Inf -.INF'],
  ].flatMap(([type, value, texts]) =>
    String(texts)
      .split(' ')
      .map((text) => [text, [String(type), value]] as const),
  ),
);

/**
 * The value of a scalar. Throws a ParseError if it doesn't fit its tag, such as `!!int`. A quoted scalar without a
 * tag is always a string.
 */
export function scalarValue(text: string, tag: string | undefined, plain: boolean): unknown {
  if (tag === undefined) return plain ? resolvePlain(text)[1] : text;
  const wanted = tag.startsWith(TAGS) ? tag.slice(TAGS.length) : '';
  if (wanted === 'binary') return binary(text);
  if (!['bool', 'int', 'float', 'null', 'timestamp'].includes(wanted)) return text;
  const [type, value] =
    wanted === 'timestamp' && isTimestamp(text) ? ['timestamp', text] : resolvePlain(text);
  if (type === wanted || (wanted === 'float' && type === 'int')) return value;
  throw new ParseError(`yaml: cannot decode !!${type} \`${text}\` as a !!${wanted}`);
}

function resolvePlain(text: string): readonly [type: string, value: unknown] {
  if (text === '') return ['null', null];
  const word = keywords.get(text);
  if (word) return word;
  if (/^[-+.\d]/.test(text)) {
    const digits = text.startsWith('.') ? text : text.replaceAll('_', '');
    const whole = wholeNumber(digits);
    if (whole !== undefined) return ['int', whole];
    const number = /^[-+]?(?:\.\d+|\d+(?:\.\d*)?)(?:[eE][-+]?\d+)?$/.test(digits) ? Number(digits) : Infinity;
    if (Number.isFinite(number)) return ['float', number];
  }
  return ['str', text];
}

/** Parses an integer of up to 64 bits. A leading zero means octal. Source: strconv.ParseInt, base 0. */
function wholeNumber(text: string): number | undefined {
  const sign = /^[-+]?/.exec(text)?.[0] ?? '';
  const digits = text.slice(sign.length).replace(/^0(?=[0-7]+$)/, '0o');
  if (!/^(?:0|[1-9]\d*|0[xX][\da-fA-F]+|0[oO][0-7]+|0[bB][01]+)$/.test(digits)) return undefined;
  const size = BigInt(digits);
  // A number with a sign must fit an int64. Without a sign, it may be a uint64.
  const limit = sign === '' ? 0xffff_ffff_ffff_ffffn : 0x7fff_ffff_ffff_ffffn;
  if (size > limit + (sign === '-' ? 1n : 0n)) return undefined;
  return sign === '-' && size > 0n ? -Number(size) : Number(size);
}

const isTimestamp = (text: string): boolean =>
  /^\d{4}-\d{1,2}-\d{1,2}(?:[Tt]\d{1,2}:\d{1,2}:\d{1,2}(?:\.\d+)?(?:Z|[-+]\d\d:\d\d)| \d{1,2}:\d{1,2}:\d{1,2}(?:\.\d+)?)?$/.test(
    text,
  );

/** Decodes the base64 of a `!!binary` scalar. */
function binary(text: string): string {
  const digits = text.replace(/[\r\n]/g, '');
  if (digits.length % 4 !== 0 || !/^[A-Za-z\d+/]*={0,2}$/.test(digits))
    throw new ParseError('yaml: !!binary value contains invalid base64 data');
  const bytes = fromBase64(digits);
  try {
    return fromUtf8(bytes);
  } catch {
    return bytes.replace(/[^\0-\x7f]/g, '\ufffd');
  }
}
