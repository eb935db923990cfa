/** Which of a card's files is open, and which of its lines are in view. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { fileIn, isRule, isYaml, splitFiles } from '../../../runtime/card-text.ts';
import type { LineRange } from '../editor/editor.ts';
import { type CellSource, canOpen, firstFileOf, linesInView, usesFile } from './source.ts';

type FindLines = (code: string) => LineRange | undefined;

export class Tabs {
  readonly #picked = signal<string | undefined>(undefined);
  readonly #isUnfolded = signal(false);
  readonly #findLines = signal<FindLines | undefined>(undefined);

  /** The name of the tab that was picked last. */
  readonly picked: ReadonlySignal<string | undefined> = this.#picked;
  readonly isUnfolded: ReadonlySignal<boolean> = this.#isUnfolded;
  /** How far each file is scrolled. */
  readonly scrollTops = new Map<string, number>();
  readonly #source: CellSource;
  readonly #text: ReadonlySignal<string>;

  /**
   * The name of the open file, or undefined for the first file. That's also the fallback if the picked file
   * is missing.
   */
  readonly open: ReadonlySignal<string | undefined> = computed(() =>
    !canOpen(this.#source, this.picked.value ?? '') ||
    fileIn(this.#text.value, this.picked.value) === undefined
      ? undefined
      : this.picked.value,
  );

  readonly openText: ReadonlySignal<string> = computed(() => fileIn(this.#text.value, this.open.value) ?? '');

  readonly #allLines = computed((): LineRange => [1, this.openText.value.split('\n').length]);

  /** The lines of the open file that are in view while it's folded. */
  readonly whenFolded: ReadonlySignal<LineRange> = computed(
    () =>
      this.#findLines.value?.(this.openText.value) ??
      (this.open.value ? this.#allLines.value : linesInView(this.#source, this.#text.value)),
  );

  readonly inView: ReadonlySignal<LineRange> = computed(() =>
    this.isUnfolded.value ? this.#allLines.value : this.whenFolded.value,
  );

  constructor(source: CellSource, text: ReadonlySignal<string>) {
    this.#source = source;
    this.#text = text;
    this.#picked.value = source.tab;
    computed(() => this.#skipsRule(text.value)).subscribe((skips) => {
      if (skips) this.#picked.value = undefined;
    });
  }

  /** The file that the reader sees and edits. */
  get file(): string {
    return this.open.value ?? firstFileOf(this.#source);
  }

  /** The open file's language, which determines its editor. */
  get language(): { readonly yaml: boolean } {
    return { yaml: isYaml(this.file) };
  }

  /** Whether errors should name their file, because the card has several TypeScript tabs. */
  get namesFiles(): boolean {
    return !Object.keys(splitFiles(this.#text.value).others).every(isYaml);
  }

  /** Whether the open file is a plugin, a hook or a policy. If the card has no such file, any file counts. */
  get isRuleOpen(): boolean {
    const holdsRule = (name: string): boolean => isRule(name) || name === 'policy.yaml';
    return holdsRule(this.file) || !Object.keys(splitFiles(this.#text.value).others).some(holdsRule);
  }

  /** Opens a file's tab. Pass undefined for the first file, or for the default tab if the card lists its tabs. */
  pick(name: string | undefined): void {
    this.#picked.value = name ?? (this.#source.tabs && this.#source.tab);
  }

  /** Folds each file down to the lines that `findLines` finds in it, if there are any. */
  foldTo(findLines: FindLines): void {
    this.#findLines.value = findLines;
    this.unfold(false);
  }

  /** Shows or hides the lines that the card collapses. */
  unfold(isUnfolded = true): void {
    this.#isUnfolded.value = isUnfolded;
  }

  /** Switches to a file that differs between the two texts. Stays on the open file if that one differs. */
  pickChanged(before: string, after: string): void {
    const tabs = [this.open.peek(), ...Object.keys(splitFiles(after).others), undefined];
    const changed = tabs.filter(
      (tab) => canOpen(this.#source, tab ?? '') && fileIn(after, tab) !== fileIn(before, tab),
    );
    if (changed.length > 0) this.#picked.value = changed[0];
  }

  /** Opens the plugin or hook file if `next` uses it and the current text doesn't. */
  pickRuleIfNewlyUsed(next: string): void {
    if (this.#skipsRule(this.#text.peek()) && !this.#skipsRule(next)) this.#picked.value = this.#source.tab;
  }

  /** Whether the program ignores the plugin or hook file that the card normally opens on. */
  #skipsRule(text: string): boolean {
    const { tab = '' } = this.#source;
    return isRule(tab) && !usesFile(this.#source, text, tab);
  }
}
