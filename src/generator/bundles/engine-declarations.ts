/** The engine's public types as declaration files, for the editor's hover, completion and errors. */
import { join, resolve } from 'node:path';
import { isolatedDeclarationSync } from 'rolldown/experimental';
import { withImportPaths } from '../../runtime/scan-code.ts';
import { readText } from '../content/read-text.ts';
import { readWithImports } from '../read-with-imports.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';

const engine = resolve(import.meta.dirname, '../../../packages/simulator/src');

/**
 * Returns the text of `index.d.ts` and of the declaration files that it imports, by path relative to
 * packages/simulator/src. The editor doesn't need the other files, and the plugins' inferred types alone would be
 * megabytes.
 */
export const buildEngineDeclarations = cacheUntilFilesChange(
  (): Readonly<Record<string, string>> =>
    Object.fromEntries(
      Object.entries(readWithImports('index.ts', declarationsOf)).map(([path, text]) => [
        path.replace(/\.ts$/, '.d.ts'),
        withImportPaths(text, (from) => from.replace(/\.ts$/, '.js')),
      ]),
    ),
);

/**
 * Generates one file's declarations with Rolldown, which is 100 times as fast as TypeScript. Throws if an
 * export lacks an explicit type.
 */
function declarationsOf(path: string): string {
  const text = readText(join(engine, path));
  const { code, errors } = isolatedDeclarationSync(path, text, { stripInternal: true });
  const messages = errors.map(({ labels, message }) => {
    const line = text.slice(0, labels[0]?.start ?? 0).split('\n').length;
    return `packages/simulator/src/${path}:${line}: write this type, which the editor needs. ${message}`;
  });
  if (messages.length > 0) throw new Error(messages.join('\n'));
  return code;
}
