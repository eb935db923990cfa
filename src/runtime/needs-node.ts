/**
 * A program needs Node.js if it imports a `node:` module or an npm package. This file is in the first download, so it
 * uses no parser.
 */
import { isYaml } from './card-text.ts';

/**
 * `import … from 'x'`, `export … from 'x'` and `import 'x'` at the beginning of a line, and `import('x')`. Imports of
 * types don't exist when the program runs, and `#engine` and other files begin with a sign.
 */
const imports =
  /^(?:[ \t]*(?:im|ex)port\b(?!\s+type\b)(?:[^'"`;]*\bfrom)?|(?!\s*(?:\/\/|\*)).*\bimport\()\s*['"]([^.#/'"\n][^'"\n]*)/gm;

/** What the files import that's neither `#engine` nor another file, each once: `['node:http', 'yaml']`. */
export const outsideImports = (files: Readonly<Record<string, string>>): string[] => [
  ...new Set(
    Object.entries(files).flatMap(([file, text]) =>
      isYaml(file) ? [] : [...text.matchAll(imports)].map(([, name = '']) => name),
    ),
  ),
];

/** @param files text by file name, as in a `Program` */
export const needsNode = (files: Readonly<Record<string, string>>): boolean =>
  outsideImports(files).length > 0;
