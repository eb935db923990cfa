import { type EncodingError, fileText, lossyFileText } from '@one-pod/simulator/api/encoding/file-text.ts';
import { normalizeLineEndings } from '../../runtime/line-endings.ts';
import { BadInput, checkSize } from './bad-input.ts';

/**
 * Reads the files that the user dropped or picked, and joins them into one manifest. Rejects with BadInput if
 * they're too large, or aren't text.
 */
export async function readManifestFiles(files: readonly Blob[]): Promise<string> {
  // Halve the size for this early check, because a character takes two bytes in UTF-16.
  checkSize(files.reduce((sum, { size }) => sum + size, 0) / 2);
  const texts = await Promise.all(
    files.map(async (file) => {
      const bytes = new Uint8Array(await file.arrayBuffer());
      try {
        return fileText(bytes, file instanceof File ? file.name : undefined);
      } catch (error) {
        throw new BadInput((error as EncodingError).message);
      }
    }),
  );
  const text = texts.join('\n---\n').replace(/\r\n?/g, '\n');
  checkSize(text.length);
  return text;
}

/**
 * Reads a file that only a Kustomize generator would use. Kustomize takes any bytes, such as Java's
 * properties in Latin-1. A binary file counts as empty, since no simulated app reads it.
 */
export async function readDataFile(file: Blob): Promise<string> {
  const text = lossyFileText(new Uint8Array(await file.arrayBuffer()));
  return text.includes('\0') ? '' : normalizeLineEndings(text);
}
