/** The files of a built book. Paths start at its root, and use slashes: `3-handoff/score/index.html`. */
import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';

export interface BookFileInfo {
  readonly bytes: number;
  /** A string that changes with the file's content, for ETags and cache keys. */
  readonly version: string;
}

export interface BookFiles {
  /** Returns a file's size and version, or undefined if there's no such file. */
  stat(path: string): Promise<BookFileInfo | undefined>;
  read(path: string): Promise<Buffer>;
}

export const filesIn = (folder: string): BookFiles => ({
  async stat(path) {
    const stats = await stat(join(folder, path)).catch(() => undefined);
    if (!stats?.isFile()) return undefined;
    return {
      bytes: stats.size,
      version: `${stats.size.toString(36)}-${Math.floor(stats.mtimeMs).toString(36)}`,
    };
  },
  read: (path) => readFile(join(folder, path)),
});

/** Adds a file that's generated on the first request, and then cached until `cacheKey` changes. */
export function withGeneratedFile(
  book: BookFiles,
  name: string,
  generate: () => Promise<Buffer>,
  cacheKey = (): string => '',
): BookFiles {
  let lastKey = '';
  let cached: Promise<BookFileInfo & { readonly content: Buffer }> | undefined;
  const getFile = () => {
    const key = cacheKey();
    if (key !== lastKey) [lastKey, cached] = [key, undefined];
    return (cached ??= generate().then(
      (content) => ({
        content,
        bytes: content.length,
        version: createHash('sha256').update(content).digest('hex'),
      }),
      (error: unknown) => {
        // Don't cache a failure, so that the next request tries again.
        cached = undefined;
        throw error;
      },
    ));
  };
  return {
    async stat(path) {
      if (path !== name) return book.stat(path);
      const { bytes, version } = await getFile();
      return { bytes, version };
    },
    read: async (path) => (path === name ? (await getFile()).content : book.read(path)),
  };
}
