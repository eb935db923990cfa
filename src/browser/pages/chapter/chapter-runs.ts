/**
 * Decides which run a chapter shows: with or without the chapter's file, and on the reader's files or the
 * book's. The card makes the reader's whole run. The others come from the build, or run in the background.
 */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import type { ChapterFile } from '../../../explain/chapters/chapters.ts';
import { withoutChapterFile } from '../../../explain/chapters/program.ts';
import { buildCardProgram } from '../../widgets/cell/source.ts';
import { runInBackground } from '../../widgets/cluster/run-in-background.ts';
import { followLog, type ShownLog } from '../../widgets/cluster/shown-log.ts';
import type { ChapterCard } from './chapter-card.ts';

/** The build's runs of the book's files and commands. */
export interface BuiltLogs {
  readonly log: ChapterLog;
  readonly without: ChapterLog;
}

export interface ShownRun extends ShownLog<ChapterLog> {
  /** The run of the same commands on the book's files, if this one is edited. */
  readonly original?: ChapterLog | undefined;
  /** The files in this run that differ from the book's. */
  readonly edited: readonly ChapterFile[];
}

export class ChapterRuns {
  /** Whether the shown run has the chapter's own file. */
  readonly isAdded = signal(false);
  readonly showsEdited = signal(true);
  /** The card's run, whichever one is shown. */
  readonly own: ReadonlySignal<ShownLog<ChapterLog>>;
  readonly shown: ReadonlySignal<ShownRun>;
  /** Whether there's an edit, so that the reader can choose between their run and the book's. */
  readonly hasSides: ReadonlySignal<boolean>;
  readonly #card: ChapterCard;
  readonly #built: BuiltLogs;

  constructor(card: ChapterCard, built: BuiltLogs) {
    const { cell, chapter } = card;
    this.#card = card;
    this.#built = built;
    this.own = followLog(cell, built.log, (text) => [...chapter.commands, ...card.typedIn(text)]);
    const edited = computed(() =>
      card.edited.value.filter((file) => this.isAdded.value || file !== chapter.file),
    );
    this.hasSides = computed(() => edited.value.length > 0 && !cell.origin.value.waitsForRun);
    const bookText = (): string => card.withTyped(cell.source.original, card.typedIn(cell.text.value));
    const book = this.#follow('log', () => this.isAdded.value && this.hasSides.value && bookText());
    const bookWithout = this.#follow('without', () => !this.isAdded.value && bookText());
    const ownWithout = this.#follow(
      'without',
      () => !this.isAdded.value && this.hasSides.value && cell.text.value,
    );

    this.shown = computed(() => {
      const original = (this.isAdded.value ? book : bookWithout).value;
      const own = (this.isAdded.value ? this.own : ownWithout).value;
      const showsOwn = this.hasSides.value ? this.showsEdited.value : this.isAdded.value;
      if (!showsOwn) return { ...original, edited: [] };
      const isComparable = this.hasSides.value && linesOf(original.log) === linesOf(own.log);
      return { ...own, original: isComparable ? original.log : undefined, edited: edited.value };
    });
  }

  /** Runs a text in the background whenever it changes. `readText` returns false while its log isn't needed. */
  #follow(kind: keyof BuiltLogs, readText: () => string | false): ReadonlySignal<ShownLog<ChapterLog>> {
    const { cell, chapter } = this.#card;
    const built = this.#built[kind];
    const shown = signal<ShownLog<ChapterLog>>({ log: built });
    let latest = cell.source.original;
    const run = async (text: string): Promise<ShownLog<ChapterLog>> => {
      if (text === cell.source.original) return { log: built };
      if (shown.peek().log === built) shown.value = { log: built, isStarting: true, isOld: true };
      const whole = buildCardProgram(cell.source, text);
      const program = kind === 'without' ? withoutChapterFile(whole, chapter) : whole;
      const { log, error } = await runInBackground(cell.store.runtimes.sandbox, program);
      return log ? { log: log as ChapterLog, error } : { log: built, error, isOld: true };
    };
    effect(() => {
      const text = !cell.origin.value.waitsForRun && readText();
      if (text === false || text === latest) return;
      latest = text;
      void run(text).then((result) => {
        if (text === latest) shown.value = result;
      });
    });
    return shown;
  }
}

const linesOf = ({ commands }: ChapterLog): string => commands.map(({ line }) => line).join('\n');
