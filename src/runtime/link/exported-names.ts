/** Finds the names that a module exports. Types are looked up in its source, because stripping removes them. */
import type { Files } from '../card-text.ts';
import { type LinkedModule, resolve } from './linked-module.ts';
import type { ParseError } from './module-syntax.ts';

/** What a module offers: names that exist when a program runs, and names that are types only. */
export interface ExportedNames {
  values: readonly string[];
  types: readonly string[];
}

/** The exports of the modules that have been linked, by file name. */
type Known = ReadonlyMap<string, ExportedNames | undefined>;

/** Returns the names in each match's first group, such as A and C for `type A, B as C`. */
const findNames = (source: string, ...patterns: RegExp[]): string[] =>
  patterns
    .flatMap((pattern) => [...source.matchAll(pattern)])
    .flatMap(
      ([, list = '']) => list.replace(/\/\/.*|\/\*[\s\S]*?\*\//g, '').match(/[\w$]+(?=\s*(?:,|$))/g) ?? [],
    );

const EXPORT_LIST = /(?:^|[;}])[^\S\n]*export\s*(?:type\s*)?\{([^}]*)/gm;

/**
 * Returns the names behind each `export type * from` in a file. They're read from the source, because a file
 * that's only imported for its types is never linked.
 * @param seen the files that have been followed. Within those, a plain `export * from` is followed too.
 */
function findTypeStarNames(file: string, sources: Files, known: Known, seen = new Set<string>()): string[] {
  const stars = (sources[file] ?? '').matchAll(/^\s*export\s*(type\s*)?\*\s*from\s*['"](.+?)['"]/gm);
  return [...stars].flatMap(([, isType, specifier = '']) => {
    const target = resolve(specifier, file);
    if (seen.has(target) || !(isType || seen.has(file))) return [];
    seen.add(target);
    const { values = [], types = [] } = known.get(target) ?? {};
    const declaration = /\bexport\s+(?:(?:declare|abstract|async|const)\s+)*[a-z]+\s+([\w$]+)/g;
    const written = findNames(sources[target] ?? '', declaration, EXPORT_LIST);
    return [...values, ...types, ...written, ...findTypeStarNames(target, sources, known, seen)];
  });
}

/** Returns a module's exports, or undefined if it has `export * from` a package, whose names we don't know. */
export function readExportedNames(
  { file, source, exports, starExports }: LinkedModule,
  known: Known,
  sources: Files,
): ExportedNames | undefined {
  const others = starExports.map((specifier) => known.get(resolve(specifier, file)));
  if (!others.every((other) => other !== undefined)) return undefined;
  const values = [
    ...exports,
    ...others.flatMap((other) => other.values).filter((name) => name !== 'default'),
  ];
  const written = findNames(
    source,
    /(?:^|[;}])[^\S\n]*export\s+(?:declare\s+)?(?:type|interface)\s+(?:\*\s*as\s+)?([\w$]+)/gm,
    EXPORT_LIST,
  ).concat(findTypeStarNames(file, sources, known));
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
