/** The terminal's input line, with shell-style history, search, cutting and tab completion. */
import { type Signal, signal } from '@preact/signals';
import type { Completions } from '#engine';
import type { CommandHistory } from './history.ts';
import { applyCompletions, withTrailingSpace } from './insertion.ts';

export interface LineDraft {
  readonly text: string;
  /** Where the caret has to go. Undefined if the reader typed the text, and the caret is already there. */
  readonly caret?: number;
}

/** A tab completion candidate, with the line that results from picking it. */
export interface CompletionChoice extends LineDraft {
  readonly word: string;
  readonly note: string | undefined;
}

/** The state of a history search (Ctrl+R). During a search, the input line holds the query. */
export interface HistorySearch {
  readonly found: { readonly line: string; readonly at: number } | undefined;
  /** Whether the search found no match, or none older than `found`. */
  readonly hasFailed: boolean;
}

export class InputLine {
  readonly draft: Signal<LineDraft> = signal({ text: '' });
  readonly choices: Signal<readonly CompletionChoice[]> = signal([]);
  readonly search: Signal<HistorySearch | undefined> = signal();
  readonly history: CommandHistory;
  /** What Ctrl+U or Ctrl+C removed last. */
  #cut = '';

  constructor(history: CommandHistory) {
    this.history = history;
  }

  get text(): string {
    return this.draft.value.text;
  }

  /** Handles a change that the reader made in the input field. */
  handleInput(text: string): void {
    this.draft.value = { text };
    this.choices.value = [];
    if (this.search.value) this.#find();
  }

  write(text: string, caret: number = text.length): void {
    this.draft.value = { text, caret };
    this.choices.value = [];
    this.search.value = undefined;
  }

  /** Returns the command and clears the line (Enter). */
  consume(): string {
    const text = this.search.value ? (this.search.value.found?.line ?? '') : this.text;
    this.write('');
    return text;
  }

  /** Shows the previous or next command (Up and Down). Returns false at either end of the history. */
  recall(direction: -1 | 1): boolean {
    const text = this.history.step(direction, this.text);
    if (text !== undefined) this.write(text);
    return text !== undefined;
  }

  /** Ctrl+R starts a search, or goes on to an older match. */
  searchBack(): void {
    this.choices.value = [];
    this.#find(this.search.value?.found);
  }

  /** Ends a search with its match on the line. */
  acceptMatch(): void {
    this.write(this.search.value?.found?.line ?? this.text);
  }

  /** Ctrl+U removes what's before the caret. */
  cut(caret: number): void {
    if (caret > 0) this.#cut = this.text.slice(0, caret);
    this.write(this.text.slice(caret), 0);
  }

  /** Inserts the text that was cut last at the caret (Ctrl+Y). */
  yank(caret: number): void {
    this.write(this.text.slice(0, caret) + this.#cut + this.text.slice(caret), caret + this.#cut.length);
  }

  /** Applies the completions for the text before the caret (Tab). */
  complete(caret: number, completions: Completions): void {
    const [before, after] = [this.text.slice(0, caret), this.text.slice(caret)];
    const { line, choices } = applyCompletions(before, completions);
    this.write(line + after, line.length);
    this.choices.value = choices.map(({ text: word, note }) => {
      const start = before.slice(0, completions.from) + withTrailingSpace(word);
      return { word, note, text: start + after, caret: start.length };
    });
  }

  #find(newer?: HistorySearch['found']): void {
    const query = this.text.trimStart();
    let found = query === '' && !this.search.value ? undefined : this.history.search(query, newer?.at);
    while (found && found.line === newer?.line) found = this.history.search(query, found.at);
    this.search.value = { found: found ?? newer, hasFailed: !found && query !== '' };
  }
}
