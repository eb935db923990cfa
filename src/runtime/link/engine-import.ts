/** The names under which a reader's program can import the engine. */
export const ENGINE = '#engine';

/** The book's own name, the npm package's, and the workspace's. npm's registry has neither package. */
export const ENGINE_IMPORTS: readonly string[] = [ENGINE, 'one-pod', '@one-pod/simulator'];

/** Whether this imports the engine. A subpath or a version counts too, so that npm never gets these names. */
export const isEngineImport = (specifier: string): boolean =>
  ENGINE_IMPORTS.some(
    (name) => specifier.startsWith(name) && /^(?:$|[/@])/.test(specifier.slice(name.length)),
  );
