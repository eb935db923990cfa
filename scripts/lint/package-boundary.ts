/** Lint rules for the border between the book and the simulator's package. */
import { importsOf, isCode } from './imports.ts';
import type { Rule, SourceFile } from './tidy.ts';

const PACKAGE = 'packages/simulator/';

/** The number of imports of `@one-pod/simulator/internal/*` outside of tests. It may only go down. */
const INTERNAL_IMPORTS = 158;

/**
 * Matches the programs that swap in a built-in plugin. A card holds the reader's edit at the plugin's path, and
 * only a relative import finds that file.
 */
const SWAPS_PLUGIN = /^content\/cells\/(?:(?:plugins|admission-plugins|authorizers)\/|gate\/rbac\.ts$)/;

export const simulatorDoesNotImportTheBook: Rule = (files) =>
  files
    .filter(({ path }) => path.startsWith(PACKAGE) && isCode(path))
    .flatMap((file) =>
      importsOf(file)
        .filter(({ imported }) => !imported.startsWith(PACKAGE))
        .map(
          ({ imported, line }) =>
            `${file.path}:${line}: imports ${imported}, but the simulator can't import the book`,
        ),
    );

export const bookImportsTheSimulatorByName: Rule = (files) =>
  files
    .filter(
      ({ path }) =>
        !path.startsWith(PACKAGE) && !SWAPS_PLUGIN.test(path) && /\.(?:tsx?|m?js|astro|mdx)$/.test(path),
    )
    .flatMap((file) =>
      importsOf(file)
        .filter(({ imported, specifier }) => imported.startsWith(PACKAGE) && specifier.startsWith('.'))
        .map(
          ({ specifier, line }) =>
            `${file.path}:${line}: imports ${specifier}: use #engine or @one-pod/simulator/…`,
        ),
    );

export const internalImportsDoNotGrow = (
  files: readonly SourceFile[],
  limit = INTERNAL_IMPORTS,
): string[] => {
  const { length } = files
    .filter(({ path }) => /^(?:src|components|content)\//.test(path) && isCode(path))
    .flatMap(importsOf)
    .filter(({ specifier }) => specifier.startsWith('@one-pod/simulator/internal/'));
  return length > limit
    ? [
        `scripts/lint/package-boundary.ts:1: the book has ${length} imports of the simulator's internals, and may have ${limit}: use #engine or a shared folder`,
      ]
    : [];
};
