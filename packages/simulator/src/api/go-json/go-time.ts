/** Parses RFC 3339 times like Go's `time.Parse`. Source: time/format.go. */

import { EPOCH_SECONDS, micros, parseRfc3339, rfc3339 } from '../../sim/time.ts';
import { utf8 } from '../encoding/utf8.ts';

type Elements = readonly (readonly [string, RegExp])[];

/**
 * Go describes a time format with an example date: `2006` stands for the year, `01` for the month, and so on.
 * This list pairs each part of the format with a pattern for the text that it accepts.
 */
const dateAndTime: Elements = [
  ['2006', /^\d{4}/],
  ['-', /^-/],
  ['01', /^\d{2}/],
  ['-', /^-/],
  ['02', /^\d{2}/],
  ['T', /^T/],
  ['15', /^\d{2}/],
  [':', /^:/],
  ['04', /^\d{2}/],
  [':', /^:/],
];

const zone: Elements = [['Z07:00', /^(?:Z|[+-]\d{2}:\d{2})/]];

/** The time formats, by their required decimal places. With 0, a fraction of a second is optional. */
const layouts: Readonly<Record<0 | 6, Elements>> = {
  0: [...dateAndTime, ['05', /^\d{2}(?:[.,]\d+)?/], ...zone],
  6: [...dateAndTime, ['05', /^\d{2}/], ['.000000', /^[.,]\d{6}/], ...zone],
};

/** Quotes a text for an error, with non-ASCII characters as escaped bytes. Source: time/format.go `quote`. */
const quoted = (text: string): string =>
  `"${text
    .replace(/["\\]/g, '\\$&')
    // biome-ignore lint/suspicious/noControlCharactersInRegex: they are shown by their bytes, too.
    .replace(/[\0-\x1f]|[^\0-\x7f]+/g, (odd) =>
      utf8(odd)
        .map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`)
        .join(''),
    )}"`;

/** Go's error message for an invalid time, or undefined if the time is valid. */
export function goTimeError(text: string, fractionDigits: 0 | 6 = 0): string | undefined {
  const elements = layouts[fractionDigits];
  let rest = text;
  const parts: string[] = [];
  for (const [element, pattern] of elements) {
    const part = pattern.exec(rest)?.[0];
    if (part === undefined) {
      const layout = elements.map(([each]) => each).join('');
      return `parsing time ${quoted(text)} as "${layout}": cannot parse ${quoted(rest)} as "${element}"`;
    }
    parts.push(part);
    rest = rest.slice(part.length);
  }
  const range = outOfRange(parts);
  if (range) return `parsing time ${quoted(text)}: ${range} out of range`;
  return rest === '' ? undefined : `parsing time ${quoted(text)}: extra text: ${quoted(rest)}`;
}

function outOfRange(parts: readonly string[]): string | undefined {
  const number = (index: number): number => Number.parseInt(parts[index] ?? '0', 10);
  const [year, month, day] = [number(0), number(2), number(4)];
  if (month < 1 || month > 12) return 'month';
  if (number(6) > 23) return 'hour';
  if (number(8) > 59) return 'minute';
  if (number(10) > 59) return 'second';
  const leap = year % 4 === 0 && (year % 100 !== 0 || year % 400 === 0);
  const days = [31, leap ? 29 : 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];
  return day < 1 || day > (days[month - 1] ?? 31) ? 'day' : undefined;
}

/** Formats a time in UTC, with the given number of fractional digits. */
export function utcTime(text: string, fractionDigits: 0 | 6): string {
  const [, local = '', fraction = '', sign, hours = '0', minutes = '0'] =
    /^([^.,Z+]{19})(?:[.,](\d+))?(?:Z|([+-])(\d{2}):(\d{2}))$/.exec(text) ?? [];
  const offset = (Number(hours) * 60 + Number(minutes)) * 60 * (sign === '-' ? -1 : 1);
  const seconds = (parseRfc3339(`${local}Z`) ?? EPOCH_SECONDS) - (sign === undefined ? 0 : offset);
  const whole = rfc3339(micros((seconds - EPOCH_SECONDS) * 1_000_000));
  return fractionDigits === 0 ? whole : `${whole.slice(0, -1)}.${fraction.slice(0, 6).padEnd(6, '0')}Z`;
}
