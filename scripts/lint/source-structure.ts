/** Lint rules for imports between the parts of src. engine-structure.ts covers imports within the engine. */
import { importsOf, isCode } from './imports.ts';
import type { Rule, SourceFile } from './tidy.ts';

const SIMULATOR = 'packages/simulator';
const CORE = [SIMULATOR, 'src/runtime', 'src/compact', 'src/explain'];

/** The allowed imports of the CLI's entry points, which also load the workshop and the extras. */
const COMMAND_ENTRY = [...CORE, 'src/cli', 'src/workshop', 'src/extras', 'package.json'];

/** The allowed imports of the build, which renders pages with the same code that updates them in the browser. */
const SITE = [...COMMAND_ENTRY, 'src/browser', 'src/generator', 'components', 'content'];

/**
 * What each part may import besides itself. A file belongs to the first part that contains it. No part imports
 * from `scripts` or `tests`.
 */
const mayImport: Readonly<Record<string, readonly string[]>> = {
  'src/runtime': [SIMULATOR],
  'src/compact/driver': [SIMULATOR, 'src/runtime', 'src/compact'],
  'src/compact/chapters': [SIMULATOR, 'src/compact', 'src/compact/cluster', 'src/compact/driver'],
  // Readers open these modules in a card, and shouldn't need the engine or the driver to understand them.
  'src/compact/cluster': ['src/compact'],
  // Readers download these modules, and run them without the rest of the project.
  'src/compact': [],
  'src/explain': [SIMULATOR, 'src/runtime', 'src/compact'],
  'src/cli/main.ts': COMMAND_ENTRY,
  'src/cli/book/command.ts': COMMAND_ENTRY,
  'src/cli': [...CORE, 'package.json'],
  // The Lab starts with programs from the book.
  'src/browser': [...CORE, 'content/cells', 'package.json'],
  'src/extras/rehearsal': [...CORE, 'src/cli', 'src/browser', 'package.json'],
  // An instructor can hide mysteries and add their own, which the class server checks.
  'src/extras/mysteries': [...CORE, 'src/cli', 'src/browser', 'src/workshop/client'],
  'src/workshop': [...CORE, 'src/cli', 'src/browser', 'src/extras/mysteries/core', 'package.json'],
  'src/generator': SITE,
  'src/content.config.ts': SITE,
  'src/layouts': SITE,
  'src/pages': [...SITE, 'src/layouts'],
};

const isIn = (path: string, part: string): boolean => path === part || path.startsWith(`${part}/`);

const partOf = (path: string): string =>
  Object.keys(mayImport).find((each) => isIn(path, each)) ?? path.split('/', 2).join('/');

export const sourceImportsAreAllowed: Rule = (files) =>
  files.flatMap((file) => {
    const { path } = file;
    if (!isIn(path, 'src') || !isCode(path)) return [];
    const part = partOf(path);
    const allowed = mayImport[part];
    if (!allowed) return `${path}:1: ${part} needs a place in the table (scripts/lint/source-structure.ts)`;
    // For the parts of src/compact, `src/compact` only stands for the modules at its top.
    const belongsTo = isIn(path, 'src/compact')
      ? (imported: string, other: string) => partOf(imported) === other
      : isIn;
    return importsOf(file)
      .filter(({ imported }) => ![part, ...allowed].some((other) => belongsTo(imported, other)))
      .map(
        ({ imported, line }) =>
          `${path}:${line}: imports ${imported}, but ${part} may import ${allowed.join(', ') || 'nothing else'} (scripts/lint/source-structure.ts)`,
      );
  });

/** Matches the files of the CLI and the servers, which only run in Node.js. */
const NODE_ONLY =
  /^(?:src\/(?:cli|workshop\/(?:server|pack)|extras\/[\w-]+\/cli)|packages\/simulator\/node)\//;

export const runsInPage = (path: string): boolean =>
  /^src\/(?:browser|workshop|extras)\//.test(path) && !NODE_ONLY.test(path);

/** Code that runs in a page, including an Astro file's scripts, can't import the command or a server. */
export const pagesDoNotImportServers: Rule = (files) =>
  files
    .flatMap((file) => {
      if (file.path.endsWith('.astro')) return withoutFrontmatter(file);
      return runsInPage(file.path) && isCode(file.path) ? file : [];
    })
    .flatMap((file) =>
      importsOf(file)
        .filter(({ imported }) => NODE_ONLY.test(imported))
        .map(({ imported, line }) => `${file.path}:${line}: imports ${imported}, which only runs in Node.js`),
    );

/** Blanks an Astro file's frontmatter, which runs in the build. The other lines keep their numbers. */
export const withoutFrontmatter = ({ path, text }: SourceFile): SourceFile => ({
  path,
  text: text.replace(/^---\r?\n[\s\S]*?\n---/, (frontmatter) => frontmatter.replace(/[^\n]/g, '')),
});

/** Forbids imports of src/browser from `content`, because src/browser imports programs from there. */
export const contentDoesNotImportThePage: Rule = (files) =>
  files
    .filter(({ path }) => isIn(path, 'content') && (isCode(path) || path.endsWith('.mdx')))
    .flatMap((file) =>
      importsOf(file)
        .filter(({ imported }) => isIn(imported, 'src/browser'))
        .map(
          ({ imported, line }) =>
            `${file.path}:${line}: imports ${imported}, but src/browser imports content`,
        ),
    );

/** Forbids import cycles in src, components and the simulator, even through type-only or dynamic imports. */
export const noImportCycles: Rule = (files) => {
  const imports = new Map(
    files
      .filter(({ path }) => /^(?:src|components|packages\/\w+\/(?:src|node))\//.test(path) && isCode(path))
      .map((file) => [file.path, importsOf(file).map(({ imported }) => imported)]),
  );
  const done = new Set<string>();
  const findings: string[] = [];
  const visit = (path: string, importChain: readonly string[]): void => {
    const start = importChain.indexOf(path);
    if (start >= 0)
      findings.push(`${path}:1: imports itself: ${[...importChain.slice(start), path].join(' -> ')}`);
    if (start >= 0 || done.has(path)) return;
    for (const next of imports.get(path) ?? []) if (next !== path) visit(next, [...importChain, path]);
    done.add(path);
  };
  for (const path of imports.keys()) visit(path, []);
  return findings;
};

/** Requires file extensions in imports, as Node.js does. Biome's rule for this adds ten seconds per run. */
export const importsHaveExtensions: Rule = (files) => {
  const paths = new Set(files.map(({ path }) => path));
  return files
    .filter(({ path }) => isCode(path))
    .flatMap((file) =>
      importsOf(file).flatMap(({ imported, line }) => {
        if (paths.has(imported)) return [];
        const stem = imported.replace(/\.jsx?$|\/$/, '');
        const meant = ['.ts', '.tsx', '/index.ts'].map((end) => stem + end).find((path) => paths.has(path));
        return meant ? [`${file.path}:${line}: write the file's whole name, as in ${meant}`] : [];
      }),
    );
};
