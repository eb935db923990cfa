/** The package without its book and docs. Every copy of the book serves it, so that `npx` can run it from there. */
import { readdir, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { packTar } from 'modern-tar';
import { type BookFiles, withMadeFile } from '../site/book-files.ts';
import { ARCHIVE } from './archive.ts';

/** Next to the book's title page. */
export const PACKAGE_FILE = 'one-pod.tgz';

/** npm's own date for packed files. With it, the same source gives the same checksum in a lockfile. */
const PACKED_AT = new Date('1985-10-26T08:15:00Z');

/** `root` has package.json and LICENSE, and `lib` has the bundled code. */
export async function tarballOf(root: string, lib = join(root, 'lib')): Promise<Buffer> {
  const { scripts, allowScripts, devDependencies, imports, ...published } = JSON.parse(
    await readFile(join(root, 'package.json'), 'utf8'),
  );
  const paths = (await readdir(lib, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile() && entry.name !== ARCHIVE)
    .map(({ parentPath, name }) => relative(lib, join(parentPath, name)).replaceAll('\\', '/'));
  const files = new Map([['LICENSE', await readFile(join(root, 'LICENSE'))]]);
  for (const path of paths.sort()) files.set(`lib/${path}`, await readFile(join(lib, path)));
  files.set('package.json', Buffer.from(JSON.stringify(published, null, 2)));
  const entries = [...files].map(([path, body]) => ({
    header: { name: `package/${path}`, size: body.length, mtime: PACKED_AT },
    body,
  }));
  return gzipSync(await packTar(entries));
}

/** The installed package packs itself on the first request, so it doesn't have to carry its code twice. */
export const withTarball = (book: BookFiles, root: string): BookFiles =>
  withMadeFile(book, PACKAGE_FILE, () => tarballOf(root));
