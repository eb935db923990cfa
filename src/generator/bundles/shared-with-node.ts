/**
 * Keeps the engine, the scanner and the runner of programs out of the bundle that renders the pages. Node.js
 * loads them directly, so Vite skips over a thousand modules, and the pages share the integrations' threads and
 * caches.
 */
import { createRequire } from 'node:module';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Plugin } from 'vite';

const root = resolve(import.meta.dirname, '../../..');
const require = createRequire(join(root, 'package.json'));
const sharedPaths = [
  'packages/simulator/src/',
  'src/runtime/scan-code.ts',
  'src/generator/programs/prerender.ts',
].map((path) => join(root, path));

export const sharedWithNode: Plugin = {
  name: 'one-pod:shared-with-node',
  apply: 'build',
  enforce: 'pre',
  applyToEnvironment: ({ name }) => name === 'prerender',
  resolveId: {
    filter: {
      id: /^#engine$|^@one-pod\/simulator\/.*\.ts$|\/simulator\/src\/.*\.ts$|\/(?:prerender|scan-code)\.ts$/,
    },
    handler(specifier, importer = root) {
      const file = /^[#@]/.test(specifier)
        ? require.resolve(specifier)
        : resolve(dirname(importer), specifier);
      const isShared = sharedPaths.some((path) => file.startsWith(path));
      return isShared ? { id: pathToFileURL(file).href, external: true } : undefined;
    },
  },
};
