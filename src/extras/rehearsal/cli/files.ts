/** Reads the files, the folders and the standard input that a command line names. */
import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import type { Readable } from 'node:stream';
import { checkSize } from '../../../explain/manifest/bad-input.ts';
import { readDataFile, readManifestFiles } from '../../../explain/manifest/file-text.ts';
import type { Disk } from '../core/sources/disk.ts';
import { filesOfFolder, readSources, type SourceFile, type Sources } from '../core/sources/sources.ts';

export const STDIN = 'stdin';

/** Converts a path to the absolute POSIX form that `Disk` uses. On Windows, `C:\shop` becomes `/C:/shop`. */
const diskPath = (name: string): string => resolve(name).replaceAll(sep, '/').replace(/^\/?/, '/');
const systemPath = (path: string): string => resolve(path.replace(/^\/(?=[a-z]:\/)/i, ''));

/** Reads the named files and folders, with `-` for stdin. Rejects with BadInput or a file system error. */
export async function readArguments(names: readonly string[]): Promise<Sources> {
  const files: SourceFile[] = [];
  for (const name of names)
    if (name === '-') files.push({ path: STDIN, isFromFolder: false });
    else if ((await stat(name)).isDirectory())
      files.push(...filesOfFolder(diskPath(name), (await listFilesRecursively(name)).map(diskPath)));
    else files.push({ path: diskPath(name), isFromFolder: false });
  const disk: Disk = {
    async read(path) {
      if (path === STDIN) return readManifestFiles([await readBlob(process.stdin)]);
      const stats = await stat(systemPath(path)).catch(() => undefined);
      if (!stats || stats.isDirectory()) return undefined;
      const file = await readBlob(createReadStream(systemPath(path)));
      const isManifest = /\.(?:ya?ml|json)$/i.test(path) || names.some((name) => diskPath(name) === path);
      return isManifest ? readManifestFiles([file]) : readDataFile(file);
    },
    nameOf(path) {
      if (path === STDIN) return STDIN;
      const typed = names.find((name) => diskPath(name) === path);
      return typed ?? (names.some(isAbsolute) ? systemPath(path) : relative('.', systemPath(path)) || '.');
    },
  };
  return readSources(disk, files);
}

async function listFilesRecursively(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  const paths: string[] = [];
  for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    if (entry.name.startsWith('.') || entry.name === 'node_modules') continue;
    const path = join(folder, entry.name);
    paths.push(...(entry.isDirectory() ? await listFilesRecursively(path) : [path]));
  }
  return paths;
}

async function readBlob(stream: Readable): Promise<Blob> {
  const chunks: Buffer<ArrayBuffer>[] = [];
  let size = 0;
  for await (const chunk of stream) {
    // The limit is in characters, and in UTF-16, a character takes two bytes.
    checkSize((size += chunk.length) / 2);
    chunks.push(chunk);
  }
  return new Blob(chunks);
}
