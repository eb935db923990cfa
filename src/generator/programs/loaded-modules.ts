/** Finds out which of the engine's modules a program loads, so that the build can bundle them together. */
import { relative, sep } from 'node:path';
import type { Plugin } from 'rolldown';

/** The name of the global array that collects the paths of the loaded modules. */
export const LOADED_MODULES = 'onePodLoadedModules';

/**
 * A bundler plugin that makes each engine module add its path, such as `packages/simulator/src/kubectl/cmd/delete.ts`, to
 * the `LOADED_MODULES` array when it's evaluated.
 */
export const listLoadedModules = (root: string): Plugin => ({
  name: 'loaded-modules',
  transform(code, id) {
    const path = relative(root, id).split(sep).join('/');
    if (!/^packages\/simulator\/src\/.*\.ts$/.test(path)) return null;
    return { code: `${code}\n;globalThis.${LOADED_MODULES}?.push(${JSON.stringify(path)});`, map: null };
  },
});
