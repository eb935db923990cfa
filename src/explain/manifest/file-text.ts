/** The text of dropped or chosen files, as one manifest. */
import { BadInput, checkSize } from './bad-input.ts';

/** Rejects with BadInput if they're too large, or aren't text. */
export async function textOfFiles(files: readonly Blob[]): Promise<string> {
  // In UTF-16, a character takes two bytes.
  checkSize(files.reduce((sum, { size }) => sum + size, 0) / 2);
  const texts = await Promise.all(
    files.map(async (file) => decoded(new Uint8Array(await file.arrayBuffer()))),
  );
  const text = texts.join('\n---\n').replace(/\r\n?/g, '\n');
  checkSize(text.length);
  if (text.includes('\0')) throw new BadInput("That file isn't text. Choose a YAML or JSON file.");
  return text;
}

/** PowerShell saves UTF-16, and old editors on Windows save Latin-1. */
function decoded(bytes: Uint8Array): string {
  const [first, second] = bytes;
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0))
    return new TextDecoder('utf-16le').decode(bytes);
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0))
    return new TextDecoder('utf-16be').decode(bytes);
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return new TextDecoder('windows-1252').decode(bytes);
  }
}
