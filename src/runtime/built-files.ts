/**
 * Finds and rewrites the imports between the engine's built chunks, so that they can be loaded from blob
 * URLs.
 */

/**
 * Rewrites a built file's imports. A static import becomes `url(name)`, and a dynamic one calls the global function
 * named `loader`.
 */
export function relinkChunk(js: string, loader: string, url: (name: string) => string): string {
  return js.replace(chunkImport, (_found, before: string, _quote: string, name: string) =>
    before.endsWith('(') ? `${loader}(${JSON.stringify(name)}` : `${before}${JSON.stringify(url(name))}`,
  );
}

/** Matches a static or dynamic import of a built file, with any kind of quotes. */
const chunkImport = /\b(from\s*|import\s*\(?)\s*(["'`])\.\/(engine[\w.-]*\.js)\2/g;

/** The built files that a built file needs before it can be evaluated. */
export function chunkImports(js: string): string[] {
  return [...js.matchAll(chunkImport)].flatMap(([, before = '', , name = '']) =>
    before.endsWith('(') ? [] : [name],
  );
}
