/**
 * Creates the workshop pack, a zip with the book and its servers. The build uses this, and so does the class
 * server, for a copy that participants can take home.
 */
import { readdir, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { constants, deflateRaw } from 'node:zlib';
import { unzipSync, Zip, ZipPassThrough } from 'fflate';
import { PACK_ATTRIBUTE } from '../../runtime/site-marks.ts';

/** The zip's path, relative to the book's root. */
export const PACK_FILE = 'one-pod.zip';

/** The folder in the zip that holds all of its files. */
const ROOT = 'one-pod/';

/** How many files are compressed in parallel. It leaves one of libuv's four threads for a server's reads. */
const FILES_AT_ONCE = 3;

export type Contents = Readonly<Record<string, Uint8Array>>;

/**
 * A zip entry that's already compressed with zlib, which saves 3% over fflate and doesn't block the server.
 */
class DeflatedEntry extends ZipPassThrough {
  override compression = 8;
  deflated: Uint8Array<ArrayBuffer> = new Uint8Array();

  protected override process(): void {
    this.ondata(null, this.deflated, true);
  }
}

export async function createZip(contents: Contents): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  const zip = new Zip((error, part) => {
    if (error) throw error;
    parts.push(part);
  });
  const compressed: AsyncIterable<readonly [DeflatedEntry, Uint8Array]> = Readable.from(
    Object.entries(contents),
  ).map(
    async ([name, content]: [string, Uint8Array]) => {
      const file = new DeflatedEntry(ROOT + name);
      // With one chunk for the whole file, zlib's thread doesn't have to wait for this one in between.
      const chunkSize = content.length + constants.Z_MIN_CHUNK;
      file.deflated = await promisify(deflateRaw)(content, { memLevel: 9, chunkSize });
      return [file, content];
    },
    { concurrency: FILES_AT_ONCE },
  );
  for await (const [file, content] of compressed) {
    zip.add(file);
    file.push(content, true);
  }
  zip.end();
  return Buffer.concat(parts);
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
