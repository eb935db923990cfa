/** Decodes a user's text file: UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. */
import { getBOMEncoding } from './byte-order-mark.js';

/** Declared here because the engine is compiled without the types of Node.js or the DOM. */
declare const TextDecoder: new (
  encoding: string,
  options?: { fatal: boolean },
) => { readonly encoding: string; decode(bytes: Uint8Array, options?: { stream: boolean }): string };

export class EncodingError extends Error {
  override readonly name = 'EncodingError';
  readonly line: number;

  constructor(line: number, file = 'this file') {
    super(`Line ${line} of ${file} isn’t UTF-8 text. Save the file as UTF-8.`);
    this.line = line;
  }
}

/** Decodes a whole file, and strips its byte order mark. Throws an EncodingError if it isn't text. */
export const fileText = (bytes: Uint8Array, file?: string): string => fileDecoder(file)(bytes, false);

/** Like `fileText`, but invalid bytes become U+FFFD. It's for files of which only a part may be needed. */
export const lossyFileText = (bytes: Uint8Array): string =>
  new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8').decode(bytes);

/** Returns the first line that `lossyFileText` couldn't read. UTF-16 without its mark shows up as NULs. */
export function findUnreadableLine(text: string): number | undefined {
  const at = text.search(/[\0\ufffd]/);
  return at < 0 ? undefined : lineAt(text, at);
}

/** Returns a function that decodes one file like `fileText`, chunk by chunk. */
export function fileDecoder(file?: string): (chunk: Uint8Array, hasMore: boolean) => string {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let linesBefore = 0;
  return (chunk, stream) => {
    decoder ??= new TextDecoder(getBOMEncoding(chunk) ?? 'utf-8', { fatal: true });
    let text: string;
    try {
      text = decoder.decode(chunk, { stream });
    } catch {
      // Skip the chunk's start, which may be the rest of a valid character.
      const lossy = new TextDecoder(decoder.encoding).decode(chunk).replace(/^\ufffd+/, '');
      throw new EncodingError(linesBefore + (findUnreadableLine(lossy) ?? 1), file);
    }
    if (text.includes('\0')) throw new EncodingError(linesBefore + lineAt(text, text.indexOf('\0')), file);
    if (stream) linesBefore += lineAt(text, text.length) - 1;
    return text;
  };
}

const lineAt = (text: string, index: number): number => text.slice(0, index).split('\n').length;
