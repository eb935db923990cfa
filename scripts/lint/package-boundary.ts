/** Lint rules for the border between the book and the simulator's package. */
import { readFileSync } from 'node:fs';
import { importsOf, isCode } from './imports.ts';
import type { Rule, SourceFile } from './tidy.ts';

const PACKAGE = 'packages/simulator/';

const INTERNAL = '@one-pod/simulator/internal/';
/** The simulator's internal modules that the book's source may import, one per line. Never add to this list. */
const ALLOWED_INTERNALS = 'scripts/lint/allowed-internals.list';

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

/** Reports each import of an internal module that isn't listed, and each listed module that's never imported. */
export function internalImportsAreListed(
  files: readonly SourceFile[],
  allowed = readFileSync(ALLOWED_INTERNALS, 'utf8').trim().split(/\r?\n/),
): string[] {
  const imports = files
    .filter(({ path }) => /^(?:src|components|content)\//.test(path) && isCode(path))
    .flatMap((file) =>
      importsOf(file)
        .filter(({ specifier }) => specifier.startsWith(INTERNAL))
        .map(({ specifier, line }) => ({
          place: `${file.path}:${line}`,
          name: specifier.slice(INTERNAL.length),
        })),
    );
  const unlisted = imports
    .filter(({ name }) => !allowed.includes(name))
    .map(
      ({ place, name }) => `${place}: ${name} is internal to the simulator: use #engine or a shared folder`,
    );
  const unused = allowed.flatMap((listed, index) =>
    imports.some(({ name }) => name === listed)
      ? []
      : `${ALLOWED_INTERNALS}:${index + 1}: the book doesn't import ${listed}, so remove it from the list`,
  );
  return [...unlisted, ...unused];
}
