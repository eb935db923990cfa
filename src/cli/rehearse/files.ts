/** Reads files, folders and standard input as one manifest. */
import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { BadInput, checkSize } from '../../explain/manifest/bad-input.ts';
import { textOfFiles } from '../../explain/manifest/file-text.ts';
import { partsOf } from '../../explain/manifest/read.ts';

export interface Sources {
  readonly text: string;
  /** Such as `app.yaml:12`. */
  nameLine(number: number): string;
}

/** Rejects with BadInput. */
export async function readSources(paths: readonly string[]): Promise<Sources> {
  const files: { name: string; firstLine: number; text: string }[] = [];
  let [firstLine, size] = [1, 0];
  for (const path of paths) {
    const isFolder = path !== '-' && (await stat(path)).isDirectory();
    for (const name of isFolder ? await manifestsIn(path) : [path]) {
      const { text, parts } = await readOne(name);
      // A folder may also have a kustomization, a chart's values or other settings.
      const kinds = parts.map(({ value }) => Object(value).kind);
      if (isFolder && !kinds.some((kind) => kind && kind !== 'Kustomization')) continue;
      checkSize((size += text.length));
      files.push({ name: name === '-' ? 'stdin' : name, firstLine, text });
      firstLine += text.split('\n').length + 1;
    }
  }
  if (files.length === 0) throw new BadInput(`There's no manifest in ${paths.join(', ')}.`);
  return {
    text: files.map(({ text }) => text).join('\n---\n'),
    nameLine(number) {
      const file = files.findLast((each) => each.firstLine <= number);
      return `${file?.name}:${number - (file?.firstLine ?? 1) + 1}`;
    },
  };
}

async function manifestsIn(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  const found: string[] = [];
  for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
    if (entry.name.startsWith('.') || entry.name === 'node_modules') continue;
    const path = join(folder, entry.name);
    if (entry.isDirectory()) found.push(...(await manifestsIn(path)));
    else if (/\.(?:ya?ml|json)$/i.test(entry.name)) found.push(path);
  }
  return found;
}

async function readOne(name: string): Promise<ReturnType<typeof partsOf>> {
  try {
    // In UTF-16, a character takes two bytes.
    if (name !== '-') checkSize((await stat(name)).size / 2);
    const chunks = name === '-' ? await standardInput() : [await readFile(name)];
    return partsOf(await textOfFiles([new Blob(chunks)]));
  } catch (error) {
    throw error instanceof BadInput
      ? new BadInput(`${name === '-' ? 'stdin' : name}: ${error.message}`, error.quote)
      : error;
  }
}

async function standardInput(): Promise<Buffer<ArrayBuffer>[]> {
  const chunks: Buffer<ArrayBuffer>[] = [];
  let size = 0;
  for await (const chunk of process.stdin) {
    checkSize((size += chunk.length) / 2);
    chunks.push(chunk);
  }
  return chunks;
}
