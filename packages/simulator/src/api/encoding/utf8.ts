/** Converts between text and UTF-8. */

/** Declared here because the engine is compiled without the types of Node.js or the DOM. */
declare const TextEncoder: new () => {
  encode(text: string): Uint8Array;
  encodeInto(text: string, bytes: Uint8Array): { read: number };
};
declare const TextDecoder: new (label: string, options: object) => { decode(bytes: Uint8Array): string };

export const utf8Encoder: InstanceType<typeof TextEncoder> = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Encodes a string as UTF-8. An unpaired half of a UTF-16 surrogate pair becomes U+FFFD. */
export const utf8 = (text: string): number[] => Array.from(utf8Encoder.encode(text));

/** Decodes UTF-8, and keeps a byte order mark. Returns undefined if the bytes are invalid. */
export function decodeUtf8(bytes: Uint8Array): string | undefined {
  try {
    return decoder.decode(bytes);
  } catch {
    return undefined;
  }
}
