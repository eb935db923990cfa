/** The text of a YAML file, however it was saved. */
import { anyFileOf, type FileFormat } from './file-format.ts';

/** A longer input is refused unread. A format's limit is for UTF-8, and UTF-16 with \r\n can take four times as much. */
export const readBytesMaxOf = ({ bytesMax }: FileFormat): number => 4 * bytesMax + 2;

/** The text without a byte order mark, and with \n between its lines. Or else why the file can't be read, whatever it says. */
export function textOfFile(
  input: Uint8Array | string,
  format: FileFormat,
): string | { readonly error: string } {
  const tooLarge = { error: `This file is too large. ${anyFileOf(format)} can have ${format.sizeMax}.` };
  if (input.length > readBytesMaxOf(format)) return tooLarge;
  const text = decoded(input)
    ?.replace(/^\uFEFF/, '')
    .replace(/\r\n?/g, '\n');
  if (text === undefined || text.includes('\0')) return { error: 'This file isn’t text. Save it as UTF-8.' };
  return new TextEncoder().encode(text).length > format.bytesMax ? tooLarge : text;
}

/** The same for a file that was picked or dropped in a browser. Only the start of a huge file is read. */
export async function textOfPickedFile(
  file: Blob,
  format: FileFormat,
): Promise<ReturnType<typeof textOfFile>> {
  const start = await file.slice(0, readBytesMaxOf(format) + 1).arrayBuffer();
  return textOfFile(new Uint8Array(start), format);
}

/** Windows PowerShell writes UTF-16, with a byte order mark. */
function decoded(input: Uint8Array | string): string | undefined {
  if (typeof input === 'string') return input;
  const encoding = input[0] === 0xff ? 'utf-16le' : input[0] === 0xfe ? 'utf-16be' : 'utf-8';
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(input);
  } catch {
    return undefined;
  }
}
