/** Checks the `format` of strings in a schema. Source: k8s.io/kube-openapi/pkg/validation/strfmt. */

import { dnsLabelErrors, dnsSubdomainErrors } from '../../api/validation/names.ts';
import { parseDuration, parseTimestamp } from '../../cel/library/time.ts';
import { addressErrors, parseCidr } from '../validation/networking/ip-addresses.ts';
import { isCardNumber, isIsbn10, isIsbn13 } from './check-digits.ts';

const uuid = /^[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}$/i;
const rgb = /^rgb\(\s*(0|[1-9]\d*)\s*,\s*(0|[1-9]\d*)\s*,\s*(0|[1-9]\d*)\s*\)$/;

const formats: Readonly<Record<string, (text: string) => boolean>> = {
  bsonobjectid: (text) => /^[0-9a-f]{24}$/i.test(text),
  byte: (text) => /^[A-Za-z0-9+/]*={0,2}$/.test(text) && text.length % 4 === 0,
  cidr: (text) => parseCidr(text) !== undefined,
  creditcard: (text) => isCardNumber(text.replace(/\D/g, '')),
  date: (text) => parseTimestamp(`${text}T00:00:00Z`) !== undefined,
  datetime: (text) => parseTimestamp(text.toUpperCase()) !== undefined,
  duration: (text) => durationNanos(text) !== undefined,
  hexcolor: (text) => /^#?([0-9a-f]{3}){1,2}$/i.test(text),
  k8slongname: (text) => dnsSubdomainErrors(text).length === 0,
  k8sshortname: (text) => dnsLabelErrors(text).length === 0,
  email: (text) => /^[^\s@]+@[^\s@]+$/.test(text),
  hostname: (text) =>
    /^[A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?(\.[A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?)*$/.test(text),
  ipv4: (text) => !text.includes(':') && addressErrors(text).length === 0,
  ipv6: (text) => text.includes(':') && addressErrors(text).length === 0,
  isbn: (text) => isIsbn10(text) || isIsbn13(text),
  isbn10: isIsbn10,
  isbn13: isIsbn13,
  mac: (text) => /^([0-9A-Fa-f]{2}[:-]){5}[0-9A-Fa-f]{2}$/.test(text),
  rgbcolor: (text) => rgb.test(text) && [...text.matchAll(/\d+/g)].every(([part]) => Number(part) < 256),
  ssn: (text) => /^\d{3}[- ]\d{2}[- ]\d{4}$/.test(text),
  uri: (text) => /^([a-z][a-z0-9+.-]*:|\/)\S*$/i.test(text),
  uuid: (text) => uuid.test(text),
  uuid3: (text) => uuid.test(text) && text.replaceAll('-', '')[12] === '3',
  uuid4: (text) => uuid.test(text) && /^.{12}4...[89ab]/i.test(text.replaceAll('-', '')),
  uuid5: (text) => uuid.test(text) && /^.{12}5...[89ab]/i.test(text.replaceAll('-', '')),
};

/** Whether a string has the format. Any string matches an unknown format. */
export const formatMatches = (format: string, text: string): boolean =>
  formats[format.replaceAll('-', '')]?.(text) ?? true;

/** The units of a duration: each unit's length in nanoseconds, and a pattern for its spellings. */
const units: readonly (readonly [bigint, RegExp])[] = [
  [1n, /^(ns$|nano)/],
  [1_000n, /^([uµ]s$|micro)/],
  [1_000_000n, /^(ms$|milli)/],
  [1_000_000_000n, /^(s$|sec)/],
  [60_000_000_000n, /^(m$|min)/],
  [3_600_000_000_000n, /^(hr?$|hour)/],
  [86_400_000_000_000n, /^(d$|day)/],
  [604_800_000_000_000n, /^(wk?$|week)/],
];

/** Parses a duration such as `1h30m` or `3 days` into nanoseconds. Returns undefined if it's invalid. */
export function durationNanos(text: string): bigint | undefined {
  let nanos = parseDuration(text)?.nanos;
  if (nanos !== undefined) return nanos;
  for (const [, count = '', name = ''] of text.toLowerCase().matchAll(/(?<!\d)(\d+)\s*([a-zµ]+)/g)) {
    const [unit] = units.find(([, pattern]) => pattern.test(name)) ?? [];
    if (unit) nanos = (nanos ?? 0n) + BigInt(count) * unit;
  }
  return nanos;
}
