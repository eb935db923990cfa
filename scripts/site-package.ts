/** Puts the `one-pod` package next to the book, so that `npx` can run it from the site. It has no book and no docs. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { buildTarball, PACKAGE_FILE } from '../src/cli/book/tarball.ts';
import { buildPackage } from './build-package.ts';

/**
 * An Astro integration that writes the tarball. It must run after the offline copy's files are listed, and
 * before the workshop pack is built, because only the pack should include the tarball.
 */
export function sitePackage(): AstroIntegration {
  let packing: Promise<Buffer>;
  return {
    name: 'site-package',
    hooks: {
      // Start early, so that the bundler's threads work while the search index is built.
      'astro:build:generated': () => {
        packing = packageTarball();
      },
      'astro:build:done': async ({ dir, logger }) => {
        const tarball = await packing;
        await writeFile(join(fileURLToPath(dir), PACKAGE_FILE), tarball);
        logger.info(`${PACKAGE_FILE} has ${(tarball.length / 1e6).toFixed(1)} MB`);
      },
    },
  };
}

/** Builds the package's tarball. Avoids `npm pack`, because that command may have started this build. */
export async function packageTarball(): Promise<Buffer> {
  const folder = await mkdtemp(join(tmpdir(), 'one-pod-'));
  try {
    await buildPackage(folder);
    return await buildTarball(join(import.meta.dirname, '..'), folder);
  } finally {
    await rm(folder, { recursive: true });
  }
}
