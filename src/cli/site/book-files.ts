/** The files of a built book. Paths start at its root, and use slashes: `3-handoff/score/index.html`. */
import { createHash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';

export interface AboutFile {
  readonly bytes: number;
  /** Changes when the file does. */
  readonly version: string;
}

export interface BookFiles {
  /** Undefined if there's no such file. */
  about(path: string): Promise<AboutFile | undefined>;
  read(path: string): Promise<Buffer>;
}

export const filesIn = (folder: string): BookFiles => ({
  async about(path) {
    const found = await stat(join(folder, path)).catch(() => undefined);
    if (!found?.isFile()) return undefined;
    return {
      bytes: found.size,
      version: `${found.size.toString(36)}-${Math.floor(found.mtimeMs).toString(36)}`,
    };
  },
  read: (path) => readFile(join(folder, path)),
});

/** Adds a file that's made when it's first requested. */
export function withMadeFile(book: BookFiles, name: string, make: () => Promise<Buffer>): BookFiles {
  let making: Promise<AboutFile & { readonly content: Buffer }> | undefined;
  const made = () =>
    (making ??= make().then((content) => ({
      content,
      bytes: content.length,
      version: createHash('sha256').update(content).digest('hex'),
    })));
  return {
    async about(path) {
      if (path !== name) return book.about(path);
      const { bytes, version } = await made();
      return { bytes, version };
    },
    read: async (path) => (path === name ? (await made()).content : book.read(path)),
  };
}
