/** The workshop's zip. The build makes one, and a class's server makes another for participants to take home. */
import { readdir, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { promisify } from 'node:util';
import { deflateRaw } from 'node:zlib';
import { Zip, ZipPassThrough } from 'fflate';
import { PACK_ATTRIBUTE } from '../../runtime/site-marks.ts';

/** Next to the book's title page. */
export const PACK_FILE = 'one-pod.zip';

type Contents = Readonly<Record<string, Uint8Array>>;

/** zlib makes the zip 3% smaller than fflate would, and doesn't block the server. */
class Deflated extends ZipPassThrough {
  override compression = 8;
  deflated: Uint8Array<ArrayBuffer> = new Uint8Array();

  protected override process(): void {
    this.ondata(null, this.deflated, true);
  }
}

export async function zipOf(contents: Contents): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  const zip = new Zip((error, part) => {
    if (error) throw error;
    parts.push(part);
  });
  for (const [name, content] of Object.entries(contents)) {
    const file = new Deflated(`one-pod/${name}`);
    file.deflated = await promisify(deflateRaw)(content, { level: 9, memLevel: 9 });
    zip.add(file);
    file.push(content, true);
  }
  zip.end();
  return Buffer.concat(parts);
}

/** Reads these files and folders of `root`, if they exist. The class's results may be next to them, and stay out. */
export async function contentsOf(root: string, names: readonly string[]): Promise<Contents> {
  const contents: Record<string, Uint8Array> = {};
  for (const entry of await readdir(root, { withFileTypes: true })) {
    if (!names.includes(entry.name)) continue;
    const found = entry.isDirectory()
      ? await readdir(join(root, entry.name), { recursive: true, withFileTypes: true })
      : [entry];
    for (const { parentPath, name } of found.filter((each) => each.isFile())) {
      const path = join(parentPath, name);
      contents[relative(root, path).replaceAll('\\', '/')] = await readFile(path);
    }
  }
  return contents;
}

/** The pack has the site's key and default runtime, so its pages have to know that they aren't on the site. */
export const asInPack = (name: string, content: Buffer): Buffer =>
  name.endsWith('.html')
    ? Buffer.from(content.toString().replace(/<html\b[^>]*/, `$& ${PACK_ATTRIBUTE}`))
    : content;
