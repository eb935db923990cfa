/**
 * Packs and unpacks the built book for the npm package. The archive is one brotli stream: a line of JSON with
 * every file's path and size, then the files in that order. It's unpacked in memory, so the server never
 * writes to node_modules.
 */
import { brotliCompressSync, brotliDecompressSync, constants, crc32 } from 'node:zlib';
import { ON_DEMAND, parseParts } from '../../runtime/assets.ts';
import type { BookFiles } from '../site/book-files.ts';

/** The archive's file name. It's in the same folder as the bundled CLI. */
export const ARCHIVE = 'book.br';

export function createArchive(files: ReadonlyMap<string, Uint8Array>): Buffer {
  const sizes = [...files].map(([path, content]) => [path, content.length]);
  return brotliCompressSync(Buffer.concat([Buffer.from(`${JSON.stringify(sizes)}\n`), ...files.values()]), {
    params: {
      // Quality 9 makes the file about a tenth larger, and 11 takes much longer.
      [constants.BROTLI_PARAM_QUALITY]: 10,
      // A 64 MB compression window, so that the whole book fits.
      [constants.BROTLI_PARAM_LGWIN]: 26,
      [constants.BROTLI_PARAM_LARGE_WINDOW]: true,
    },
  });
}

export function readArchive(archive: Uint8Array): BookFiles {
  const all = brotliDecompressSync(archive, {
    params: { [constants.BROTLI_DECODER_PARAM_LARGE_WINDOW]: true },
  });
  let start = all.indexOf('\n') + 1;
  const files = new Map<string, Buffer>();
  for (const [path, bytes] of JSON.parse(all.toString('utf8', 0, start)) as [string, number][]) {
    files.set(path, all.subarray(start, start + bytes));
    start += bytes;
  }
  // Split the engine's on-demand parts into separate files, as unpack-parts.ts does for the workshop pack.
  const packed = [...files.keys()].find((path) => path.endsWith(`/${ON_DEMAND}`)) ?? '';
  for (const [name, text] of Object.entries(parseParts(String(files.get(packed) ?? '{}'))))
    files.set(packed.replace(ON_DEMAND, name), Buffer.from(text));
  const version = crc32(archive).toString(36);
  return {
    async stat(path) {
      const content = files.get(path);
      return content && { bytes: content.length, version };
    },
    read: async (path) => files.get(path) ?? Promise.reject(new Error(`The book has no ${path}`)),
  };
}
