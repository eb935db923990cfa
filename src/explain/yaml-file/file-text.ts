/** Decodes a YAML file that was saved as UTF-8 or UTF-16, with any style of line endings. */
import { type EncodingError, fileText } from '@one-pod/simulator/api/encoding/file-text.ts';
import { normalizeLineEndings } from '../../runtime/line-endings.ts';
import { type FileFormat, nameWithArticle } from './file-format.ts';

/**
 * Returns the size above which an input is rejected without being decoded. `bytesMax` applies to UTF-8 with
 * LF line endings. As UTF-16 with CRLF, the same text can be four times as large, plus a 2-byte byte order
 * mark.
 */
export const maxInputBytes = ({ bytesMax }: FileFormat): number => 4 * bytesMax + 2;

/**
 * Decodes a file, strips its byte order mark, and normalizes its line endings to LF. Returns `{ error }` if
 * the file is too large or isn't text. Doesn't parse the YAML.
 */
export function decodeTextFile(
  input: Uint8Array | string,
  format: FileFormat,
): string | { readonly error: string; readonly line?: number } {
  const tooLarge = {
    error: `This file is too large. ${nameWithArticle(format)} can have ${format.sizeMax}.`,
  };
  if (input.length > maxInputBytes(format)) return tooLarge;
  let text: string;
  try {
    text = normalizeLineEndings(
      fileText(typeof input === 'string' ? new TextEncoder().encode(input) : input),
    );
  } catch (error) {
    const { message, line } = error as EncodingError;
    return { error: message, line };
  }
  return new TextEncoder().encode(text).length > format.bytesMax ? tooLarge : text;
}

/** Reads a file that the user picked or dropped in the browser, and decodes it with `decodeTextFile`. */
export async function readPickedFile(
  file: Blob,
  format: FileFormat,
): Promise<ReturnType<typeof decodeTextFile>> {
  // One byte past the limit is enough to detect an oversized file without loading all of it.
  const start = await file.slice(0, maxInputBytes(format) + 1).arrayBuffer();
  return decodeTextFile(new Uint8Array(start), format);
}
