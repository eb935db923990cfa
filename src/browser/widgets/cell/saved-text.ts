/** Saves a program's text as it's typed, and brings it back on the next visit. If two tabs edit it, the later edit shows. */
import { computed, type Signal, signal } from '@preact/signals';
import { readMarker } from '../../state/saved-work/marker.ts';
import { type PageWork, pageWork } from '../../state/saved-work/page-work.ts';
import { askToKeep } from '../../state/saved-work/persistence.ts';
import {
  compareRevisions,
  hasOutsideText,
  mergeHistories,
  type Reason,
  type Revision,
  revise,
} from '../../state/saved-work/revision.ts';
import type { Notice, Notices } from './notices.tsx';
import { afterEdit, isForeign, type Origin } from './origin.ts';
import { type CellSource, yamlOf } from './source.ts';

/** The part of a `Cell` that saving needs. */
interface Saveable {
  readonly source: CellSource;
  readonly text: Signal<string>;
  readonly origin: Signal<Origin>;
  readonly notices: Notices;
}

/** These put one text in the place of another, and one press takes them back. */
const replacing: readonly Reason[] = ['reset', 'solution', 'restored', 'link'];

/** We suggest a backup after the third solved exercise, the thirteenth, and so on. */
const BACKUP = { after: 3, every: 10 } as const;

export class SavedText {
  /** The program's texts, oldest first. */
  readonly history = signal<readonly Revision[]>([]);
  readonly work: PageWork;
  readonly #cell: Saveable;
  #toldTrouble: string | undefined;
  /** A link's text isn't in the history until it's edited, but the editor can undo back to it. */
  #hasShownLink = false;

  static async open(cell: Saveable): Promise<SavedText> {
    const saved = new SavedText(cell, await pageWork());
    await saved.#read();
    return saved;
  }

  private constructor(cell: Saveable, work: PageWork) {
    this.#cell = cell;
    this.work = work;
    cell.origin.subscribe(({ kind }) => (this.#hasShownLink ||= kind === 'link'));
    work.listen((told) => {
      if (told.type === 'replaced') {
        this.history.value = [];
        void this.#read();
      } else if (told.revision.cell === cell.source.key) this.#merge([told.revision]);
    });
    const isProgram = computed(() => cell.source.yaml && !yamlOf(cell.source, cell.text.value));
    isProgram.subscribe((is) => cell.notices.show('yaml', is ? this.#offerOfYaml() : undefined));
    // A tab that was asleep may have missed an edit.
    document.addEventListener('visibilitychange', () => document.hidden || void this.#read());
  }

  /** The reader's own text, or undefined if they have the book's. */
  get text(): string | undefined {
    const newest = this.history.value.at(-1);
    return newest && newest.reason !== 'reset' ? newest.text : undefined;
  }

  /** Whether the card has held text from a link, a handout or a file since its last reset. */
  get hasOutsideText(): boolean {
    return hasOutsideText(this.history.value, this.#cell.source.original) || this.#hasShownLink;
  }

  /** The reason of the last change, if one press can take it back. */
  get undoable(): Reason | undefined {
    return replacing.find((reason) => reason === this.history.value.at(-1)?.reason);
  }

  /** What undoing brings back. After several starters in a row, it's the text from before the first. */
  get replacedText(): string | undefined {
    const earlier = this.history.value.slice(0, -1);
    return earlier.findLast(({ reason }) => reason !== 'solution' || this.undoable !== 'solution')?.text;
  }

  /** Shows a text and saves it. The old one stays in the history. */
  write(text: string, reason: Reason): void {
    const { source, origin } = this.#cell;
    // The first edit makes a text from a link the reader's own, next to what they had.
    const why = origin.value.kind === 'link' && reason === 'typed' ? 'link' : reason;
    origin.value = afterEdit(origin.value);
    this.#cell.text.value = text;
    const change = { cell: source.key, text, reason: why, tab: this.work.tab };
    if (reason === 'reset') this.#hasShownLink = false;
    let revision = revise(this.history.value.at(-1), change, Date.now());
    if (this.#hasShownLink || hasOutsideText([...this.history.value, revision], source.original))
      revision = { ...revision, isFromOutside: true };
    this.history.value = mergeHistories(this.history.value, [revision]);
    void this.work.keep(revision).then(() => this.#tellTrouble());
  }

  async markSolved(step: number): Promise<void> {
    const { key } = this.#cell.source;
    // Only programs count, and not goals or questions.
    const before = Object.keys(readMarker().solved).filter((each) => each.endsWith('.ts'));
    await this.work.solve({ cell: key, at: Date.now(), step });
    this.#tellTrouble();
    if ((before.length + 1) % BACKUP.every === BACKUP.after && !before.includes(key))
      void this.#suggestBackup();
  }

  /** For an exercise in YAML whose saved or linked text is a program. */
  #offerOfYaml(): Notice {
    return {
      tone: 'plain',
      words: 'This exercise is now in YAML. The TypeScript below still runs, and still counts.',
      actions: [{ label: 'Switch to YAML', press: () => this.write(this.#cell.source.original, 'reset') }],
    };
  }

  async #suggestBackup(): Promise<void> {
    if (await askToKeep()) return;
    const save = async (): Promise<void> =>
      (await import('./save-work-file.ts')).saveWorkFile(await this.work.contents());
    this.#cell.notices.show('backup', {
      tone: 'plain',
      words:
        'Your browser may delete your work if you’re away for a week, or if this is a private window. To be safe, save it as a file.',
      actions: [{ label: 'Save as a file, with its history', press: () => void save() }],
    });
  }

  async #read(): Promise<void> {
    this.#merge(await this.work.history(this.#cell.source.key));
    this.#tellTrouble();
  }

  /** Adds revisions from the database or from another tab, and shows the newest. */
  #merge(revisions: readonly Revision[]): void {
    const before = this.history.value.at(-1);
    this.history.value = mergeHistories(this.history.value, revisions);
    const newest = this.history.value.at(-1);
    if (!newest || (before && compareRevisions(newest, before) <= 0) || isForeign(this.#cell.origin.value))
      return;
    this.#cell.text.value = this.text ?? this.#cell.source.original;
    if (before?.tab !== this.work.tab) return;
    this.#cell.notices.show('tab', {
      tone: 'warning',
      words: `You changed this program in another tab at ${timeOf(newest.at)}, so this tab shows that version. The one from here (${timeOf(before.at)}) is in the history.`,
      actions: [{ label: 'Undo', press: () => this.write(before.text, 'restored') }],
    });
  }

  /** Each problem with storage is shown once, so that it stays closed while the reader types on. */
  #tellTrouble(): void {
    const { trouble } = this.work;
    if (trouble === this.#toldTrouble) return;
    this.#toldTrouble = trouble;
    this.#cell.notices.show(
      'storage',
      trouble === undefined ? undefined : { tone: 'warning', words: trouble },
    );
  }
}

/** A time of day, with the date unless it's today. */
export function timeOf(at: number): string {
  const time = new Date(at);
  const day = time.toDateString() === new Date().toDateString() ? '' : `${time.toLocaleDateString()} `;
  return `${day}${time.toLocaleTimeString()}`;
}
