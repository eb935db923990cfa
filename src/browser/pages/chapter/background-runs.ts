/** Runs a chapter on other files or commands than its card's. These runs save nothing. */
import { computed, effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import { type ChapterFiles, editedFiles, withFiles } from '../../../explain/chapters/files.ts';
import { FRESH_ENTRY, withoutChapterFile } from '../../../explain/chapters/program.ts';
import type { CellRuntime, Program } from '../../../runtime/protocol.ts';
import { buildCardProgram } from '../../widgets/cell/source.ts';
import { runInBackground } from '../../widgets/cluster/run-in-background.ts';
import type { ChapterCard } from './chapter-card.ts';
import type { BuiltLogs } from './page-state.ts';

/** How long the reader has to stop typing before extra runs start, so that they don't hold up the card's runs. */
export const TYPING_REST_MS = 400;

interface BackgroundOptions {
  /** The default is the sandbox. */
  readonly runtime?: CellRuntime | undefined;
  readonly onNotes?: ((log: ChapterLog) => void) | undefined;
}

/** Runs the book's commands, and then `commands`. `files` may leave out the chapter's own file. */
export async function runFiles(
  card: ChapterCard,
  built: BuiltLogs,
  files: ChapterFiles,
  commands: readonly string[] = [],
  { runtime, onNotes }: BackgroundOptions = {},
): Promise<ChapterLog | undefined> {
  const { cell, chapter, bookFiles } = card;
  const isWhole = chapter.file in files;
  if (commands.length === 0 && editedFiles(files, bookFiles).length === 0)
    return isWhole ? built.log : built.without;
  const whole = buildProgram(card, files, commands);
  const program = isWhole ? whole : withoutChapterFile(whole, chapter);
  return (await runInBackground(runtime ?? cell.store.runtimes.sandbox, program, onNotes)).log as
    | ChapterLog
    | undefined;
}

/** Runs `commands` without the book's. */
export async function runOnFreshCluster(
  card: ChapterCard,
  files: ChapterFiles,
  commands: readonly string[],
): Promise<ChapterLog | undefined> {
  const program = { ...buildProgram(card, files, commands), entry: FRESH_ENTRY };
  return (await runInBackground(card.cell.store.runtimes.sandbox, program)).log as ChapterLog | undefined;
}

const buildProgram = (card: ChapterCard, files: ChapterFiles, commands: readonly string[]): Program =>
  buildCardProgram(card.cell.source, card.withTyped(withFiles(card.cell.source.original, files), commands));

/**
 * Computes a result whenever its input changes, one at a time. The signal is undefined until the result for
 * the current input is there.
 * @param readInput returns JSON data, or false while the result isn't needed
 * @param compute may call `update` later, to replace its result
 */
export function computeInBackground<Input, Result>(
  readInput: () => Input | false,
  compute: (input: Input, update: (result: Result) => void) => Promise<Result>,
): ReadonlySignal<Result | undefined> {
  const input = computed(readInput);
  const key = computed(() => JSON.stringify(input.value));
  const latest = signal<{ key: string; result: Result } | undefined>(undefined);
  let isBusy = false;
  effect(() => {
    const [wanted, done, value] = [key.value, latest.value?.key, input.peek()];
    if (value === false || wanted === done || isBusy) return;
    isBusy = true;
    const update = (result: Result): void => {
      if (latest.peek()?.key === wanted) latest.value = { key: wanted, result };
    };
    void untracked(() => compute(value, update)).then((result) => {
      isBusy = false;
      latest.value = { key: wanted, result };
    });
  });
  return computed(() => (latest.value?.key === key.value ? latest.value.result : undefined));
}
