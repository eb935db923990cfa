/** Runs a chapter's card as the build does, with a reader's edits and commands. */
import { buildCardProgram, type CellSource } from '../../src/browser/widgets/cell/source.ts';
import type { ChapterLog } from '../../src/compact/chapters/chapter-log.ts';
import {
  CHAPTER_FILES,
  type ChapterFile,
  clusterChapters,
  commandsFileOf,
} from '../../src/explain/chapters/chapters.ts';
import type { Edit } from '../../src/explain/chapters/definitions/definition.ts';
import { FRESH_ENTRY, withoutChapterFile } from '../../src/explain/chapters/program.ts';
import { chapterLogIn, readChapterCard } from '../../src/generator/programs/chapter-card.ts';
import { runAtBuild } from '../../src/generator/programs/prerender.ts';
import { fileIn, withFile } from '../../src/runtime/card-text.ts';
import { placeReaderCode } from '../../src/runtime/errors/reader-code-place.ts';
import type { CellError, Program } from '../../src/runtime/protocol.ts';

export interface ChapterChanges {
  warmUps?: readonly ChapterFile[];
  /** Search and replace pairs, which apply after the warm-ups. */
  edits?: Partial<Record<ChapterFile, readonly (readonly [string, string])[]>>;
  /** The reader's commands, which follow the book's. */
  commands?: readonly string[];
  /** Leaves out the chapter's own file, as the chapter's opening does. */
  without?: boolean;
  /** Leaves out the book's commands, as test runs and experiments do. */
  isFresh?: boolean;
}

export const warmUpEdits = Object.fromEntries(
  clusterChapters.map(({ file, warmUp }) => [file, warmUp.edits]),
) as Record<ChapterFile, readonly Edit[]>;

const cards: CellSource[] = [];

export function buildChapterProgram(
  number: number,
  { warmUps = [], edits = {}, commands = [], without, isFresh }: ChapterChanges = {},
): Program {
  const chapter = clusterChapters[number - 1];
  if (!chapter) throw new Error(`There's no chapter ${number}.`);
  const source = (cards[number] ??= readChapterCard(chapter));
  let text = withFile(
    source.original,
    commandsFileOf(chapter),
    commands.map((line) => `- ${line}`).join('\n'),
  );
  for (const file of CHAPTER_FILES) {
    const name = file === CHAPTER_FILES[0] ? undefined : file;
    for (const [old, replacement] of [
      ...(warmUps.includes(file) ? warmUpEdits[file] : []),
      ...(edits[file] ?? []),
    ]) {
      const code = fileIn(text, name) ?? '';
      if (!code.includes(old)) throw new Error(`${file} doesn't contain ${old}`);
      text = withFile(
        text,
        name,
        code.replace(old, () => replacement),
      );
    }
  }
  const program = buildCardProgram(source, text);
  if (isFresh) return { ...program, entry: FRESH_ENTRY };
  return without ? withoutChapterFile(program, chapter) : program;
}

/** Also returns the errors that the card shows. */
export async function runChapterWithErrors(
  number: number,
  changes?: ChapterChanges,
): Promise<{ log: ChapterLog; errors: CellError[] }> {
  const program = buildChapterProgram(number, changes);
  const { outputs } = await runAtBuild(program.entry, { program });
  const errors = outputs.flatMap((output) =>
    output.kind === 'error' ? placeReaderCode(output.error, program) : [],
  );
  return { log: chapterLogIn(outputs), errors };
}

export const runChapter = async (number: number, changes?: ChapterChanges): Promise<ChapterLog> =>
  (await runChapterWithErrors(number, changes)).log;
