/**
 * The book in the package is two brotli streams, after the length of the first. The first has the pages, which compress
 * well together, and the second has the scripts. The first line of the first lists all files' paths and sizes as JSON.
 * The server keeps them in memory, so it never writes to node_modules.
 */
import { brotliCompressSync, brotliDecompressSync, constants, crc32 } from 'node:zlib';
import { ON_DEMAND, partsIn } from '../../runtime/assets.ts';
import type { BookFiles } from '../workshop/book-files.ts';

/** Next to the command's code. */
export const ARCHIVE = 'book.br';

/** Scripts have little in common with the pages, and only they are worth the slower compression. */
const isScript = (path: string): boolean => /\.js$|^runtime\//.test(path);
const LENGTH_BYTES = 4;

export function archiveOf(files: ReadonlyMap<string, Uint8Array>): Buffer {
  const pages = [...files].filter(([path]) => !isScript(path));
  const scripts = [...files].filter(([path]) => isScript(path));
  const sizes = [...pages, ...scripts].map(([path, content]) => [path, content.length]);
  const first = compressed([Buffer.from(`${JSON.stringify(sizes)}\n`), ...contentsOf(pages)], 9);
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32BE(first.length);
  return Buffer.concat([length, first, compressed(contentsOf(scripts), 10)]);
}

const contentsOf = (files: readonly [string, Uint8Array][]): Uint8Array[] =>
  files.map(([, content]) => content);

const compressed = (contents: readonly Uint8Array[], quality: number): Buffer =>
  brotliCompressSync(Buffer.concat(contents), {
    params: {
      [constants.BROTLI_PARAM_QUALITY]: quality,
      // 64 MB, so that the whole book fits.
      [constants.BROTLI_PARAM_LGWIN]: 26,
      [constants.BROTLI_PARAM_LARGE_WINDOW]: true,
    },
  });

export function filesInArchive(archive: Uint8Array): BookFiles {
  const end = LENGTH_BYTES + new DataView(archive.buffer, archive.byteOffset).getUint32(0);
  const params = { [constants.BROTLI_DECODER_PARAM_LARGE_WINDOW]: true };
  const streams = [archive.subarray(LENGTH_BYTES, end), archive.subarray(end)];
  const all = Buffer.concat(streams.map((stream) => brotliDecompressSync(stream, { params })));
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
