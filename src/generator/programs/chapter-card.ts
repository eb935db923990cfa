/** Builds the card of one of the five chapters, which share a program, and runs it for the page's HTML. */
import { posix } from 'node:path';
import { buildCardProgram, type CellSource } from '../../browser/widgets/cell/source.ts';
import { withCommands } from '../../browser/widgets/cluster/commands-text.ts';
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import {
  CHAPTER_FILES,
  type ClusterChapter,
  clusterChapters,
  commandsFileOf,
  experimentOfFile,
  lastChapter,
} from '../../explain/chapters/chapters.ts';
import type { Edit } from '../../explain/chapters/definitions/definition.ts';
import { applyEdits, filesIn, withFiles } from '../../explain/chapters/files.ts';
import { cutToGuess } from '../../explain/chapters/guesses.ts';
import { CHAPTERS_KEY } from '../../explain/chapters/key.ts';
import {
  CHAPTERS_FOLDER,
  FRESH_ENTRY,
  MAIN_ENTRY,
  WITHOUT_ENTRY,
  withoutChapterFile,
} from '../../explain/chapters/program.ts';
import { type Files, joinFiles } from '../../runtime/card-text.ts';
import type { Output, Program } from '../../runtime/protocol.ts';
import { relativeImports, withImportPaths } from '../../runtime/scan-code.ts';
import { readText } from '../content/read-text.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';
import { prerender } from './prerender.ts';

export function readChapterCard(chapter: ClusterChapter): CellSource {
  const [firstFile = '', ...laterFiles] = CHAPTER_FILES;
  const commandsFiles = clusterChapters.map(commandsFileOf);
  const hiddenFile = commandsFileOf(chapter);
  const commands = [
    ...chapter.commands.map((line) => JSON.stringify(line)),
    `...readCommands('${hiddenFile}')`,
  ];
  return {
    key: CHAPTERS_KEY,
    tab: chapter.file,
    original: joinFiles({
      first: readProgramFile(firstFile),
      others: Object.fromEntries([
        ...laterFiles.map((name) => [name, readProgramFile(name)]),
        ...commandsFiles.map((name) => [name, '']),
      ]),
    }),
    driver: MAIN_ENTRY,
    beside: {
      ...readImportedFiles(...CHAPTER_FILES, DRIVER),
      [MAIN_ENTRY]: writeEntry(chapter, chapter.number, commands),
      [FRESH_ENTRY]: writeEntry(chapter, chapter.number, commands.slice(-1)),
      [WITHOUT_ENTRY]: writeEntry(chapter, chapter.number - 1, commands),
    },
    hiddenFile,
    unusedFiles: [
      ...CHAPTER_FILES.slice(chapter.number),
      ...commandsFiles.filter((name) => name !== hiddenFile),
    ],
  };
}

/** Returns the program that runs all five of the book's files. */
export function readLastChapterProgram(): Program {
  const source = readChapterCard(lastChapter);
  return buildCardProgram(source, source.original);
}

/** Runs the book's files, without the chapter's own file and with it. */
export async function prerenderChapter(
  chapter: ClusterChapter,
): Promise<{ source: CellSource; without: ChapterLog; log: ChapterLog }> {
  const source = readChapterCard(chapter);
  const program = buildCardProgram(source, source.original);
  const run = async (each: Program): Promise<ChapterLog> =>
    chapterLogIn((await prerender(each.entry, { program: each })).outputs);
  return { source, without: await run(withoutChapterFile(program, chapter)), log: await run(program) };
}

/** Runs a chapter's guess on the book's files. The commands before the guess are folded. */
export async function prerenderGuess(chapter: ClusterChapter): Promise<ChapterLog> {
  const { guess } = chapter;
  return cutToGuess(await prerenderEdit(chapter, guess.edits, guess.commands, MAIN_ENTRY), guess);
}

/** Runs one position of a chapter's experiment, on the book's files with the chapter's warm-up. */
export const prerenderExperiment = (chapter: ClusterChapter, position: number): Promise<ChapterLog> =>
  prerenderEdit(
    chapter,
    chapter.warmUp.edits,
    experimentOfFile(chapter.file).listCommands(position),
    FRESH_ENTRY,
  );

async function prerenderEdit(
  chapter: ClusterChapter,
  edits: readonly Edit[],
  commands: readonly string[],
  entry: string,
): Promise<ChapterLog> {
  const source = readChapterCard(chapter);
  const code = applyEdits(filesIn(source.original, chapter.number)[chapter.file] ?? '', edits);
  const text = withFiles(source.original, { [chapter.file]: code });
  const program = {
    ...buildCardProgram(source, withCommands(text, commands, commandsFileOf(chapter))),
    entry,
  };
  return chapterLogIn((await prerender(entry, { program })).outputs);
}

export function chapterLogIn(outputs: readonly Output[]): ChapterLog {
  const view = outputs.findLast((output) => output.kind === 'view')?.view;
  if (!view) throw new Error("The chapter's program shows no log.");
  return view as unknown as ChapterLog;
}

const DRIVER = 'compact/chapters/driver.ts';

/**
 * Reads a file by its path in the program's folder. That folder has src/compact as its subfolder `compact`,
 * because both have an admission.ts and a scheduler.ts.
 */
function readProgramFile(name: string): string {
  if (name.startsWith('compact/')) return readText(`src/${name}`).trimEnd();
  const text = readText(`${CHAPTERS_FOLDER}/${name}`).trimEnd();
  return withImportPaths(text, (path) => path.replace('../../../src/', './'));
}

/** Reads these files and all that they import, except for the five that the reader edits. */
const readImportedFiles = cacheUntilFilesChange((...roots: string[]): Files => {
  const names = new Set(roots);
  const files: Record<string, string> = {};
  for (const name of names) {
    const text = readProgramFile(name);
    if (!CHAPTER_FILES.some((file) => file === name)) files[`${CHAPTERS_FOLDER}/${name}`] = text;
    for (const { path } of relativeImports(text)) names.add(posix.join(posix.dirname(name), path));
  }
  return files;
});

/** Writes a module that only imports the first files, so that a mistake in a later file can't stop it. */
function writeEntry(chapter: ClusterChapter, fileCount: number, commands: readonly string[]): string {
  const names = CHAPTER_FILES.slice(0, fileCount).map((file) => posix.basename(file, '.ts'));
  return [
    `import { readCommands, runCluster } from './${DRIVER}';`,
    ...names.map((name) => `import * as ${name} from './${name}.ts';`),
    '',
    'const files = {',
    ...names.map((name) => `  '${name}.ts': ${name},`),
    '};',
    'await runCluster(files, [',
    ...commands.map((command) => `  ${command},`),
    `], ${chapter.number});`,
  ].join('\n');
}
