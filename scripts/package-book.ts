/** The book for the npm package. It comes out of the workshop pack, so it doesn't contain that pack, or offer it. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { unzipSync } from 'fflate';
import { readPackInfo } from '../src/build/workshop-pack/pack.ts';
import { createArchive } from '../src/cli/book/archive.ts';
import { PACKAGE_FILE } from '../src/cli/book/tarball.ts';

const BOOK = 'one-pod/book/';

/** Builds the book unless `dist` is up to date, and returns the path of its workshop pack. */
export function currentPack(): string {
  const { status } = spawnSync(process.execPath, [join(import.meta.dirname, 'astro.ts'), 'build'], {
    // Scripts read the tarball's name from the standard output of `npm pack`.
    stdio: ['ignore', process.stderr, process.stderr],
    env: { ...process.env, ONE_POD_PAGES: undefined, ONE_POD_PACK: undefined },
  });
  if (status !== 0) throw new Error('The book didn’t build, so there’s no package.');
  return readPackInfo().file;
}

export function archiveOfPack(zip: string): Buffer {
  const files = unzipSync(readFileSync(zip), {
    // `from-file` is for opening the book without a server, and `one-pod book` makes the tarball itself.
    filter: ({ name }) =>
      name.startsWith(BOOK) && !name.startsWith(`${BOOK}from-file/`) && name !== BOOK + PACKAGE_FILE,
  });
  return createArchive(
    new Map(Object.entries(files).map(([name, content]) => [name.slice(BOOK.length), plain(name, content)])),
  );
}

/** Pagefind gzips each of its files, but also reads plain ones. Those have much in common with the pages. */
const plain = (name: string, content: Uint8Array): Uint8Array =>
  /\.pf_(?:fragment|index)$/.test(name) ? gunzipSync(content) : content;
