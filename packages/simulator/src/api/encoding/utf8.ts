/** Encodes a string as UTF-8. An unpaired half of a UTF-16 surrogate pair becomes U+FFFD. */
export function utf8(text: string): number[] {
  const ascii: number[] = [];
  while (text.charCodeAt(ascii.length) < 0x80) ascii.push(text.charCodeAt(ascii.length));
  if (ascii.length === text.length) return ascii;
  const escaped = encodeURIComponent(text.replace(/\p{Surrogate}/gu, '\ufffd'));
  return [...escaped.matchAll(/%(..)|([\s\S])/g)].map(([, hex, plain]) =>
    hex === undefined ? (plain as string).charCodeAt(0) : Number.parseInt(hex, 16),
  );
}
