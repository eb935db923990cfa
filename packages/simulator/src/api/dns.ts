/** Types for DNS queries and answers. Source: RFC 1035. */

export type RecordType = 'A' | 'AAAA' | 'CNAME' | 'MX' | 'PTR' | 'SRV' | 'TXT';

export interface DnsRecord {
  /** The domain name, without a trailing dot. */
  readonly name: string;
  readonly type: RecordType;
  /** The record's data as dig prints it: `10.96.0.1`, or `0 100 80 web.default.svc.cluster.local.` */
  readonly value: string;
}

/**
 * The matching records. Undefined if the name doesn't exist (NXDOMAIN), and empty if it has none of that
 * type.
 */
export type DnsAnswer = readonly DnsRecord[] | undefined;

export type DnsServer = (name: string, type: RecordType) => DnsAnswer;

export const isIpv4 = (text: string): boolean =>
  /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(\.(?!$)|$)){4}$/.test(text);

/** The name under which an address has its PTR record. */
export const reverseName = (address: string): string =>
  `${address.split('.').reverse().join('.')}.in-addr.arpa`;
