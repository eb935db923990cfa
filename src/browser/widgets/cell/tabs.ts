/** Which of a card's files is open, and which of its lines are in view. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import { fileIn, isRule, isYaml, splitFiles } from '../../../runtime/card-text.ts';
import { parseCard } from '../../../runtime/parse-card.ts';
import type { LineRange } from '../editor/editor.ts';
import { type CellSource, firstFileOf, linesInView } from './source.ts';

export class Tabs {
  readonly #picked = signal<string | undefined>(undefined);
  readonly #isUnfolded = signal(false);

  /** The name of the tab that was picked last. */
  readonly picked: ReadonlySignal<string | undefined> = this.#picked;
  readonly isUnfolded: ReadonlySignal<boolean> = this.#isUnfolded;
  /** How far each file is scrolled. */
  readonly scrollTops = new Map<string, number>();
  readonly #source: CellSource;
  readonly #text: ReadonlySignal<string>;

  /** The name of the open file, unless that's the first one. Older saved work may lack the picked file. */
  readonly open: ReadonlySignal<string | undefined> = computed(() =>
    this.picked.value === this.#source.hiddenFile || fileIn(this.#text.value, this.picked.value) === undefined
      ? undefined
      : this.picked.value,
  );

  readonly openText: ReadonlySignal<string> = computed(() => fileIn(this.#text.value, this.open.value) ?? '');

  readonly inView: ReadonlySignal<LineRange> = computed(() =>
    this.isUnfolded.value || this.open.value
      ? [1, this.openText.value.split('\n').length]
      : linesInView(this.#source, this.#text.value),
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
    return this.open.value ?? firstFileOf(this.#source, this.#text.value);
  }

  /** What decides which editor the open file gets. */
  get edited(): { readonly yaml: boolean } {
    return { yaml: Boolean(this.#source.yaml) || isYaml(this.file) };
  }

  /** With several tabs of TypeScript, a line's number isn't enough to find it. */
  get namesFiles(): boolean {
    return !Object.keys(splitFiles(this.#text.value).others).every(isYaml);
  }

  /** Opens a file. Undefined is the first one. */
  pick(name: string | undefined): void {
    this.#picked.value = name;
  }

  /** Shows or hides the lines of the first file that the card collapses. */
  unfold(isUnfolded = true): void {
    this.#isUnfolded.value = isUnfolded;
  }

  /** Opens a file in which two texts differ, unless they differ in the open file. */
  pickChanged(before: string, after: string): void {
    const tabs = [this.open.peek(), ...Object.keys(splitFiles(after).others), undefined];
    const changed = tabs.filter((tab) => fileIn(after, tab) !== fileIn(before, tab));
    if (changed.length > 0) this.#picked.value = changed[0];
  }

  /** Opens the rule's file if the next text uses that file, and the current text doesn't. */
  pickReturningRule(next: string): void {
    if (this.#skipsRule(this.#text.peek()) && !this.#skipsRule(next)) this.#picked.value = this.#source.tab;
  }

  /** A program that does without the rule's file, as older work does, opens in that file's place. */
  #skipsRule(text: string): boolean {
    const { tab = '' } = this.#source;
    return isRule(tab) && !parseCard(text).used.includes(tab);
  }
}
