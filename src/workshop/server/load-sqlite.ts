type Sqlite = typeof import('node:sqlite');

/**
 * Loads Node's SQLite, or returns undefined if this Node.js has none. Node 22 warns that the module is experimental.
 * An instructor can't do anything about that, so we drop that one warning.
 */
export async function loadSqlite(
  load: () => Promise<Sqlite> = () => import('node:sqlite'),
): Promise<Sqlite | undefined> {
  const { emitWarning } = process;
  process.emitWarning = (warning: string | Error, ...rest: unknown[]): void => {
    if (!String(warning).includes('SQLite is an experimental feature'))
      Reflect.apply(emitWarning, process, [warning, ...rest]);
  };
  try {
    return await load();
  } catch {
    return undefined;
  } finally {
    process.emitWarning = emitWarning;
  }
}
