/** Tells the reader which of their earlier files breaks this chapter, and offers the book's version. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { VNode } from 'preact';
import { findBrokenFile } from '../../../explain/chapters/broken-file.ts';
import { type ChapterFile, chapterOfFile } from '../../../explain/chapters/chapters.ts';
import { withFiles } from '../../../explain/chapters/files.ts';
import { doesTask } from '../../../explain/chapters/tasks.ts';
import { fileNameOf } from '../../widgets/cell/source.ts';
import type { WantRuns } from './background-runs.ts';
import type { ChapterCard } from './chapter-card.ts';
import type { PicturedRun } from './pictured-run.ts';

export function watchBrokenFile(
  card: ChapterCard,
  cardRun: ReadonlySignal<PicturedRun>,
  want: WantRuns,
): ReadonlySignal<ChapterFile | undefined> {
  const { cell, chapter, bookFiles: book } = card;
  const { file } = chapter;
  const suspects = computed(() => {
    const { files, log, error, isStarting } = cardRun.value;
    // A mistake in an earlier file isn't worth replacing that file if one of this chapter's tasks asks for the edit.
    const tried = chapter.tasks.find((task) => task.file === card.lastEdited.value)?.file;
    const earlier = card.edited.value.filter((each) => each !== file && each !== tried);
    // Wait for the card's run, so that half-typed code isn't blamed, and a handout doesn't run before Run.
    const hasRun =
      !isStarting &&
      !error?.failure &&
      !cell.origin.value.waitsForRun &&
      earlier.every((each) => files?.[each] === card.files.value[each]);
    return hasRun && (error || !doesTask(chapter.warmUp, log)) ? earlier : [];
  });
  const throwing = computed(() =>
    suspects.value.find((each) => each === fileNameOf(cardRun.value.error?.file ?? '')),
  );
  const failing = want(
    'picture',
    () => suspects.value.length > 0 && !throwing.value && { ...card.files.value, [file]: book[file] },
    (own, { run }) => findBrokenFile({ file, own, book, run }),
  ).result;
  return computed(() => throwing.value ?? failing.value);
}

export function BrokenFile({
  card,
  file,
}: {
  readonly card: ChapterCard;
  readonly file: ChapterFile;
}): VNode {
  const { cell, chapter, bookFiles } = card;
  const replace = (): void => {
    // This button is about to disappear, and Undo appears next to Run.
    document.getElementById(cell.source.key)?.querySelector<HTMLElement>('.run')?.focus();
    cell.replace('reset', withFiles(cell.text.peek(), { [file]: bookFiles[file] }));
    cell.tabs.pick(chapter.file);
  };
  return (
    <p class="bug broken-file" aria-live="polite" aria-atomic="true">
      This chapter’s task can’t work with your <code>{file}</code>, from chapter {chapterOfFile(file).number}.{' '}
      <button type="button" onClick={replace}>
        Go on with the book’s {file}
      </button>
    </p>
  );
}
