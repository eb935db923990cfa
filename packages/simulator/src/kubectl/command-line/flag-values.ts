/** Parses flag values such as numbers and durations, the way Go does. */

import { durationError } from '../../api/encoding/go-duration.ts';
import { parseGoBool, quote, type ValueReader } from './flags.ts';

export const parseFlagValue: ValueReader = (kind, value, flag) => {
  const number = kind === 'int' ? parseGoInt(value) : undefined;
  const error =
    (kind === 'bool' && parseGoBool(value) === undefined && syntaxError('Bool', value)) ||
    (kind === 'int' && intError(value, number)) ||
    (kind === 'duration' && durationError(value)) ||
    (flag === '--vmodule' && modulesError(value)) ||
    (flag === '--aggregation-rule' && pairsError(value));
  if (error) throw new Error(`invalid argument ${quote(value)} for ${quote(flag)} flag: ${error}`);
  return number?.toString() ?? value;
};

const syntaxError = (type: 'Bool' | 'Int', value: string): string =>
  `strconv.Parse${type}: parsing ${quote(value)}: invalid syntax`;

/** Parses an integer in Go's syntax, such as `0x1f`, `0b11` or `1_000`. A leading zero means octal. */
function parseGoInt(text: string): bigint | undefined {
  const [, sign, digits] =
    /^([-+]?)(0x(?:_?[\da-f])+|0b(?:_?[01])+|0o(?:_?[0-7])+|0(?:_?[0-7])*|[1-9](?:_?\d)*)$/i.exec(text) ?? [];
  if (!digits) return undefined;
  const size = BigInt(digits.replaceAll('_', '').replace(/^0(?=\d)/, '0o'));
  return sign === '-' ? -size : size;
}

function intError(value: string, number: bigint | undefined): string | undefined {
  if (number === undefined) return syntaxError('Int', value);
  return BigInt.asIntN(64, number) === number
    ? undefined
    : `strconv.ParseInt: parsing ${quote(value)}: value out of range`;
}

const pairsError = (value: string): string | undefined =>
  value.split(',').every((pair) => pair === '' || pair.includes('='))
    ? undefined
    : 'malformed pair, expect string=string';

const modulesError = (value: string): string | undefined =>
  value.split(',').every((part) => /^([^=]+=\d+)?$/.test(part))
    ? undefined
    : 'syntax error: expect comma-separated list of filename=N';
