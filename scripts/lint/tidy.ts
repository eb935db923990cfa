/**
 * The rules of the house that neither the compiler nor the linter can hold. Each is a pure function from the tree to
 * findings; tests/tidy.test.ts runs them all, and each on an example that it must refuse.
 */
import { posix } from 'node:path';
import ts from 'typescript';

export interface SourceFile {
  /** From the root of the tree, with slashes. */
  path: string;
  text: string;
}

/** `path:line: what is wrong, and what to do instead`. */
export type Finding = string;

export type Rule = (files: readonly SourceFile[]) => Finding[];

const unfinishedWork = /\b(?:FIXM[E]|TOD[O]|XX[X])\b/g;

/** What is left to do stands in an issue, where somebody will see it. */
export const noUnfinishedWork: Rule = (files) =>
  files.flatMap(({ path, text }) =>
    [...text.matchAll(unfinishedWork)].map(
      ({ index, 0: word }) =>
        `${path}:${lineAt(text, index)}: ${word} cannot be merged: do it, or write an issue`,
    ),
  );

const emptyNames = /^(?:utils?|helpers?|common|types|misc|shared|stuff|lib)\.\w+$/;

/** A name says what a file holds. */
export const tellingNames: Rule = (files) =>
  files
    .filter(({ path }) => emptyNames.test(posix.basename(path)))
    .map(({ path }) => `${path}:1: the name says nothing: name the concern (quantities.ts, selectors.ts)`);

/** Common words, and the file that defines each. */
const homes: Readonly<Record<string, string>> = {
  Run: 'src/engine/history/history.ts',
  Scene: 'src/browser/pictures/close-ups/scene.ts',
  Moment: 'src/browser/state/run/run.ts',
  Verdict: 'src/engine/plugin-api/scheduling/framework.ts',
  Cause: 'src/explain/why/causes/cause.ts',
  conditionOf: 'src/explain/questions/pod-state.ts',
  nameOf: 'src/explain/questions/run.ts',
};
const declaration = new RegExp(
  `^(?:export )?(?:type|interface|class|function|const) (${Object.keys(homes).join('|')})\\b`,
  'gm',
);

export const oneWordOneMeaning: Rule = (files) =>
  files
    .filter(({ path }) => path.startsWith('src/'))
    .flatMap(({ path, text }) =>
      [...text.matchAll(declaration)].flatMap(({ index, 1: word = '' }) =>
        homes[word] === path
          ? []
          : `${path}:${lineAt(text, index)}: ${word} is defined in ${homes[word]}: import it, or find a more exact name`,
      ),
    );

/** The code that opens the saved work and the embeds of earlier releases. */
const forOldWork =
  /^src\/browser\/(?:state\/saved-work\/owning-card|pictures\/close-ups\/(?:embed-top|share\/[\w-]+))\.tsx?$/;

/** A workbench has a program of its own, so nothing else has a reason to know this flag. */
export const busyDayIsOnlyForOldWork: Rule = (files) =>
  files
    .filter(
      ({ path }) =>
        /^(?:src|components|content)\//.test(path) && !path.endsWith('.md') && !forOldWork.test(path),
    )
    .flatMap(({ path, text }) =>
      [...text.matchAll(/\bbusyDay\b/g)].map(
        ({ index }) =>
          `${path}:${lineAt(text, index)}: busyDay is only for old work and embeds: use the workbench's program`,
      ),
    );

/** The folders whose every file opens in a cell of its own, and what lies there without being a plugin. */
const pluginFolders = ['src/engine/scheduler/plugins/', 'src/engine/apiserver/admission/plugins/'];
const notPlugins = /\/registry\.ts$/;

export function isPlugin({ path }: SourceFile): boolean {
  return pluginFolders.some((folder) => path.startsWith(folder)) && !notPlugins.test(path);
}

/** So that a plugin's file itself opens in a cell, is edited there and swapped in by name. */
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
const testedOnly = /\/(?:check|scenario|(?:near-miss-|challenges\/)[\w-]+)\.ts$/;
/** The path of a built-in's file, and a media type. Neither can be split. */
const unbreakable = /^import .*\/src\/engine\/|PartialObjectMetadata/;

/** Longer lines wrap on the page. Biome breaks the code, but not strings and comments. */
export const programsFitThePage: Rule = (files) =>
  files
    .filter(({ path }) => /^content\/cells\/.*\.ts$/.test(path) && !testedOnly.test(path))
    .flatMap(({ path, text }) =>
      text.split('\n').flatMap((line, index) => {
        const { length } = [...line];
        return length <= PROGRAM_WIDTH || unbreakable.test(line)
          ? []
          : [`${path}:${index + 1}: has ${length} characters, and ${PROGRAM_WIDTH} fit on the page`];
      }),
    );

/** What is found by its place: pages, tests and configuration; cells are found by what MDX calls them. */
const entries = [
  /^[^/]+$/,
  /^src\/build\/pages\//,
  /^src\/build\/content\.config\.ts$/,
  /\.(?:test|spec|bench|interop)\.ts$/,
  /\.mdx$/,
  // Each stands on the source page of the built-in that it swaps in.
  /^content\/cells\/(?:plugins|admission-plugins|authorizers)\//,
  // src/build/book/small.ts finds these by their folder.
  /^content\/cells\/small\/driver\/(?:driver|check)\.ts$/,
  // src/build/book/recipes.ts finds these by their names.
  /^content\/recipes\/[\w-]+\.ts$/,
  // src/browser/pages/small/programs.ts starts these by their paths.
  /^content\/cells\/small\/(?:driver\/your-cluster|challenges\/check-challenge)\.ts$/,
  // retired.test.ts checks that the table names each of these.
  /^content\/cells\/retired\//,
  // A close-up and its styles are found by the name of their step or workbench, and so is a workbench's program.
  /^content\/cells\/workbench\//,
  /^src\/browser\/pictures\/close-ups\/(?:steps|workbench|version-1)\/[\w-]+(?:\.tsx|\/style\.css)$/,
  /\.d\.ts$/,
];
/** A file in an exercise's folder. It's used if the exercise is. */
const exerciseFile =
  /^(content\/cells\/[^/]+\/[^/]+)\/(?:solution|other-solution|check|scenario|starter|(?:near-miss|starter)-[\w-]+)\.ts$/;
const code = /\.(?:tsx?|astro|css|mdx|mjs)$/;

/** What nobody imports is not a part of the book. A test alone keeps nothing of src or components alive. */
export const everyFileIsUsed: Rule = (files) => {
  const uses = files.flatMap(usesOf);
  const isUsed = (path: string): boolean =>
    uses.some(
      ({ by, names }) => names(path) && (!by.startsWith('tests/') || !/^(?:src|components)\//.test(path)),
    );
  return files
    .map(({ path }) => path)
    .filter((path) => code.test(path) && !entries.some((entry) => entry.test(path)))
    .filter((path) => !isUsed(path.replace(exerciseFile, '$1.ts')))
    .map((path) => `${path}:1: nobody imports this file: use it or delete it`);
};

interface Use {
  by: string;
  names(path: string): boolean;
}

/** What a file imports, and what it names by the end of its path: an entry of a bundle, a cell, a script. */
function usesOf({ path: by, text }: SourceFile): Use[] {
  const imported = [...text.matchAll(/['"`](\.{1,2}\/[^'"`\s?]+)/g)].map(([, specifier = '']) => {
    const target = posix.join(posix.dirname(by), specifier);
    return { by, names: (path: string) => path === target };
  });
  const before = by.endsWith('.json') ? `(?<=["\\s])` : `(?<=['"])`;
  const name = new RegExp(`${before}[\\w@-][\\w@.-]*(?:/[\\w@.-]+)*\\.(?:ts|astro|css|mjs)(?=['"\\s])`, 'g');
  const named = [...text.matchAll(name)].map(([tail]) => ({
    by,
    names: (path: string) => `/${path}`.endsWith(`/${tail}`),
  }));
  return [...imported, ...named];
}

function lineAt(text: string, index: number): number {
  return text.slice(0, index).split('\n').length;
}
