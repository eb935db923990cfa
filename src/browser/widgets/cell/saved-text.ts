/** Saves a program's text as it's typed, and brings it back on the next visit. If two tabs edit it, the later edit shows. */
import { batch, computed, type Signal, signal } from '@preact/signals';
import { readMarker } from '../../state/saved-work/marker.ts';
import { type PageWork, pageWork } from '../../state/saved-work/page-work.ts';
import { askToKeep } from '../../state/saved-work/persistence.ts';
import {
  compareRevisions,
  mergeHistories,
  type Reason,
  type Revision,
  revise,
} from '../../state/saved-work/revision.ts';
import { FileOrigins, marksOf, savedOrigins, strictest } from './file-origins.ts';
import type { Notice, Notices } from './notices.tsx';
import { afterRun, FROM_OUTSIDE, isForeign, type Origin, OWN } from './origin.ts';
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

const WAITS: Notice = {
  tone: 'warning',
  words: 'This card has code from a link, a handout or a file. It doesn’t run until you press Run.',
};

/** We suggest a backup after the third solved exercise, the thirteenth, and so on. */
const BACKUP = { after: 3, every: 10 } as const;

export class SavedText {
  /** The program's texts, oldest first. */
  readonly history = signal<readonly Revision[]>([]);
  readonly work: PageWork;
  readonly origins: FileOrigins;
  readonly #cell: Saveable;
  #toldTrouble: string | undefined;

  static async open(cell: Saveable): Promise<SavedText> {
    const saved = new SavedText(cell, await pageWork());
    await saved.#read();
    // Earlier releases saved a card's last run, but not whether its text was waiting for one.
    if (cell.origin.peek().waitsForRun && saved.history.peek().at(-1)?.waitsForRun === undefined) {
      const last = await saved.work.lastRun(cell.source.key);
      if (last?.code === cell.text.peek()) cell.origin.value = afterRun(cell.origin.peek());
    }
    return saved;
  }

  private constructor(cell: Saveable, work: PageWork) {
    this.#cell = cell;
    this.work = work;
    this.origins = new FileOrigins(cell.source);
    cell.origin.subscribe((origin) => this.#followOrigin(origin));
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

  /** The reason of the last change, if one press can take it back. */
  get undoable(): Reason | undefined {
    return replacing.find((reason) => reason === this.history.value.at(-1)?.reason);
  }

  /** What undoing brings back. After several starters in a row, it's the text from before the first. */
  get replacedText(): string | undefined {
    const earlier = this.history.value.slice(0, -1);
    return earlier.findLast(({ reason }) => reason !== 'solution' || this.undoable !== 'solution')?.text;
  }

  /**
   * Shows a text and saves it. The old one stays in the history.
   * @param from where its new parts came from
   */
  write(text: string, reason: Reason, from: Origin = OWN): void {
    const { source, origin } = this.#cell;
    // The first edit saves a link's text, next to what the reader had.
    const why = origin.peek().kind === 'link' && reason === 'typed' ? 'link' : reason;
    batch(() => {
      this.#show(text, strictest(origin.peek(), from));
      const change = { cell: source.key, text, reason: why, tab: this.work.tab, ...marksOf(origin.peek()) };
      this.#keep(revise(this.history.peek().at(-1), change, Date.now()));
    });
  }

  /** Shows the saved text, or else the book's. */
  showSaved(): void {
    this.#show(this.text ?? this.#cell.source.original, FROM_OUTSIDE);
  }

  #show(next: string, ofNewFiles: Origin): void {
    const { text, origin } = this.#cell;
    this.origins.remember(text.peek(), origin.peek());
    const found = this.origins.of(next, ofNewFiles);
    batch(() => {
      if (JSON.stringify(found) !== JSON.stringify(origin.peek())) origin.value = found;
      text.value = next;
    });
  }

  /** Says why a saved text doesn't run, and saves that the reader has pressed Run. */
  #followOrigin(origin: Origin): void {
    const { notices, text } = this.#cell;
    const isSaid = notices.byName.peek()['link'] && this.history.peek().at(-1)?.reason === 'link';
    const isOutside = origin.kind === 'outside';
    notices.show('waits', isOutside && origin.waitsForRun && !isSaid ? WAITS : undefined);
    const newest = this.history.peek().at(-1);
    if (isOutside && !origin.waitsForRun && newest?.text === text.peek() && newest.waitsForRun !== false)
      this.#keep({ ...newest, ...marksOf(origin), at: newest.at + 1 });
  }

  #keep(revision: Revision): void {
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
    const origins = savedOrigins(this.history.value, this.#cell.source.original);
    for (const [index, revision] of this.history.value.entries())
      if (revisions.includes(revision)) this.origins.remember(revision.text, origins[index] ?? FROM_OUTSIDE);
    const newest = this.history.value.at(-1);
    if (!newest || (before && compareRevisions(newest, before) <= 0) || isForeign(this.#cell.origin.value))
      return;
    this.showSaved();
    if (before?.tab !== this.work.tab || before.text === newest.text) return;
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
