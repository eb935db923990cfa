/** Puts the `one-pod` package next to the book, so that `npx` can run it from the site. It has no book and no docs. */
import { copyFile, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import type { AstroIntegration } from 'astro';
import { packTar } from 'modern-tar';
import manifest from '../package.json' with { type: 'json' };
import { PACKAGE_FILE } from '../src/build/book/site.ts';
import { buildPackage } from './build-package.ts';

/** npm's own date for packed files. With it, the same source gives the same checksum in a lockfile. */
const PACKED_AT = new Date('1985-10-26T08:15:00Z');

/** It runs after the workshop pack is made, so that the pack and the package with the book don't contain it. */
export const sitePackage = (): AstroIntegration => ({
  name: 'site-package',
  hooks: {
    'astro:build:done': async ({ dir, logger }) => {
      const tarball = await packageTarball();
      await writeFile(join(fileURLToPath(dir), PACKAGE_FILE), tarball);
      logger.info(`${PACKAGE_FILE} has ${(tarball.length / 1e6).toFixed(1)} MB`);
    },
  },
});

/** It doesn't use `npm pack`, because that command may be what's building the book. */
export async function packageTarball(): Promise<Buffer> {
  const folder = await mkdtemp(join(tmpdir(), 'one-pod-'));
  try {
    const { scripts, allowScripts, devDependencies, imports, ...published } = manifest;
    await buildPackage(join(folder, 'lib'));
    await writeFile(join(folder, 'package.json'), JSON.stringify(published, null, 2));
    await copyFile(join(import.meta.dirname, '../LICENSE'), join(folder, 'LICENSE'));
    const paths = (await readdir(folder, { recursive: true, withFileTypes: true }))
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => relative(folder, join(parentPath, name)).replaceAll('\\', '/'));
    const entries = [];
    for (const path of paths.sort()) {
      const body = await readFile(join(folder, path));
      entries.push({ header: { name: `package/${path}`, size: body.length, mtime: PACKED_AT }, body });
    }
    return gzipSync(await packTar(entries));
  } finally {
    await rm(folder, { recursive: true });
  }
}
