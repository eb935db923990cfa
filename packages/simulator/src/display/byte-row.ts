import type { ByteRow } from './display.ts';

/** How many bytes of a field are shown at most. */
const BYTES_SHOWN = 7;

/** Builds a hex dump's row for the field from `start` to `end`. `text` is indented by `depth` levels. */
export function byteRow(bytes: Uint8Array, start: number, end: number, depth: number, text: string): ByteRow {
  const shown = bytes.subarray(start, Math.min(end, start + BYTES_SHOWN));
  const digits = Array.from(shown, (byte) => byte.toString(16).padStart(2, '0')).join(' ');
  return {
    offset: start.toString(16).padStart(4, '0'),
    bytes: end - start > BYTES_SHOWN ? `${digits} …` : digits,
    field: `${'  '.repeat(depth)}${text}`,
  };
}
