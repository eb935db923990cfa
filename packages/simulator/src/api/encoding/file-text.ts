/** Decodes a user's text file as UTF-8, UTF-16 (PowerShell) or Windows-1252 (old Windows editors). */

/** Declared here because the engine is compiled without the types of Node.js or the DOM. */
declare const TextDecoder: new (
  encoding: string,
  options?: { fatal: boolean },
) => { decode(bytes: Uint8Array, options?: { stream: boolean }): string };

/** Decodes a whole file, and strips its byte order mark. */
export const fileText = (bytes: Uint8Array): string => fileDecoder()(bytes, false);

/** Returns a function that decodes one file, chunk by chunk. */
export function fileDecoder(): (chunk: Uint8Array, hasMore: boolean) => string {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  return (chunk, stream) => {
    const [first, second] = chunk;
    // Detect UTF-16 by its byte order mark, or else by the zero high byte of an ASCII first character.
    const encoding =
      first === 0xfe || (first === 0 && second)
        ? 'utf-16be'
        : first === 0xff || (first && second === 0)
          ? 'utf-16le'
          : 'utf-8';
    decoder ??= new TextDecoder(encoding, { fatal: encoding === 'utf-8' });
    try {
      return decoder.decode(chunk, { stream });
    } catch {
      decoder = new TextDecoder('windows-1252');
      return decoder.decode(chunk);
    }
  };
}
