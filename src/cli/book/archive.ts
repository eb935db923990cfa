/**
 * The book in the package is one brotli stream. Its first line lists all files' paths and sizes as JSON, and the files
 * follow in that order. The server keeps them in memory, so it never writes to node_modules.
 */
import { brotliCompressSync, brotliDecompressSync, constants, crc32 } from 'node:zlib';
import { ON_DEMAND, partsIn } from '../../runtime/assets.ts';
import type { BookFiles } from '../site/book-files.ts';

/** Next to the command's code. */
export const ARCHIVE = 'book.br';

export function archiveOf(files: ReadonlyMap<string, Uint8Array>): Buffer {
  const sizes = [...files].map(([path, content]) => [path, content.length]);
  return brotliCompressSync(Buffer.concat([Buffer.from(`${JSON.stringify(sizes)}\n`), ...files.values()]), {
    params: {
      // Quality 9 makes the file about a tenth larger, and 11 takes much longer.
      [constants.BROTLI_PARAM_QUALITY]: 10,
      // 64 MB, so that the whole book fits.
      [constants.BROTLI_PARAM_LGWIN]: 26,
      [constants.BROTLI_PARAM_LARGE_WINDOW]: true,
    },
  });
}

export function filesInArchive(archive: Uint8Array): BookFiles {
  const all = brotliDecompressSync(archive, {
    params: { [constants.BROTLI_DECODER_PARAM_LARGE_WINDOW]: true },
  });
  let start = all.indexOf('\n') + 1;
  const files = new Map<string, Buffer>();
  for (const [path, bytes] of JSON.parse(all.toString('utf8', 0, start)) as [string, number][]) {
    files.set(path, all.subarray(start, start + bytes));
    start += bytes;
  }
  // As unpack-parts.ts does for the workshop pack.
  for (const [name, text] of Object.entries(partsIn(String(files.get(`runtime/${ON_DEMAND}`) ?? '{}'))))
    files.set(`runtime/${name}`, Buffer.from(text));
  const version = crc32(archive).toString(36);
  return {
    async about(path) {
      const content = files.get(path);
      return content && { bytes: content.length, version };
    },
    read: async (path) => files.get(path) ?? Promise.reject(new Error(`The book has no ${path}`)),
  };
}
