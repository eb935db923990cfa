/**
 * Builds an npm tarball of this package, without the book and the docs. Every copy of the book serves the
 * tarball, so that `npx` can run the CLI from its URL.
 */
import { readdir, readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { packTar } from 'modern-tar';
import { type BookFiles, withGeneratedFile } from '../site/book-files.ts';
import { ARCHIVE } from './archive.ts';

/** The tarball's file name, at the root of the site. */
export const PACKAGE_FILE = 'one-pod.tgz';

/** The fixed timestamp that npm gives packed files, so that the same source has the same checksum. */
const PACKED_AT = new Date('1985-10-26T08:15:00Z');

/** Builds the tarball from package.json and LICENSE in `root`, and the bundled code in `lib`. */
export async function buildTarball(root: string, lib = join(root, 'lib')): Promise<Buffer> {
  const { scripts, devDependencies, imports, ...published } = JSON.parse(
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

/**
 * Adds the tarball to the book's files. It's built on the first request, so that the installed package
 * doesn't contain its code twice.
 */
export const withTarball = (book: BookFiles, root: string): BookFiles =>
  withGeneratedFile(book, PACKAGE_FILE, () => buildTarball(root));
