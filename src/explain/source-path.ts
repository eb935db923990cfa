/**
 * Returns the address of a file or folder of the engine's source, from the book's root. `path` is relative to
 * packages/simulator/src. A file is on its folder's page, as in `source/trace/#steps.ts:L27`.
 */
export function sourcePath(path: string, line?: number): string {
  const [, folder = '', file] = /^(.*\/)?([^/]+\.\w+)$/.exec(path) ?? [];
  if (!file) return `source/${path}/`.replace(/\/+$/, '/');
  return `source/${folder}#${file}${line ? `:L${line}` : ''}`;
}
