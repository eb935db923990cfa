/** Truncates text by bytes, as Go does, even in the middle of a character. */
import { fromUtf8 } from '../../api/encoding/base64-text.ts';

const isContinuationByte = (byte = 0): boolean => (byte & 0xc0) === 0x80;

/** Decodes the first `max` bytes of UTF-8. A character that's cut in the middle becomes U+FFFD. */
export function truncateUtf8(bytes: readonly number[], max: number): string {
  let end = max;
  while (isContinuationByte(bytes[end])) end--;
  return fromUtf8(String.fromCharCode(...bytes.slice(0, end))) + (end < max ? '\ufffd' : '');
}
