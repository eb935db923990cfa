import { fileText } from '@one-pod/simulator/api/encoding/file-text.ts';
import { BadInput, checkSize } from './bad-input.ts';

/**
 * Reads the files that the user dropped or picked, and joins them into one manifest. Rejects with BadInput if
 * they're too large, or aren't text.
 */
export async function readManifestFiles(files: readonly Blob[]): Promise<string> {
  // Halve the size for this early check, because a character takes two bytes in UTF-16.
  checkSize(files.reduce((sum, { size }) => sum + size, 0) / 2);
  const texts = await Promise.all(
    files.map(async (file) => fileText(new Uint8Array(await file.arrayBuffer()))),
  );
  const text = texts.join('\n---\n').replace(/\r\n?/g, '\n');
  checkSize(text.length);
  if (text.includes('\0')) throw new BadInput("That file isn't text. Choose a YAML or JSON file.");
  return text;
}
