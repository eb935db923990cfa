/**
 * The book in the package: the length of a brotli stream, that stream, and another for the editor. Pages share a stream
 * because they have much in common. Its first line lists all paths and sizes as JSON.
 * The server keeps them in memory, so it never writes to node_modules.
 */
import { brotliCompressSync, brotliDecompressSync, constants, crc32 } from 'node:zlib';
import { ON_DEMAND, partsIn } from '../../runtime/assets.ts';
import type { BookFiles } from '../workshop/book-files.ts';

/** Next to the command's code. */
export const ARCHIVE = 'book.br';

/** The editor's scripts have nothing in common with the pages, and only they are worth the slower compression. */
const isEditor = (path: string): boolean => /^_astro\/(?:monaco|ts\.worker).*\.js$/.test(path);
const LENGTH_BYTES = 4;

export function archiveOf(files: ReadonlyMap<string, Uint8Array>): Buffer {
  const [pages = [], editor = []] = [false, true].map((wanted) =>
    [...files].filter(([path]) => isEditor(path) === wanted),
  );
  const sizes = [...pages, ...editor].map(([path, content]) => [path, content.length]);
  const first = compressed(
    [Buffer.from(`${JSON.stringify(sizes)}\n`), ...pages.map(([, content]) => content)],
    9,
  );
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt32BE(first.length);
  return Buffer.concat([
    length,
    first,
    compressed(
      editor.map(([, content]) => content),
      10,
    ),
  ]);
}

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
