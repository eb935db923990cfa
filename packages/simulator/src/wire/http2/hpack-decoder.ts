/** Reads compressed headers (RFC 7541), and notes which bytes each one took. */
import { byteCount, field, group, join, type LabeledBytes, textOf } from '../capture/fields.ts';
import { DecodeError } from './decode-error.ts';
import { DEFAULT_TABLE_SIZE, type Header, HeaderTable, staticTable } from './header-table.ts';
import { huffmanDecode } from './huffman.ts';

const compressionError = (offset: number, reason: string) =>
  new DecodeError(offset, 'COMPRESSION_ERROR', reason);

/**
 * A stateful decoder for header blocks. Each direction of a connection needs its own, which must see all
 * blocks in order.
 */
export class HpackDecoder {
  readonly table: HeaderTable;
  readonly #sizeLimit: number;

  constructor(tableSize: number = DEFAULT_TABLE_SIZE) {
    this.table = new HeaderTable(tableSize);
    this.#sizeLimit = tableSize;
  }

  /** Decodes a header block. If it's invalid, throws a DecodeError whose offset is relative to the block. */
  decode(block: Uint8Array): LabeledBytes & { readonly headers: readonly Header[] } {
    const reader = new BlockReader(block);
    const headers: Header[] = [];
    const parts: LabeledBytes[] = [];
    for (let first = block[0]; first !== undefined; first = block[reader.offset]) {
      // The leading bits give the kind: 1 is an index, 01 a literal to add to the table, 001 a size update,
      // and 000 any other literal.
      if ((first & 0xe0) === 0x20) {
        if (headers.length > 0)
          throw compressionError(reader.offset, 'The table size can only change before the first header.');
        parts.push(this.#sizeUpdate(reader));
        continue;
      }
      const [header, inside] = first & 0x80 ? this.#indexed(reader) : this.#literal(reader, first >= 0x40);
      headers.push(header);
      parts.push(group(header[0], inside, header[1]));
    }
    return { ...join(parts), headers };
  }

  #sizeUpdate(reader: BlockReader): LabeledBytes {
    const start = reader.offset;
    const size = reader.integer(5);
    if (size > this.#sizeLimit)
      throw compressionError(start, `The table size is ${size}, but the limit is ${this.#sizeLimit}.`);
    this.table.resize(size);
    return field('table size', reader.since(start), String(size));
  }

  #indexed(reader: BlockReader): [Header, LabeledBytes[]] {
    const start = reader.offset;
    const index = reader.integer(7);
    const label = field('header from the table', reader.since(start), entryText(index));
    return [this.#entry(index, start), [label]];
  }

  #literal(reader: BlockReader, isAdded: boolean): [Header, LabeledBytes[]] {
    const start = reader.offset;
    const index = reader.integer(isAdded ? 6 : 4);
    const [name, nameForm] = index > 0 ? [this.#entry(index, start)[0], entryText(index)] : reader.string();
    const nameField = field(index > 0 ? 'name from the table' : 'new name', reader.since(start), nameForm);
    const valueStart = reader.offset;
    const [value, valueForm] = reader.string();
    const header: Header = [name, value];
    if (isAdded) this.table.add(header);
    return [header, [nameField, field('new value', reader.since(valueStart), valueForm)]];
  }

  #entry(index: number, offset: number): Header {
    const entry = this.table.at(index);
    if (entry) return entry;
    const last = staticTable.length + this.table.dynamic.length;
    throw compressionError(
      offset,
      `There's no entry ${index} in the header table, which goes from 1 to ${last}.`,
    );
  }
}

const entryText = (index: number): string =>
  `entry ${index}, ${index > staticTable.length ? 'sent earlier' : 'built in'}`;

export class BlockReader {
  offset = 0;
  readonly #block: Uint8Array;

  constructor(block: Uint8Array) {
    this.#block = block;
  }

  since(start: number): Uint8Array {
    return this.#block.subarray(start, this.offset);
  }

  integer(bits: number): number {
    const start = this.offset;
    const full = (1 << bits) - 1;
    let number = this.#byte() & full;
    if (number < full) return number;
    for (let shift = 0; shift <= 28; shift += 7) {
      const byte = this.#byte();
      number += (byte & 0x7f) * (1 << shift);
      if (byte < 0x80) return number;
    }
    throw compressionError(start, 'This number is too large.');
  }

  string(): [text: string, form: string] {
    const start = this.offset;
    const isCoded = (this.#block[start] ?? 0) >= 0x80;
    const length = this.integer(7);
    const left = this.#block.length - this.offset;
    if (length > left)
      throw compressionError(
        start,
        `This string needs ${byteCount(length)}, but the headers end after ${left}.`,
      );
    const raw = this.#block.subarray(this.offset, this.offset + length);
    this.offset += length;
    const bytes = isCoded ? huffmanDecode(raw) : raw;
    if (!bytes) throw compressionError(start, "This string isn't valid Huffman code.");
    const form = isCoded ? `${byteCount(bytes.length)}, compressed to ${length}` : 'not compressed';
    return [textOf(bytes), form];
  }

  #byte(): number {
    const byte = this.#block[this.offset];
    if (byte === undefined) throw compressionError(this.offset - 1, 'The last header is cut off.');
    this.offset++;
    return byte;
  }
}
