/** Finds the names that a module exports. Types are looked up in its source, because stripping removes them. */
import { type LinkedModule, resolve } from './linked-module.ts';
import type { ParseError } from './module-syntax.ts';

/** What a module offers: names that exist when a program runs, and names that are types only. */
export interface ExportedNames {
  values: readonly string[];
  types: readonly string[];
}

/** Returns the names in each match's first group, such as A and C for `type A, B as C`. */
const findNames = (source: string, ...patterns: RegExp[]): string[] =>
  patterns
    .flatMap((pattern) => [...source.matchAll(pattern)])
    .flatMap(
      ([, list = '']) => list.replace(/\/\/.*|\/\*[\s\S]*?\*\//g, '').match(/[\w$]+(?=\s*(?:,|$))/g) ?? [],
    );

/**
 * Returns a module's exports, or undefined if it has `export * from` a package, whose names we don't know.
 * @param known the exports of the modules that it imports
 */
export function readExportedNames(
  { file, source, exports, starExports }: LinkedModule,
  known: ReadonlyMap<string, ExportedNames | undefined>,
): ExportedNames | undefined {
  const others = starExports.map((specifier) => known.get(resolve(specifier, file)));
  if (!others.every((other) => other !== undefined)) return undefined;
  const values = [
    ...exports,
    ...others.flatMap((other) => other.values).filter((name) => name !== 'default'),
  ];
  const written = findNames(
    source,
    /(?:^|[;}])[^\S\n]*export\s+(?:declare\s+)?(?:type|interface)\s+([\w$]+)/gm,
    /(?:^|[;}])[^\S\n]*export\s*(?:type\s*)?\{([^}]*)/gm,
  );
  const types = [...written, ...others.flatMap((other) => other.types)];
  return { values, types: types.filter((name) => !values.includes(name)) };
}

/**
 * If the error is about a type in a list of exports, as in `interface A {}; export { A }`, returns `js` with
 * that export blanked out. Sucrase only removes it if it may also remove unused imports.
 */
export function withoutExportedType(
  source: string,
  js: string,
  { message, pos }: ParseError,
): string | undefined {
  const name = /^Export '([\w$]+)' is not defined/.exec(message)?.[1];
  const types = findNames(source, /\b(?:type|interface)\s+([\w$]+)/g, /\bimport\s*(?:type\s*)?\{([^}]*)/g);
  if (!name || !types.includes(name)) return undefined;
  const specifier = /^[^\s,}/]+(?:\s+as\s+[^\s,}/]+)?(?:\s|\/\*.*?\*\/)*,?/;
  return js.slice(0, pos) + js.slice(pos).replace(specifier, (text) => text.replace(/./g, ' '));
}
