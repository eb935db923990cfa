/** A program needs Node.js if it imports a `node:` module or an npm package. */
import { isYaml } from './card-text.ts';
import { scanCode } from './scan-code.ts';

/** What the files import that's neither `#engine` nor another file, each once: `['node:http', 'yaml']`. */
export const outsideImports = (files: Readonly<Record<string, string>>): string[] => [
  ...new Set(
    Object.entries(files)
      .flatMap(([file, text]) => (isYaml(file) ? [] : scanCode(text).imports))
      .flatMap(({ path, isType }) => (isType || /^[.#/]/.test(path) ? [] : path)),
  ),
];

/** @param files text by file name, as in a `Program` */
export const needsNode = (files: Readonly<Record<string, string>>): boolean =>
  outsideImports(files).length > 0;
