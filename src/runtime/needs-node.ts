/** A program needs Node.js if it imports a `node:` module or an npm package. */
import { isYaml } from './card-text.ts';
import { isEngineImport } from './link/engine-import.ts';
import { scanCode } from './scan-code.ts';

/** Lists the Node.js modules and npm packages that the files import, such as `['node:http', 'yaml']`. */
export const outsideImports = (files: Readonly<Record<string, string>>): string[] => [
  ...new Set(
    Object.entries(files)
      .flatMap(([file, text]) => (isYaml(file) ? [] : scanCode(text).imports))
      .flatMap(({ path, isType }) => (isType || isEngineImport(path) || /^[.#/]/.test(path) ? [] : path)),
  ),
];

export const needsNode = (files: Readonly<Record<string, string>>): boolean =>
  outsideImports(files).length > 0;
