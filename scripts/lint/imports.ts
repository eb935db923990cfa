/** Lists the project files that a source file imports, including type-only and dynamic imports. */
import { posix } from 'node:path';
import ts from 'typescript';
import type { SourceFile } from './tidy.ts';

export interface Import {
  /** The imported file's path, relative to the project's root. */
  readonly imported: string;
  /** The path as the import writes it. */
  readonly specifier: string;
  readonly line: number;
}

export const isCode = (path: string): boolean => /\.(?:tsx?|m?js|astro)$/.test(path);

/** Caches each file's imports, because several rules ask for them. */
const cache = new WeakMap<SourceFile, readonly Import[]>();

export function importsOf(file: SourceFile): readonly Import[] {
  const imports = cache.get(file) ?? scanImports(file);
  cache.set(file, imports);
  return imports;
}

function scanImports({ path, text }: SourceFile): Import[] {
  const code = path.endsWith('.astro') ? withoutMarkup(text) : text;
  return ts.preProcessFile(code).importedFiles.flatMap(({ fileName, pos }) => {
    const imported = resolveImport(path, fileName);
    return imported === undefined
      ? []
      : [{ imported, specifier: fileName, line: code.slice(0, pos).split('\n').length }];
  });
}

/** Strips an Astro file down to its frontmatter and scripts, preserving line numbers. */
export const withoutMarkup = (text: string): string =>
  text
    .split(/(^---\r?\n[\s\S]*?\n---|<script\b[^>]*(?<!\/)>[\s\S]*?<\/script>)/)
    .map((part, index) => (index % 2 === 1 ? part : part.replace(/[^\n]/g, '')))
    .join('');

/**
 * Resolves an import to a project path, or to undefined for an npm package. Inside the engine, `#engine`
 * means the plugin API.
 */
function resolveImport(importer: string, specifier: string): string | undefined {
  if (specifier === '#engine')
    return importer.startsWith('packages/simulator/src/')
      ? 'packages/simulator/src/plugin-surface.ts'
      : 'packages/simulator/src/index.ts';
  const exported = /^@one-pod\/simulator(?:\/internal)?(?:\/(.+))?$/.exec(specifier);
  if (exported) {
    const path = exported[1] ?? 'index.ts';
    return posix.join('packages/simulator', /^(?:node\/|tests\/|vitest)/.test(path) ? '' : 'src', path);
  }
  return specifier.startsWith('.') ? posix.join(posix.dirname(importer), specifier) : undefined;
}
