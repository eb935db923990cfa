/**
 * Custom lint rules that TypeScript and Biome can't express. Each is a pure function from source files to
 * findings. tests/tidy.test.ts runs every rule on the project, and on an example that it must reject.
 */
import { posix } from 'node:path';
import ts from 'typescript';
import { importsOf } from './imports.ts';

export interface SourceFile {
  /** The path from the project's root, with forward slashes. */
  path: string;
  text: string;
}

/** A lint error, formatted as `path:line: what is wrong, and what to do instead`. */
export type Finding = string;

export type Rule = (files: readonly SourceFile[]) => Finding[];

const unfinishedWork = /\b(?:FIXM[E]|TOD[O]|XX[X])\b/g;

/** Forbids to-do markers. Unfinished work belongs in an issue. */
export const noUnfinishedWork: Rule = (files) =>
  files.flatMap(({ path, text }) =>
    [...text.matchAll(unfinishedWork)].map(
      ({ index, 0: word }) =>
        `${path}:${lineAt(text, index)}: ${word} cannot be merged: do it, or write an issue`,
    ),
  );

const vagueNames = /^(?:utils?|helpers?|common|types|misc|shared|stuff|lib)\.\w+$/;

/** Forbids vague file names, such as utils.ts. */
export const noVagueFileNames: Rule = (files) =>
  files
    .filter(({ path }) => vagueNames.test(posix.basename(path)))
    .map(({ path }) => `${path}:1: the name says nothing: name the concern (quantities.ts, selectors.ts)`);

/** Generic names that may only be declared once in src, and the file that declares each. */
const declaringFiles: Readonly<Record<string, string>> = {
  Run: 'packages/simulator/src/history/history.ts',
  Scene: 'src/browser/pictures/close-ups/scene.ts',
  Moment: 'src/browser/state/run/run.ts',
  Verdict: 'packages/simulator/src/plugin-api/scheduling/framework.ts',
  Cause: 'src/explain/why/causes/cause.ts',
  conditionOf: 'src/explain/questions/pod-state.ts',
  nameOf: 'src/explain/questions/run.ts',
};
const declaration = new RegExp(
  `^(?:export )?(?:type|interface|class|function|const) (${Object.keys(declaringFiles).join('|')})\\b`,
  'gm',
);

export const genericNamesAreUnique: Rule = (files) =>
  files
    .filter(({ path }) => /^(?:packages\/\w+\/)?src\//.test(path))
    .flatMap(({ path, text }) =>
      [...text.matchAll(declaration)].flatMap(({ index, 1: word = '' }) =>
        declaringFiles[word] === path
          ? []
          : `${path}:${lineAt(text, index)}: ${word} is defined in ${declaringFiles[word]}: import it, or find a more exact name`,
      ),
    );

/** Matches the files that convert saved work, and those of the embeds' "Busy day" switch. */
const forOldWork =
  /^src\/browser\/(?:state\/saved-work\/migration\/owning-card|pictures\/close-ups\/(?:embed-top|share\/[\w-]+))\.tsx?$/;

/** Confines the `busyDay` flag to those files. New code uses the workbench's own program instead. */
export const busyDayIsOnlyForOldWork: Rule = (files) =>
  files
    .filter(
      ({ path }) =>
        /^(?:(?:packages\/\w+\/)?src|components|content)\//.test(path) &&
        !path.endsWith('.md') &&
        !forOldWork.test(path),
    )
    .flatMap(({ path, text }) =>
      [...text.matchAll(/\bbusyDay\b/g)].map(
        ({ index }) =>
          `${path}:${lineAt(text, index)}: busyDay is only for old work and embeds: use the workbench's program`,
      ),
    );

/** The folders of the built-in plugins. Every file in them is a plugin, except for registry.ts. */
const pluginFolders = [
  'packages/simulator/src/scheduler/plugins/',
  'packages/simulator/src/apiserver/admission/plugins/',
];
const notPlugins = /\/registry\.ts$/;

export function isPlugin({ path }: SourceFile): boolean {
  return pluginFolders.some((folder) => path.startsWith(folder)) && !notPlugins.test(path);
}

/** A built-in plugin may only import `#engine`, so that readers can edit and run its file in a cell. */
export const pluginsImportOnlyTheEngine: Rule = (files) =>
  files.filter(isPlugin).flatMap(({ path, text }) =>
    ts
      .preProcessFile(text)
      .importedFiles.filter(({ fileName }) => fileName !== '#engine')
      .map(
        ({ fileName, pos }) =>
          `${path}:${lineAt(text, pos)}: imports ${fileName}: a plugin's file imports only '#engine'`,
      ),
  );

const PROGRAM_WIDTH = 64;
const testedOnly = /\/(?:check|scenario|(?:near-miss-|challenges\/|grading\/)[\w-]+)\.ts$/;
/** Matches lines that can't be wrapped: an import from src, or a long media type. */
const unbreakable = /^(?:import|export|\} from) .*\/(?:simulator\/src|src\/compact)\/|PartialObjectMetadata/;

/**
 * Limits line length in the book's programs, so that they don't wrap. Biome won't break strings or comments.
 */
export const programsFitThePage: Rule = (files) =>
  files
    .filter(({ path }) => /^(?:content\/cells|src\/compact)\/.*\.ts$/.test(path) && !testedOnly.test(path))
    // No page shows the compact cluster's driver.
    .filter(({ path }) => !/^src\/compact\/(?:driver|chapters)\//.test(path))
    .flatMap(({ path, text }) =>
      text.split('\n').flatMap((line, index) => {
        const { length } = [...line];
        return length <= PROGRAM_WIDTH || unbreakable.test(line)
          ? []
          : [`${path}:${index + 1}: has ${length} characters, and ${PROGRAM_WIDTH} fit on the page`];
      }),
    );

/** Entry points: files that are found by their location, so nothing has to import them. */
const entryPoints = [
  /^(?:packages\/\w+\/)?[^/]+$/,
  /^src\/pages\//,
  /^src\/content\.config\.ts$/,
  /\.(?:test|spec|bench|interop)\.ts$/,
  /\.mdx$/,
  // Each of these is shown on the source page of the built-in plugin that it replaces.
  /^content\/cells\/(?:plugins|admission-plugins|authorizers)\//,
  // src/generator/programs/small.ts finds this by its folder.
  /^src\/compact\/driver\/driver\.ts$/,
  // src/generator/stills/still-cluster.ts finds these by their challenge's ID.
  /^content\/cells\/small\/challenges\/[\w-]+\/solution\.ts$/,
  // A documented command starts this.
  /^content\/cells\/small\/serve\.ts$/,
  // src/generator/content/reference/recipes.ts finds these by their names.
  /^content\/recipes\/[\w-]+\.ts$/,
  // src/browser/pages/small/programs.ts starts these by their paths.
  /^(?:src\/compact\/driver\/your-cluster|content\/cells\/small\/challenges\/check-challenge)\.ts$/,
  // tests/content/cells.test.ts checks that content/ledger cites each of these.
  /^content\/cells\/evidence\//,
  // Close-ups, their styles and workbench programs are looked up by the name of their step or workbench.
  /^content\/cells\/workbench\//,
  /^src\/browser\/pictures\/close-ups\/(?:steps|workbench)\/[\w-]+(?:\.tsx|\/style\.css)$/,
  /\.d\.ts$/,
];
/** A file in an exercise's folder. It's used if the exercise is. */
const exerciseFile =
  /^(content\/cells\/[^/]+\/[^/]+)\/(?:solution|other-solution|check|scenario|starter|(?:near-miss|starter)-[\w-]+)\.ts$/;
const code = /\.(?:tsx?|astro|css|mdx|mjs)$/;

const isTest = (path: string): boolean => /^(?:packages\/\w+\/)?tests\//.test(path);
const isSource = (path: string): boolean => /^(?:src|components|packages\/\w+\/(?:src|node))\//.test(path);

/** Reports files that nothing imports. For src and components, an import from a test doesn't count. */
export const everyFileIsUsed: Rule = (files) => {
  const usedByProduct = new Set(files.filter(({ path }) => !isTest(path)).flatMap(usesOf));
  const usedByTests = new Set(files.filter(({ path }) => isTest(path)).flatMap(usesOf));
  const isUsed = (path: string): boolean =>
    [`/${path}`, ...path.split('/').map((_, index, parts) => parts.slice(index).join('/'))].some(
      (name) => usedByProduct.has(name) || (usedByTests.has(name) && !isSource(path)),
    );
  return files
    .map(({ path }) => path)
    .filter((path) => code.test(path) && !entryPoints.some((entry) => entry.test(path)))
    .filter((path) => !isUsed(path.replace(exerciseFile, '$1.ts')))
    .map((path) => `${path}:1: nobody imports this file: use it or delete it`);
};

/**
 * Lists a file's references to other files. A relative import gives a whole path, such as `/src/a/b.ts`, and
 * any other string gives the end of a path, such as `a/b.ts`.
 */
function usesOf({ path: by, text }: SourceFile): string[] {
  const imported = [...text.matchAll(/['"`](\.{1,2}\/[^'"`\s?]+)/g)].map(
    ([, specifier = '']) => `/${posix.join(posix.dirname(by), specifier)}`,
  );
  const exported = text.includes('@one-pod/')
    ? importsOf({ path: by, text }).map(({ imported }) => `/${imported}`)
    : [];
  const before = by.endsWith('.json') ? `(?<=["\\s])` : `(?<=['"])`;
  const name = new RegExp(`${before}[\\w@-][\\w@.-]*(?:/[\\w@.-]+)*\\.(?:ts|astro|css|mjs)(?=['"\\s])`, 'g');
  return [...imported, ...exported, ...(text.match(name) ?? [])];
}

function lineAt(text: string, index: number): number {
  return text.slice(0, index).split('\n').length;
}
