/** Puts the `one-pod` package next to the book, so that `npx` can run it from the site. It has no book and no docs. */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { buildTarball, PACKAGE_FILE } from '../src/cli/book/tarball.ts';
import { buildPackage } from './build-package.ts';

/** It runs after the offline copy is listed, which leaves the package out, and before the workshop pack, which has it. */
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
    await buildPackage(folder);
    return await buildTarball(join(import.meta.dirname, '..'), folder);
  } finally {
    await rm(folder, { recursive: true });
  }
}
