/** An Astro integration that writes check-release.js. It's bundled separately, because its URL has no hash. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { AstroIntegration } from 'astro';
import { bundleScript } from '../bundles/build-engine.ts';

const entry = join(import.meta.dirname, '../../browser/widgets/release/check-release.ts');

export const releaseCheck = (): AstroIntegration => ({
  name: 'release-check',
  hooks: {
    'astro:build:done': async ({ dir }) =>
      writeFile(new URL('check-release.js', dir), await bundleScript(entry, { format: 'esm', minify: true })),
  },
});
