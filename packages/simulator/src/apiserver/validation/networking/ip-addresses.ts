/**
 * Validates IP addresses and CIDR blocks.
 * Source: apimachinery pkg/util/validation/ip.go; pkg/apis/core/validation `ValidateEndpointIP`.
 */
import { type Address, bitsOf, isMapped, parseAddress, printAddress } from '../../../api/ip-address.ts';

/** Parses an address. Leading zeros are accepted here, because they get their own error message later. */
function parseLeniently(text: string): { readonly address: Address; readonly hasZeros: boolean } | undefined {
  const plain = text.replace(/(^|\.)0+(?=\d)/g, '$1');
  try {
    return { address: parseAddress(plain), hasZeros: plain !== text };
  } catch {
    // The caller reports an invalid address with its own message.
    return undefined;
  }
}

export function addressErrors(text: string): string[] {
  const parsed = text.includes('%') ? undefined : parseLeniently(text);
  if (!parsed) return ['must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)'];
  if (parsed.hasZeros) return ['must not have leading 0s'];
  return isMapped(parsed.address) ? ['must not be an IPv4-mapped IPv6 address'] : [];
}

/** A CIDR block, such as `10.0.0.0/8`. */
export interface Cidr {
  readonly address: Address;
  readonly bits: number;
}

export function parseCidr(text: string): Cidr | undefined {
  const [, ip = '', length = ''] = /^([^/%]+)\/(\d{1,3})$/.exec(text) ?? [];
  const parsed = parseLeniently(ip);
  const bits = Number(length);
  return parsed && length !== '' && bits <= bitsOf(parsed.address)
    ? { address: parsed.address, bits }
    : undefined;
}

/** The first address of the block. */
const firstAddress = ({ address, bits }: Cidr): bigint => {
  const hostBits = BigInt(bitsOf(address) - bits);
  return (address.value >> hostBits) << hostBits;
};

export function cidrErrors(text: string): string[] {
  const cidr = parseCidr(text);
  if (!cidr) return ['must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)'];
  if (/(^|\.)0\d|\/0\d/.test(text)) return ['must not have leading 0s in IP or prefix length'];
  if (isMapped(cidr.address)) return ['must not have an IPv4-mapped IPv6 address'];
  return firstAddress(cidr) === cidr.address.value ? [] : ['must not have bits set beyond the prefix length'];
}

/** Whether `part` lies inside `cidr` and is smaller than it. */
export const isStrictSubset = (cidr: Cidr, part: Cidr): boolean =>
  cidr.address.family === part.address.family &&
  part.bits > cidr.bits &&
  firstAddress({ ...part, bits: cidr.bits }) === firstAddress(cidr);

/** Rejects addresses that can't be a Service's endpoint, such as loopback addresses. */
export function endpointAddressErrors(text: string): string[] {
  const { address } = parseLeniently(text) ?? {};
  if (!address) return [];
  const within = (cidr: string): boolean => {
    const block = parseCidr(cidr);
    return block !== undefined && isStrictSubset(block, { address, bits: bitsOf(address) });
  };
  const errors: string[] = [];
  if (address.value === 0n) errors.push(`may not be unspecified (${text})`);
  if (within('127.0.0.0/8') || printAddress(address) === '::1')
    errors.push('may not be in the loopback range (127.0.0.0/8, ::1/128)');
  if (within('169.254.0.0/16') || within('fe80::/10'))
    errors.push('may not be in the link-local range (169.254.0.0/16, fe80::/10)');
  if (within('224.0.0.0/24') || within('ff02::/16'))
    errors.push('may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)');
  return errors;
}

/** Warns about an IPv6 address that isn't in its canonical form. Source: `GetWarningsForIP`, `GetWarningsForCIDR`. */
export function nonCanonicalIpWarnings(text: string, field: string): string[] {
  const [ip = '', bits] = text.split('/');
  const { address } = parseLeniently(ip) ?? {};
  if (address?.family !== 6) return [];
  const canonical = printAddress(address) + (bits === undefined ? '' : `/${bits}`);
  const what = bits === undefined ? 'address' : 'CIDR value';
  return canonical === text
    ? []
    : [`${field}: IPv6 ${what} "${text}" should be in RFC 5952 canonical format ("${canonical}")`];
}
