/** Compresses headers (RFC 7541). Where the standard leaves a choice, the default is the one that Go makes. */
import { bytesOf, concat } from '../capture/fields.ts';
import { DEFAULT_TABLE_SIZE, entrySize, type Header, HeaderTable, staticTable } from './header-table.ts';
import { huffmanEncode } from './huffman.ts';

export interface HpackOptions {
  readonly tableSize?: number;
  readonly huffman?: 'if shorter' | 'always' | 'never';
  /** Which index to use for a name with several entries in the static table, such as `:method`. */
  readonly repeatedName?: 'last' | 'first';
}

/** Whether to add a new header to the dynamic table. `never` also forbids proxies to index it. */
export type Indexing = 'incremental' | 'without' | 'never';

export class HpackEncoder {
  readonly table: HeaderTable;
  readonly #options: HpackOptions;
  #sizeUpdates: Uint8Array[] = [];

  constructor(options: HpackOptions = {}) {
    this.#options = options;
    this.table = new HeaderTable(options.tableSize ?? DEFAULT_TABLE_SIZE);
  }

  /** Resizes the dynamic table. The next header block announces the new size. */
  resize(capacity: number): void {
    this.table.resize(capacity);
    this.#sizeUpdates.push(encodeInteger(0x20, 5, capacity));
  }

  encode(headers: readonly Header[], indexing: Indexing = 'incremental'): Uint8Array {
    return concat([
      ...this.#sizeUpdates.splice(0),
      ...headers.flatMap((header) => this.#header(header, indexing)),
    ]);
  }

  #header(header: Header, indexing: Indexing): Uint8Array[] {
    const [name, value] = header;
    const index = this.table.find((entry) => entry[0] === name && entry[1] === value);
    if (index > 0 && indexing !== 'never') return [encodeInteger(0x80, 7, index)];
    const nameIndex = this.#indexOfName(name);
    const strings = (nameIndex > 0 ? [value] : [name, value]).flatMap((each) => this.#string(each));
    if (indexing !== 'incremental' || entrySize(header) > this.table.capacity)
      return [encodeInteger(indexing === 'never' ? 0x10 : 0, 4, nameIndex), ...strings];
    this.table.add(header);
    return [encodeInteger(0x40, 6, nameIndex), ...strings];
  }

  #indexOfName(name: string): number {
    const hasName = (entry: Header) => entry[0] === name;
    const last = this.#options.repeatedName === 'first' ? 0 : staticTable.findLastIndex(hasName) + 1;
    return last || this.table.find(hasName);
  }

  #string(value: string): Uint8Array[] {
    const { huffman = 'if shorter' } = this.#options;
    const plain = bytesOf(value);
    const coded = huffmanEncode(plain);
    return huffman === 'always' || (huffman === 'if shorter' && coded.length < plain.length)
      ? [encodeInteger(0x80, 7, coded.length), coded]
      : [encodeInteger(0, 7, plain.length), plain];
  }
}

/**
 * Encodes an HPACK integer in the low `bits` of a byte that starts with `pattern`. Any overflow follows in
 * 7-bit groups.
 */
export function encodeInteger(pattern: number, bits: number, number: number): Uint8Array {
  const full = (1 << bits) - 1;
  if (number < full) return Uint8Array.of(pattern | number);
  const bytes = [pattern | full];
  let rest = number - full;
  for (; rest >= 128; rest >>>= 7) bytes.push(0x80 | (rest & 0x7f));
  return Uint8Array.of(...bytes, rest);
}
