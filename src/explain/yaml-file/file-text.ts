/** Decodes a YAML file that was saved as UTF-8 or UTF-16, with any style of line endings. */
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
): string | { readonly error: string } {
  const tooLarge = {
    error: `This file is too large. ${nameWithArticle(format)} can have ${format.sizeMax}.`,
  };
  if (input.length > maxInputBytes(format)) return tooLarge;
  const decoded = decodeBytes(input);
  if (decoded === undefined || decoded.includes('\0'))
    return { error: 'This file isn’t text. Save it as UTF-8.' };
  const text = normalizeLineEndings(decoded.replace(/^\uFEFF/, ''));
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

/**
 * Decodes bytes as UTF-8, or as UTF-16 if they start with its byte order mark. Returns undefined if they're
 * invalid.
 */
function decodeBytes(input: Uint8Array | string): string | undefined {
  if (typeof input === 'string') return input;
  // Windows PowerShell writes UTF-16 with a byte order mark: FF FE (little-endian). FE FF is big-endian.
  const encoding = input[0] === 0xff ? 'utf-16le' : input[0] === 0xfe ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(input);
  } catch {
    return undefined;
  }
}
