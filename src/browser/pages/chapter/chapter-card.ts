/** Adapts a card to the draft that the five chapters share: its Reset, its warm-up, and the reader's commands. */

import { computed, effect, type ReadonlySignal, signal, untracked } from '@preact/signals';
import {
  type ChapterFile,
  type ChapterTask,
  type ClusterChapter,
  commandsFileOf,
} from '../../../explain/chapters/chapters.ts';
import {
  answerTask,
  type ChapterFiles,
  editedFiles,
  filesIn,
  nameInText,
} from '../../../explain/chapters/files.ts';
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import { load } from '../../base/loading/load.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { type CardKind, QUICK_RERUNS } from '../../widgets/cell/kind.ts';
import { commandsIn, withCommands } from '../../widgets/cluster/commands-text.ts';

export const CHAPTER_CARD: CardKind = {
  isCompact: true,
  prefersContainer: true,
  reruns: QUICK_RERUNS,
  reset: {
    isOfTab: true,
    findText: ({ text, tabs: { open }, source }) =>
      withFile(text.value, open.value, fileIn(source.original, open.value) ?? ''),
  },
  download: async (program) =>
    (await load('the download', () => import('./download-chapter.ts'))).downloadChapterProgram(program),
};

export class ChapterCard {
  readonly cell: Cell;
  readonly chapter: ClusterChapter;
  readonly bookFiles: ChapterFiles;
  /** The reader's files of this chapter and the earlier ones. */
  readonly files: ReadonlySignal<ChapterFiles> = computed(() =>
    filesIn(this.cell.text.value, this.chapter.number),
  );
  readonly edited: ReadonlySignal<ChapterFile[]> = computed(() =>
    editedFiles(this.files.value, this.bookFiles),
  );
  /** The file that the reader edited last on this page, or else the chapter's own, as long as it has edits. */
  readonly lastEdited: ReadonlySignal<ChapterFile | undefined> = computed(() =>
    [this.#lastChanged.value, this.chapter.file].find((file) => file && this.edited.value.includes(file)),
  );
  /** Whether the reader had a draft when the page opened. */
  readonly hasSavedDraft: boolean;
  /** Whether that draft is still loading. */
  readonly isOpening: ReadonlySignal<boolean>;
  readonly #lastChanged = signal<ChapterFile | undefined>(undefined);

  constructor(cell: Cell, chapter: ClusterChapter) {
    this.cell = cell;
    this.chapter = chapter;
    this.hasSavedDraft = readMarker().texts.includes(cell.source.key);
    this.isOpening = cell.draft.isOpening;
    this.bookFiles = filesIn(cell.source.original, chapter.number);
    void cell
      .whenOpen()
      .then(
        () => cell.text.peek() !== cell.source.original && !cell.runs.hasBegun && cell.runs.rerunAfterPause(),
      );
    let previous = this.bookFiles;
    this.files.subscribe((files) => {
      // A saved draft changes several files at once, but the reader only changes the one in the open tab.
      const open = editedFiles(files, previous).find((file) => nameInText(file) === cell.tabs.open.peek());
      previous = files;
      if (open) this.#lastChanged.value = open;
    });
    effect(() => {
      const isUnsaved = cell.draft.isTryingLink;
      untracked(() => this.#offerToKeepLink(isUnsaved));
    });
  }

  /** Returns the commands that the reader has typed in this chapter. */
  typedIn(text: string): string[] {
    return commandsIn(text, commandsFileOf(this.chapter));
  }

  withTyped(text: string, commands: readonly string[]): string {
    return withCommands(text, commands, commandsFileOf(this.chapter));
  }

  /** Changes the reader's commands, and runs them all again. */
  async changeCommands(change: (old: string[]) => string[]): Promise<void> {
    await this.cell.whenOpen();
    const text = this.cell.text.peek();
    const commands = change(this.typedIn(text));
    // Keep the removed commands in the card's history.
    if (commands.length < this.typedIn(text).length) this.cell.draft.endRevision();
    this.cell.write(this.withTyped(text, commands));
    await this.#runQuietly();
  }

  /** Writes a task's answer into the reader's file, which Undo restores. */
  async applyAnswer(task: ChapterTask): Promise<void> {
    const { cell } = this;
    const { file } = task;
    await cell.whenOpen();
    const name = nameInText(file);
    const code = answerTask(task, this.files.peek()[file] ?? '', this.bookFiles);
    let text = withFile(cell.text.peek(), name, code);
    const typed = this.typedIn(text);
    // The answer only shows its effect after the task's commands, such as `crash nginx`.
    if (!task.typed.every((line) => typed.includes(line)))
      text = this.withTyped(text, [...typed, ...task.typed]);
    cell.tabs.pick(name);
    const before = cell.text.peek();
    cell.replace('solution', text);
    void load('the captions', () => import('./explain-edits.ts')).then(({ announceChange }) =>
      announceChange(cell.source, before, text),
    );
    await this.#runQuietly();
  }

  /** Runs the card without announcing its status, such as "Ran", because announce-runs.ts reads the result. */
  #runQuietly(): Promise<void> {
    this.cell.runs.followsPress = false;
    // Only Run approves code from a link, and the other tabs may have some.
    return this.cell.run({ purpose: 'typing', prefersContainer: true });
  }

  #offerToKeepLink(isUnsaved: boolean): void {
    const { cell } = this;
    const keep = { label: 'Replace my five files', press: () => cell.draft.saveShown() };
    const message = 'Changes to this program aren’t saved, and the other chapters still use your own.';
    cell.notices.show('keep', isUnsaved ? { tone: 'plain', message, actions: [keep] } : undefined);
  }
}
