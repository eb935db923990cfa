/** Reads the project's own files the same way, whichever editor or checkout wrote them. */
import { existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Plugin } from 'vite';

/** Strips a byte order mark, and converts CRLF line endings to LF. */
export const normalizeText = (text: string): string => text.replace(/^\uFEFF/, '').replaceAll('\r\n', '\n');

export function readText(file: string): string {
  if (!existsSync(file))
    throw new Error(
      `There's no file ${relative('.', file)}. Create it, or correct the name where it's used.`,
    );
  return normalizeText(readFileSync(file, 'utf8'));
}

/** A Vite plugin that applies `normalizeText` to imported MDX files and `?raw` imports. */
export const normalizeImportedText: Plugin = {
  name: 'imported-text',
  enforce: 'pre',
  load: {
    filter: { id: /\.mdx$|\?raw$/ },
    handler(id) {
      if (id.endsWith('.mdx')) return readText(id);
      const file = id.slice(0, -'?raw'.length);
      this.addWatchFile(file);
      return { code: `export default ${JSON.stringify(readText(file))};`, moduleType: 'js' };
    },
  },
};
