/** One row of the hex dump: its offset, its bytes, and the same bytes as characters. */

import type { Layer } from '@one-pod/simulator/internal/wire/capture/listing.ts';
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';

export interface DumpBytes {
  /** Two hex digits for each byte. */
  readonly digits: readonly string[];
  /** For each byte, the index of the innermost field that it's in. */
  readonly fieldIndexes: Uint32Array;
}

export function bytesOf({ hex, fields }: Layer): DumpBytes {
  const digits = hex.match(/../g) ?? [];
  const owners = new Uint32Array(digits.length);
  for (const [index, { start, end }] of fields.entries()) owners.fill(index, start, end);
  return { digits, fieldIndexes: owners };
}

interface ByteRowProps {
  readonly bytes: DumpBytes;
  readonly start: number;
  readonly end: number;
  /** The highlighted field. */
  readonly lit: { readonly start: number; readonly end: number };
  readonly cursor: number;
}

/** Draws one row of the dump. It's memoized, because a message can have thousands of bytes. */
export function ByteRow({ bytes, start, end, lit, cursor }: ByteRowProps): VNode {
  const isLit = lit.start < end && lit.end > start;
  const [litStart, litEnd] = isLit ? [lit.start, lit.end] : [0, 0];
  const cursorInRow = cursor >= start && cursor < end ? cursor : undefined;
  return useMemo(() => {
    const { digits, fieldIndexes } = bytes;
    const row = digits.slice(start, end).map((hex, column) => {
      const byte = start + column;
      const marks = [byte >= litStart && byte < litEnd && 'lit', byte === cursorInRow && 'cursor'];
      const edges = [
        fieldIndexes[byte - 1] !== fieldIndexes[byte] && 'first',
        fieldIndexes[byte + 1] !== fieldIndexes[byte] && 'last',
      ];
      return { byte, hex, marks, edges };
    });
    return (
      <div>
        <small>{start}</small>
        <div class="digits">
          {row.map(({ byte, hex, marks, edges }) => (
            <span key={byte} data-index={byte} class={[...edges, ...marks].filter(Boolean).join(' ')}>
              {hex}
            </span>
          ))}
        </div>
        <div class="characters">
          {row.map(({ byte, hex, marks }) => (
            <span key={byte} data-index={byte} class={marks.filter(Boolean).join(' ')}>
              {characterOf(hex)}
            </span>
          ))}
        </div>
      </div>
    );
  }, [bytes, start, end, litStart, litEnd, cursorInRow]);
}

/** Returns a byte's ASCII character, or a dot if it isn't printable. */
const characterOf = (hex: string): string =>
  String.fromCharCode(Number.parseInt(hex, 16)).replace(/[^ -~]/, '·');
