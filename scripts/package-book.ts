/**
 * Prepares the copy of the book in the npm package. It's extracted from the workshop pack (a zip file), so
 * that copy neither contains the pack nor links to it.
 */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { unzipSync } from 'fflate';
import { createArchive } from '../src/cli/book/archive.ts';
import { PACKAGE_FILE } from '../src/cli/book/tarball.ts';
import { readPackInfo } from '../src/generator/pack/pack.ts';

const BOOK = 'one-pod/book/';

/** Builds the book unless `dist` is up to date, and returns the path of its workshop pack. */
export function buildCurrentPack(): string {
  const { status } = spawnSync(process.execPath, [join(import.meta.dirname, 'astro.ts'), 'build'], {
    // Keep stdout clean, because scripts read the tarball's name from the output of `npm pack`.
    stdio: ['ignore', process.stderr, process.stderr],
    env: { ...process.env, ONE_POD_PAGES: undefined, ONE_POD_PACK: undefined },
  });
  if (status !== 0) throw new Error('The book didn’t build, so there’s no package.');
  return readPackInfo().file;
}

export function archiveOfPack(zip: string): Promise<Buffer> {
  const files = unzipSync(readFileSync(zip), {
    // `from-file` is for opening the book without a server, and `one-pod book` makes the tarball itself.
    filter: ({ name }) =>
      name.startsWith(BOOK) && !name.startsWith(`${BOOK}from-file/`) && name !== BOOK + PACKAGE_FILE,
  });
  return createArchive(
    new Map(
      Object.entries(files).map(([name, content]) => [
        name.slice(BOOK.length),
        gunzipSearchFile(name, content),
      ]),
    ),
  );
}

/**
 * Gunzips Pagefind's search files, which compress better together with the pages. Pagefind reads both forms.
 */
const gunzipSearchFile = (name: string, content: Uint8Array): Uint8Array =>
  /\.pf_(?:fragment|index)$/.test(name) ? gunzipSync(content) : content;
