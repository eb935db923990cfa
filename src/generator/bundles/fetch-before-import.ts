/** A Vite plugin that makes each `import()` fetch its files first. src/browser/base/loading/fetch-first.ts says why. */
import { join } from 'node:path';
import type { Plugin } from 'vite';

const FETCH_FIRST = join(import.meta.dirname, '../../browser/base/loading/fetch-first.ts');
/** Vite wraps each `import()` in a call of this function, with a list of the chunk and its dependencies. */
const HELPER = 'export const __vitePreload =';

export const fetchBeforeImport: Plugin = {
  name: 'one-pod:fetch-before-import',
  apply: 'build',
  applyToEnvironment: ({ name }) => name === 'client',
  config: () => ({
    build: {
      modulePreload: {
        polyfill: false,
        // Vite's list is empty for a chunk without dependencies. It may name Monaco's entry, which is already running.
        resolveDependencies: (chunk, files) =>
          [...new Set([chunk, ...files])].filter((file) => file.startsWith('_astro/')),
      },
    },
  }),
  transform(code, id) {
    if (id !== '\0vite/preload-helper.js') return undefined;
    if (!code.includes(HELPER)) this.error('Vite’s preload helper has changed.');
    return `import { fetchChunks } from ${JSON.stringify(FETCH_FIRST)};
      ${code.replace(HELPER, 'const preloadAndImport =')};
      ${HELPER} async (importChunk, files = [], importerUrl) => {
        await fetchChunks(files.map((file) => new URL(file, importerUrl).href));
        return preloadAndImport(importChunk, files, importerUrl);
      };`;
  },
};
