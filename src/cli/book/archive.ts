/**
 * Packs and unpacks the built book for the npm package, as a tar file that's compressed with Brotli. It's
 * unpacked in memory, so the server never writes to node_modules.
 */
import { brotliCompressSync, brotliDecompressSync, constants, crc32 } from 'node:zlib';
import { packTar, unpackTar } from 'modern-tar';
import { ON_DEMAND, parseParts } from '../../runtime/assets.ts';
import type { BookFiles } from '../site/book-files.ts';

/** The archive's file name. It's in the same folder as the bundled CLI. */
export const ARCHIVE = 'book.br';

export async function createArchive(files: ReadonlyMap<string, Uint8Array>): Promise<Buffer> {
  const entries = [...files].map(([name, body]) => ({
    header: { name, size: body.length, mtime: new Date(0) },
    body,
  }));
  return brotliCompressSync(await packTar(entries), {
    params: {
      // Quality 9 makes the file about a tenth larger, and 11 takes much longer.
      [constants.BROTLI_PARAM_QUALITY]: 10,
      // A 64 MB compression window, so that the whole book fits.
      [constants.BROTLI_PARAM_LGWIN]: 26,
      [constants.BROTLI_PARAM_LARGE_WINDOW]: true,
    },
  });
}

export async function readArchive(archive: Uint8Array): Promise<BookFiles> {
  const tar = brotliDecompressSync(archive, {
    params: { [constants.BROTLI_DECODER_PARAM_LARGE_WINDOW]: true },
  });
  const entries = await unpackTar(tar);
  const files = new Map<string, Buffer>(
    entries.map(({ header, data = [] }) => [header.name, Buffer.from(data)]),
  );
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
