/** Built files of the engine, ready to be loaded from blobs. */

/**
 * A built file's text. Its static imports of other built files become `url(name)`, and what it imports on demand is
 * asked of `loader`, a global function that takes the file's name.
 */
export function relinkChunk(js: string, loader: string, url: (name: string) => string): string {
  return js.replace(chunkImport, (_found, before: string, _quote: string, name: string) =>
    before.endsWith('(') ? `${loader}(${JSON.stringify(name)}` : `${before}${JSON.stringify(url(name))}`,
  );
}

/** An import of a built file, static or on demand, in whichever quotes the bundler writes. No other text is like it. */
const chunkImport = /\b(from\s*|import\s*\(?)\s*(["'`])\.\/(engine[\w.-]*\.js)\2/g;

/** The built files that a built file needs before it can be evaluated. */
export function chunkImports(js: string): string[] {
  return [...js.matchAll(chunkImport)].flatMap(([, before = '', , name = '']) =>
    before.endsWith('(') ? [] : [name],
  );
}
