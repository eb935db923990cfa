/** HPACK's table of indexed headers (RFC 7541, section 2.3): 61 static entries, then recently sent ones. */
import { bytesOf } from '../capture/fields.ts';

export type Header = readonly [name: string, value: string];

export const DEFAULT_TABLE_SIZE = 4096;
const ENTRY_OVERHEAD = 32;

const withValues = (name: string, ...values: string[]): Header[] => values.map((value) => [name, value]);
const namesOnly = (names: string): Header[] => names.split(/\s+/).map((name) => [name, '']);

export const staticTable: readonly Header[] = [
  [':authority', ''],
  ...withValues(':method', 'GET', 'POST'),
  ...withValues(':path', '/', '/index.html'),
  ...withValues(':scheme', 'http', 'https'),
  ...withValues(':status', '200', '204', '206', '304', '400', '404', '500'),
  ['accept-charset', ''],
  ['accept-encoding', 'gzip, deflate'],
  ...namesOnly(`accept-language accept-ranges accept access-control-allow-origin age allow authorization
    cache-control content-disposition content-encoding content-language content-length content-location
    content-range content-type cookie date etag expect expires from host if-match if-modified-since
    if-none-match if-range if-unmodified-since last-modified link location max-forwards proxy-authenticate
    proxy-authorization range referer refresh retry-after server set-cookie strict-transport-security
    transfer-encoding user-agent vary via www-authenticate`),
];

export const entrySize = ([name, value]: Header): number => bytesOf(name + value).length + ENTRY_OVERHEAD;

export class HeaderTable {
  /** The dynamic table: recently sent headers, newest first. */
  readonly dynamic: Header[] = [];
  size = 0;
  capacity: number;

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  /**
   * Returns the entry at an HPACK index. Indexes start at 1, and the dynamic table follows the static one.
   */
  at(index: number): Header | undefined {
    return staticTable[index - 1] ?? this.dynamic[index - 1 - staticTable.length];
  }

  /** The index of the first entry that matches, or 0. */
  find(matches: (entry: Header) => boolean): number {
    return [...staticTable, ...this.dynamic].findIndex(matches) + 1;
  }

  add(header: Header): void {
    this.dynamic.unshift(header);
    this.size += entrySize(header);
    this.resize(this.capacity);
  }

  resize(capacity: number): void {
    this.capacity = capacity;
    while (this.size > capacity) this.size -= entrySize(this.dynamic.pop() as Header);
  }
}
