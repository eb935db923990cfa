/**
 * Creates the workshop pack, a zip with the book and its servers. The build uses this, and so does the class
 * server, for a copy that participants can take home.
 */
import { readdir, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { unzipSync } from 'fflate';
import { ZipFile } from 'yazl';
import { PACK_ATTRIBUTE } from '../../runtime/site-marks.ts';

/** The zip's path, relative to the book's root. */
export const PACK_FILE = 'one-pod.zip';

/** The folder in the zip that holds all of its files. */
const ROOT = 'one-pod/';

export type Contents = Readonly<Record<string, Uint8Array>>;

/** Zips with yazl, which compresses in zlib's threads. fflate would block a class's server for seconds. */
export function createZip(contents: Contents): Promise<Buffer> {
  const zip = new ZipFile();
  // `addBuffer` would start to compress all files at once, which takes over a gigabyte of memory.
  for (const [name, content] of Object.entries(contents))
    zip.addReadStreamLazy(ROOT + name, (provide) => provide(null, Readable.from([content])));
  zip.end();
  return buffer(zip.outputStream);
}

export const readZip = (zip: Uint8Array): Contents =>
  Object.fromEntries(
    Object.entries(unzipSync(zip)).map(([name, content]) => [name.slice(ROOT.length), content]),
  );

/**
 * Reads the named files and folders in `root`, if they exist. Skips everything else, such as a class's
 * results.
 */
export async function readPackFiles(root: string, names: readonly string[]): Promise<Contents> {
  const contents: Record<string, Uint8Array> = {};
  for (const entry of await readdir(root, { withFileTypes: true })) {
    if (!names.includes(entry.name)) continue;
    const entries = entry.isDirectory()
      ? await readdir(join(root, entry.name), { recursive: true, withFileTypes: true })
      : [entry];
    for (const { parentPath, name } of entries.filter((each) => each.isFile())) {
      const path = join(parentPath, name);
      contents[relative(root, path).replaceAll('\\', '/')] = await readFile(path);
    }
  }
  return contents;
}

/**
 * Adds `PACK_ATTRIBUTE` to an HTML file, and leaves other files unchanged. The pack is built with the public
 * site's key and default runtime, so its pages need this marker to tell that they aren't on that site.
 */
export const addPackAttribute = (name: string, content: Buffer): Buffer =>
  name.endsWith('.html')
    ? Buffer.from(content.toString().replace(/<html\b[^>]*/, `$& ${PACK_ATTRIBUTE}`))
    : content;
