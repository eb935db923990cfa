/** Measures and cuts text by its bytes in UTF-8, without encoding it. */

const widthOf = (code: number): number => (code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4);

export function utf8Length(text: string): number {
  let bytes = text.length;
  for (const [char] of text.matchAll(/\P{ASCII}/gu)) bytes += widthOf(char.codePointAt(0) ?? 0) - char.length;
  return bytes;
}

/** Truncates text to at most `count` bytes, without splitting a character. */
export function firstBytes(text: string, count: number): string {
  if (text.length * 3 <= count) return text;
  let bytes = 0;
  let end = 0;
  for (const char of text) {
    bytes += widthOf(char.codePointAt(0) ?? 0);
    if (bytes > count) break;
    end += char.length;
  }
  return text.slice(0, end);
}

export const isLongerThan = (text: string, bytes: number): boolean =>
  text.length > bytes || (text.length * 3 > bytes && utf8Length(text) > bytes);
