/** Measures and cuts text by its bytes in UTF-8. */
import { utf8Encoder } from './utf8.ts';

export const utf8Length = (text: string): number => utf8Encoder.encode(text).length;

/** Truncates text to at most `count` bytes, without splitting a character. */
export function firstBytes(text: string, count: number): string {
  if (text.length * 3 <= count) return text;
  return text.slice(0, utf8Encoder.encodeInto(text, new Uint8Array(Math.max(0, count))).read);
}

export const isLongerThan = (text: string, bytes: number): boolean =>
  text.length > bytes || (text.length * 3 > bytes && utf8Length(text) > bytes);
